import { remember } from "../../base/remember.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import type { ActionLabel, Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import {
  createLevelled,
  EvaluationError,
  isUnlistable,
  type Levelled,
  witnessesIn,
} from "../../semantics/evaluator/index.ts";
import { type ActionTree, ActionTrees, slotCount, slotOf } from "./action-tree.ts";

/** Labels each step with the innermost named action that it takes: `RequestVote(s1, s2)` for `MCNextAsync(s1)`. The
 *  result is for display; replay and the stored formats need the original labels. `shown` is the trace under an ALIAS.
 *  Returns `shown` itself if no label changes. Only steps whose action contains another one are evaluated, from the
 *  last to the first, within `tuning.budgets.stepNames`. */
export function nameSteps(problem: Problem | null, trace: Trace, shown: Trace = trace): Trace {
  const namer = problem && namerOf(problem);
  if (namer === null) return shown;
  const labels = namer.labels(trace);
  if (labels.size === 0) return shown;
  const back = labels.get(trace.states.length);
  return {
    ...shown,
    states: shown.states.map((state, i) => (labels.has(i) ? { ...state, action: labels.get(i) ?? null } : state)),
    ...(back === undefined ? {} : { back }),
  };
}

/** Returns the cached namer of a problem; null if it has no Next. */
const namerOf = remember(
  ({ program, next }: Problem) => next && new StepNamer(program, next),
  new WeakMap<Problem, StepNamer | null>(),
);

/** The two states of a step, each followed by the values of the slots. */
interface Step {
  readonly before: Value[];
  readonly after: Value[];
  /** Candidates for a choice from a set that is too large to enumerate. */
  readonly witnesses: () => readonly Value[];
}

/** Names steps by walking the decision trees of action-tree.ts. The trees keep bound variables in "slots": extra state
 *  variables that this class appends to the program and to both states of a step. */
class StepNamer {
  readonly #program: Program;
  readonly #trees: ActionTrees;
  /** Caches the trees by the name and the source offset of a label. */
  readonly #treeCache = new Map<string, Map<number, ActionTree | null>>();
  /** Tests and sets that have once been too large to enumerate. */
  readonly #tooLarge = new Set<Expr>();
  /** Tests that were cheap in one step. From then on, only the budget of the whole trace limits them. */
  readonly #cheap = new Set<Expr>();
  #levelled: Levelled | null = null;

  constructor(program: Program, next: Expr) {
    this.#program = program;
    this.#trees = new ActionTrees(program, next);
  }

  /**
   * Returns the new labels by the index of their state. The step back to the loop has the index after the last state.
   */
  readonly labels = remember((trace: Trace): ReadonlyMap<number, ActionLabel> => {
    const { states, loop, back = null } = trace;
    const found = new Map<number, ActionLabel>();
    // A trace omits the history variable of a trace invariant, which no named action reads.
    const columns = this.#program.variables.map(({ name }) => trace.variables.indexOf(name));
    const padded = (values: readonly Value[]): Value[] => columns.map((column) => values[column] ?? false);
    metered(tuning.budgets.stepNames * ticksPerSecond, () => {
      for (let i = states.length; i > 0; i--) {
        const { action, values, witnesses = [] } = states[i] ?? { ...states[loop ?? 0], action: back };
        const tree = action && this.#treeOf(action);
        if (action === null || tree === null) continue;
        const given = action.arguments.map(({ value }) => value);
        const before = states[i - 1].values;
        this.#evaluator().atLevel(i);
        const label = this.#walk(tree, {
          before: [...padded(before), ...given],
          after: [...padded(values), ...given],
          witnesses: () => [...witnesses, ...witnessesIn([...given, ...before, ...values])],
        });
        if (label !== null) found.set(i, label);
      }
    });
    return found;
  }, new WeakMap<Trace, ReadonlyMap<number, ActionLabel>>());

  #treeOf(label: ActionLabel): ActionTree | null {
    const trees = this.#treeCache.get(label.name) ?? new Map<number, ActionTree | null>();
    this.#treeCache.set(label.name, trees);
    // Packs the source offset and the number of arguments into one number.
    const key = label.span.start * (slotCount + 1) + label.arguments.length;
    if (!trees.has(key)) trees.set(key, this.#trees.of(label));
    return trees.get(key) ?? null;
  }

  /** Returns the evaluator for the program with the slots, which is created on first use. */
  #evaluator(): Levelled {
    if (this.#levelled !== null) return this.#levelled;
    const { variables } = this.#program;
    const slots = Array.from({ length: slotCount }, (_, i) => ({
      ...variables[0],
      id: slotOf(this.#program, i),
      name: `slot ${i}`,
    }));
    const program = { ...this.#program, variables: [...variables, ...slots] };
    this.#levelled = createLevelled(program, { enumerationSeconds: tuning.budgets.stepChoice });
    return this.#levelled;
  }

  /** Returns the label of the innermost action in `tree` that the step takes; null if it takes none of them. */
  #walk(tree: ActionTree, step: Step): ActionLabel | null {
    switch (tree.kind) {
      case "branches": {
        const taken = tree.branches.find(({ test }) => this.#value(test, step) === true);
        return taken === undefined ? null : this.#walk(taken.tree, step);
      }
      case "choice":
        return this.#choose(tree, step) ? this.#walk(tree.tree, step) : null;
      case "action": {
        const inner = tree.tree && this.#walk(tree.tree, step);
        if (inner !== null) return inner;
        const values = tree.arguments.flatMap(({ name, expr }) => {
          const value = this.#value(expr, step);
          return value === null ? [] : [{ name, value }];
        });
        return values.length < tree.arguments.length ? null : { name: tree.name, span: tree.span, arguments: values };
      }
    }
  }

  /** Puts a value that satisfies the choice's test into its slot, and returns whether there is one. */
  #choose(choice: Extract<ActionTree, { kind: "choice" }>, step: Step): boolean {
    const fillSlot = (value: Value): void => {
      step.before[choice.slot] = value;
      step.after[choice.slot] = value;
    };
    const holds = (expr: Expr): boolean => this.#value(expr, step) === true;
    if (choice.given !== null) {
      fillSlot(step.before[choice.given]);
      return holds(choice.member) && holds(choice.test);
    }
    const set = this.#tooLarge.has(choice.set) ? null : this.#value(choice.set, step);
    const elements = typeof set === "object" && set?.kind === "set" ? set.elements : null;
    if (elements === null || elements.length > tuning.integers.maxNarrow) this.#tooLarge.add(choice.set);
    // Instead of enumerating a large set, try the values that occur in the step, and test their membership.
    const isLarge = this.#tooLarge.has(choice.set);
    for (const element of isLarge || elements === null ? step.witnesses() : elements) {
      fillSlot(element);
      if (isLarge && !holds(choice.member)) continue;
      if (holds(choice.test)) return true;
    }
    return false;
  }

  /**
   * Evaluates an expression over a step; null if it is undefined. Witnesses cost more than most tests, so they are
   * collected only for an expression that has needed them before.
   */
  #value(expr: Expr, step: Step): Value | null {
    const { evaluator } = this.#evaluator();
    const { before, after } = step;
    const needsWitnesses = this.#tooLarge.has(expr);
    try {
      if (needsWitnesses) return evaluator.step(expr, before, after, step.witnesses());
      if (this.#cheap.has(expr)) return evaluator.step(expr, before, after);
      const { result } = metered(tuning.budgets.stepChoice * ticksPerSecond, () => evaluator.step(expr, before, after));
      if (result !== undefined) {
        this.#cheap.add(expr);
        return result;
      }
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      if (needsWitnesses || !isUnlistable(error.diagnostic)) return null;
    }
    this.#tooLarge.add(expr);
    return this.#value(expr, step);
  }
}
