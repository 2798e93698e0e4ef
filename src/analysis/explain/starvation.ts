// Explains a liveness counterexample as starvation: which process waits for which goal, and since when. It first finds
// the eventuality that fails (`obligationIn`), and then narrows its goal to one predicate (`describe`).
// A `Part` is a subexpression together with its scope, and a `Scene` is a state in which parts are evaluated.
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { close, type Part, unfoldFully } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { printValue, type Value } from "../../core/value/index.ts";
import { truthOverLasso } from "../../semantics/lasso/index.ts";
import { sourceText } from "../../semantics/problem/source-text.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { actorOf, processIds } from "./actor.ts";
import { nameSteps } from "./name-steps.ts";
import { readsOf } from "./reads.ts";
import { evaluate, evaluatorOf, instancesOf, makeScene, type Scene } from "./scene.ts";

/** The goal that a lasso fails to reach, and the process that waits for it. States count from 0. */
export interface Starvation {
  /** As TLA+ text; null if the goal is not that of one process. */
  readonly process: string | null;
  /** The left side of `~>`, which holds in the state `since`. */
  readonly trigger: string | null;
  readonly goal: string;
  /** The goal is false from this state on. If it `recurs`, it is false in this state on each pass through the loop. */
  readonly since: number;
  readonly recurs: boolean;
  /** The names of the actions that the process takes in the loop. */
  readonly actions: readonly string[];
}

/** A starvation, with its goal as a state predicate. That is null if reaching it once would not help (`recurs`). */
export interface MissedGoal {
  readonly starvation: Starvation;
  readonly goal: Expr | null;
}

/** `trigger ~> goal`, `<>goal` or `[]<>goal`; with `recurs`, the goal is `[]goal`. */
interface Obligation {
  readonly trigger: Part | null;
  readonly goal: Part;
  readonly recurs: boolean;
  /** The values of the quantifiers around it. */
  readonly bound: readonly Value[];
}

/** The maximum number of instances that are examined for one quantifier. */
const maxInstances = 200;

/** Evaluating a formula is quadratic in the length of the lasso, and that work is not counted. */
const maxStates = 2000;

/** Narrows a temporal property that the lasso violates to one instance and one state predicate. Null if it has another
 *  form, such as a fairness condition, if the lasso is very long, or if that takes more than
 *  `tuning.budgets.starvation`. */
export function missedGoal(problem: Problem, trace: Trace, property: string, sources: Sources): MissedGoal | null {
  if (trace.states.length > maxStates) return null;
  const formulas = problem.liveness.filter(({ name }) => name === property).map(({ expr }) => ({ expr, frames: [] }));
  const search = (): MissedGoal | null => {
    const lasso = new Lasso(problem, trace, sources);
    const violated = formulas.find((formula) => lasso.violates(formula, false));
    const obligation = violated === undefined ? null : lasso.obligationIn(violated, false, []);
    return obligation && lasso.describe(obligation);
  };
  return abandonAfter(tuning.budgets.starvation, search) ?? null;
}

/** Evaluates formulas and their parts on one lasso. */
class Lasso {
  readonly #problem: Problem;
  readonly #trace: Trace;
  readonly #loop: number;
  readonly #scene: Scene;

  constructor(problem: Problem, trace: Trace, sources: Sources) {
    this.#problem = problem;
    this.#trace = trace;
    this.#loop = trace.loop ?? trace.states.length - 1;
    this.#scene = makeScene(problem.program, sources, trace.states[this.#loop].values, null, this.#loop + 1);
  }

  /** Whether the formula, or with `always` the formula under `[]`, is false of the behaviour. */
  violates(part: Part, always: boolean): boolean {
    const { evaluator, atLevel } = evaluatorOf(this.#problem.program);
    const body = close(part);
    const formula: Expr = always ? { kind: "temporal", operator: "always", arguments: [body], span: body.span } : body;
    return truthOverLasso(this.#problem, evaluator, this.#trace, formula, atLevel).kind === "false";
  }

  /** Descends into a violated formula to the eventuality that fails; null if it has another form. `always`: the formula
   *  is under `[]`. */
  obligationIn(part: Part, always: boolean, bound: readonly Value[]): Obligation | null {
    const { expr, frames } = unfoldFully(this.#problem.program, part);
    const at = (e: Expr): Part => ({ expr: e, frames });
    const conjunct = this.#conjuncts(at(expr)).find((item) => this.violates(item, always));
    if (conjunct !== undefined) return this.obligationIn(conjunct, always, [...bound, ...conjunct.bound]);
    if (expr.kind === "builtin" && expr.operator === "=>") {
      const [left, right] = expr.arguments.filter((operand) => operand.kind !== "lambda");
      const inner = this.obligationIn(at(right), always, bound);
      // Under `[]`, `P => <>Q` means `P ~> Q`.
      return inner && always ? { ...inner, trigger: inner.trigger ?? at(left) } : inner;
    }
    if (expr.kind !== "temporal") return null;
    const [first, second] = expr.arguments;
    if (expr.operator === "always") return this.obligationIn(at(first), true, bound);
    if (expr.operator !== "leads-to" && expr.operator !== "eventually") return null;
    const isLeadsTo = expr.operator === "leads-to";
    const trigger = isLeadsTo ? at(first) : null;
    const goal = at(isLeadsTo ? second : first);
    const inner = unfoldFully(this.#problem.program, goal);
    if (inner.expr.kind !== "temporal") return { trigger, goal, recurs: false, bound };
    const stable: Part = { expr: inner.expr.arguments[0], frames: inner.frames };
    return inner.expr.operator === "always" ? { trigger, goal: stable, recurs: true, bound } : null;
  }

  /** Returns the operands of a conjunction, or the instances of `\A` with their bound values. */
  #conjuncts({ expr, frames }: Part): readonly (Part & { readonly bound: readonly Value[] })[] {
    if (expr.kind === "and") return expr.items.map((item) => ({ expr: item, frames, bound: [] }));
    if (expr.kind !== "forall") return [];
    const instances = instancesOf(this.#scene, expr.bindings, frames, maxInstances) ?? [];
    return instances.map((i) => ({ expr: expr.body, frames: i.frames, bound: i.bound.map(({ value }) => value) }));
  }

  /** Evaluates a state predicate in the states of the trace; it is compiled once. */
  #predicate(part: Part): (state: number) => unknown {
    const closed: Part = { expr: close(part), frames: [] };
    const { program, sources } = this.#scene;
    return (state) => evaluate(makeScene(program, sources, this.#trace.states[state].values, null, state + 1), closed);
  }

  /**
   * Returns the first state of the loop in which the goal is false. Unless it `recurs`, it must be false in all of
   * them.
   */
  #failsAt(goal: Part, recurs: boolean): number | undefined {
    const truth = this.#predicate(goal);
    const states = [...this.#trace.states.keys()].slice(this.#loop);
    if (recurs) return states.find((state) => truth(state) === false);
    return states.every((state) => truth(state) === false) ? this.#loop : undefined;
  }

  /** Narrows the goal to a failing conjunct, and finds the state from which it is false. */
  describe(obligation: Obligation): MissedGoal | null {
    const { trigger, goal, recurs, bound } = obligation;
    const conjuncts = this.#conjuncts(unfoldFully(this.#problem.program, goal));
    const narrower = conjuncts.find((item) => this.#failsAt(item, recurs) !== undefined);
    if (narrower !== undefined)
      return this.describe({ ...obligation, goal: narrower, bound: [...bound, ...narrower.bound] });
    let since = this.#failsAt(goal, recurs);
    if (since === undefined) return null;
    const truth = this.#predicate(goal);
    while (!recurs && since > 0 && truth(since - 1) === false) since--;
    const triggeredAt = trigger !== null && !recurs ? this.#firstTrue(trigger, since) : undefined;
    const { sources } = this.#scene;
    const starvation: Starvation = {
      ...this.#processOf(goal, bound),
      trigger: trigger === null || triggeredAt === undefined ? null : sourceText(trigger, sources),
      goal: sourceText(goal, sources),
      since: triggeredAt ?? since,
      recurs,
    };
    const predicate = close(goal);
    return { starvation, goal: recurs || levelOf(this.#problem.program, predicate) > 1 ? null : predicate };
  }

  /** Returns the first state, from `start` on, in which a predicate holds. */
  #firstTrue(predicate: Part, start: number): number | undefined {
    const truth = this.#predicate(predicate);
    return [...this.#trace.states.keys()].slice(start).find((state) => truth(state) === true);
  }

  /**
   * Finds the starving process: a bound value, or else the only key that the goal reads. It must be in the domain of
   * `pc`, have a fairness condition, or be a key that takes a step; an action's argument alone may be mere data.
   */
  #processOf(goal: Part, bound: readonly Value[]): Pick<Starvation, "process" | "actions"> {
    const named = nameSteps(this.#problem, this.#trace);
    const labels = [...named.states.map(({ action }) => action), named.back ?? null];
    const actors = labels.map((_, i) => (i === 0 ? null : actorOf(named, i)));
    const withFairness = this.#problem.fairness.flatMap((expr) => this.#boundIn({ expr, frames: [] }));
    const goalKeys = new Set(readsOf(this.#scene, goal).flatMap(({ path }) => path.slice(0, 1).map(printValue)));
    const actingKeys = [...goalKeys].filter((key) => actors.includes(key));
    const processes = new Set([...actingKeys, ...[...processIds(named), ...withFairness].map(printValue)]);
    const candidates = [...bound.map(printValue), ...(goalKeys.size === 1 ? goalKeys : [])];
    const process = candidates.find((candidate) => processes.has(candidate)) ?? null;
    const processSteps = labels.filter((_, i) => i > this.#loop && process !== null && actors[i] === process);
    return { process, actions: [...new Set(processSteps.flatMap((label) => label?.name ?? []))] };
  }

  /** Returns the values of the outermost bound variables in a conjunction, as in `\A p \in Procs : WF_vars(A(p))`. */
  #boundIn(part: Part): readonly Value[] {
    const conjuncts = this.#conjuncts(unfoldFully(this.#problem.program, part));
    return conjuncts.flatMap((item) => (item.bound.length > 0 ? item.bound.slice(0, 1) : this.#boundIn(item)));
  }
}
