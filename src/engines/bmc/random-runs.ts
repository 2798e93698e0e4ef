import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { assignmentTo, type Chooser, positiveBinders } from "../../core/ir/positive-binders.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { Sampler } from "../../semantics/evaluator/index.ts";
import type { Step } from "../../../encodings/tla/index.ts";

/** A node in the tree of the action sequences that runs have taken. Fully explored subtrees are removed. */
interface Prefix {
  /** The next actions that are neither known to be disabled nor fully explored. An action maps to null until it has
   *  been taken. */
  readonly open: Map<Expr, Prefix | null>;
  /** Whether no action has been found enabled after it so far. */
  isStuck: boolean;
}

/** Unfolds Next if it has unnamed disjuncts, which would otherwise all count as one action named Next. */
function bodyOf(program: Program, next: Expr): Expr {
  const body = next.kind === "apply" && next.arguments.length === 0 ? program.definitions[next.definition].body : next;
  return splitNext(program, body).some(({ expr }) => expr.kind === "or") ? body : next;
}

/** Draws the actions of symbolic runs, as Apalache's `simulate` does: each step takes a random one of the enabled actions,
 *  and leaves its data to the solver. No sequence of actions is drawn twice. */
export class RandomRuns {
  readonly #program: Program;
  readonly #next: Expr;
  readonly #actions: readonly Expr[];
  readonly #sampler: Sampler;
  readonly #root: Prefix;
  /** The current run: each action, and the prefix that it leads to. */
  #steps: { readonly action: Expr; readonly prefix: Prefix }[] = [];

  constructor(program: Program, next: Expr, seed: number) {
    this.#program = program;
    this.#next = next;
    this.#actions = splitNext(program, bodyOf(program, next)).flatMap(({ expr }) =>
      expr.kind === "or" ? expr.items : [expr],
    );
    this.#sampler = new Sampler(seed);
    this.#root = this.#newPrefix();
  }

  /** Returns the step that follows `k` steps, using a random enabled action. If the run is being searched again, it
   *  repeats its earlier action. `stepOf` encodes an action, and also looks for the errors of `problem` in that step.
   *
   *  Returns null if no action is left. */
  async step(
    k: number,
    problem: Problem,
    stepOf: (action: Expr, problem: Problem) => Promise<Step>,
    isEnabled: (step: Step) => Promise<boolean>,
  ): Promise<Step | null> {
    const withoutDeadlock = { ...problem, checkDeadlock: false };
    if (k < this.#steps.length) return stepOf(this.#steps[k].action, withoutDeadlock);
    const current = this.#prefixAfter(k);
    for (const action of this.#sampler.shuffled([...current.open.keys()])) {
      const step = await stepOf(action, withoutDeadlock);
      if (!(await isEnabled(step))) {
        current.open.delete(action);
        continue;
      }
      const prefix = current.open.get(action) ?? this.#newPrefix();
      current.open.set(action, prefix);
      current.isStuck = false;
      this.#steps.push({ action, prefix });
      return step;
    }
    // no action was ever enabled here, so the whole of Next is searched for a deadlock
    if (current.isStuck && problem.checkDeadlock && problem.next !== null) await stepOf(problem.next, problem);
    return null;
  }

  /** Returns the step of `action` with an empty list of witnesses for each choice of the other actions. The replay
   *  evaluates all of Next, and would otherwise enumerate their wide sets. */
  withOtherChoices(action: Expr, step: Step): Step {
    const own = positiveBinders(this.#program, action);
    const others: readonly Chooser[] = [
      ...[...positiveBinders(this.#program, this.#next)].filter((binder) => !own.has(binder)),
      ...this.#program.variables.map(({ id }) => assignmentTo(id)),
    ];
    return { ...step, chosen: new Map([...others.map((id) => [id, new Set<never>()] as const), ...step.chosen]) };
  }

  /** Ends the current run. Returns false if all sequences of actions have been tried. */
  advance(): boolean {
    let isDone = true;
    for (let k = this.#steps.length - 1; k >= 0 && isDone; k--) {
      const { open } = this.#prefixAfter(k);
      open.delete(this.#steps[k].action);
      isDone = open.size === 0;
    }
    this.#steps = [];
    return !isDone;
  }

  /** Returns the node after the first `k` steps of the current run. */
  #prefixAfter(k: number): Prefix {
    return k === 0 ? this.#root : this.#steps[k - 1].prefix;
  }

  #newPrefix(): Prefix {
    return { open: new Map(this.#actions.map((action) => [action, null])), isStuck: true };
  }
}
