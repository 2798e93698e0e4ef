import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { Sampler } from "../../eval/explicit/index.ts";
import type { Step } from "../../eval/symbolic/index.ts";

/** A sequence of actions that some behaviour takes. */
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
  readonly #actions: readonly Expr[];
  readonly #sampler: Sampler;
  readonly #root: Prefix;
  /** The current run: each action, and the prefix that it leads to. */
  #steps: { readonly action: Expr; readonly prefix: Prefix }[] = [];

  constructor(program: Program, next: Expr, seed: number) {
    this.#actions = splitNext(program, bodyOf(program, next)).flatMap(({ expr }) =>
      expr.kind === "or" ? expr.items : [expr],
    );
    this.#sampler = new Sampler(seed);
    this.#root = this.#untried();
  }

  /** Returns the step that follows `k` steps, using a random enabled action. Returns null if no action is left, and
   *  false if a callback returns false to end the search. `stepOf` also looks for the errors of `problem` in the step.
   *  A run that is searched again repeats its actions. */
  async step(
    k: number,
    problem: Problem,
    stepOf: (action: Expr, problem: Problem) => Promise<Step | false>,
    isEnabled: (step: Step) => Promise<"sat" | "unsat" | false>,
  ): Promise<Step | null | false> {
    const withoutDeadlock = { ...problem, checkDeadlock: false };
    if (k < this.#steps.length) return stepOf(this.#steps[k].action, withoutDeadlock);
    const before = this.#at(k);
    for (const action of this.#sampler.shuffled([...before.open.keys()])) {
      const step = await stepOf(action, withoutDeadlock);
      const answer = step && (await isEnabled(step));
      if (answer === false) return false;
      if (answer === "unsat") {
        before.open.delete(action);
        continue;
      }
      const prefix = before.open.get(action) ?? this.#untried();
      before.open.set(action, prefix);
      before.isStuck = false;
      this.#steps.push({ action, prefix });
      return step;
    }
    const mayDeadlock = before.isStuck && problem.checkDeadlock;
    return mayDeadlock && problem.next !== null && (await stepOf(problem.next, problem)) === false ? false : null;
  }

  /** Ends the current run. Returns false if all sequences of actions have been tried. */
  advance(): boolean {
    let isDone = true;
    for (let k = this.#steps.length - 1; k >= 0 && isDone; k--) {
      const { open } = this.#at(k);
      open.delete(this.#steps[k].action);
      isDone = open.size === 0;
    }
    this.#steps = [];
    return !isDone;
  }

  #at(k: number): Prefix {
    return k === 0 ? this.#root : this.#steps[k - 1].prefix;
  }

  #untried(): Prefix {
    return { open: new Map(this.#actions.map((action) => [action, null])), isStuck: true };
  }
}
