import { invariant } from "../../base/invariant.ts";
import { mayHaveOther } from "../../core/ir/effects.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { isResumable } from "../../engines/simulation/is-resumable.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { searchedExpressions } from "../../search/aspect.ts";
import { hiddenInput, readsDeadlockFlag } from "../../search/hidden-input.ts";
import { type Goal, type GoalResult, problemOfGoals } from "./goal.ts";

interface Entry {
  readonly checks: readonly Check[];
  /** Precondition of a search: it has no effects, and does not depend on those of the checks that it leaves out. */
  readonly isSearchable: boolean;
  /** Precondition of an exclusion: each search evaluates the behaviours and the negations alike. */
  readonly isDecidable: boolean;
  /** No behaviour of up to so many steps reaches the goal. */
  excluded: number;
  seen?: { readonly depth: number; readonly replay: () => Verdict };
}

const dependsOnSearch = mayHaveOther(["print", "assert", "outside", "property", "level"]);

/** The results of all searches for some goals. Searches see the goals as checks, named `Goal1`, `Goal2` and so on. */
export class GoalTable {
  readonly problem: Problem;
  /** Only behaviours of up to so many steps count. */
  readonly length: number;
  readonly #entries = new Map<Goal, Entry>();
  readonly #byName = new Map<string, Entry>();

  /** `isExact`: the problem has all behaviours of the spec. Otherwise no goal is excluded. */
  constructor(problem: Problem, goals: readonly Goal[], length = Infinity, isExact = true) {
    this.problem = problem;
    this.length = length;
    for (const [i, goal] of goals.entries()) {
      const name = `Goal${i + 1}`;
      const checks = goal.negations.map((one): Check => ({ ...one, name, span: goal.span, role: "required" }));
      const alone = problemOfGoals(problem, checks);
      const isPure = !searchedExpressions(alone).some((e) => dependsOnSearch(problem.program, e));
      const isDecidable = isExact && goal.isPartial !== true && isPure && hiddenInput(alone) === null;
      const isSearchable = isResumable(alone) && !(problem.checkDeadlock && readsDeadlockFlag(alone));
      const entry = { checks, isSearchable, isDecidable, excluded: -1 };
      this.#entries.set(goal, entry);
      this.#byName.set(name, entry);
    }
  }

  /** The checks of the goals that are neither reached nor excluded. */
  get open(): readonly Check[] {
    return this.openWithin(this.length);
  }

  /** Like `open`, for behaviours of up to `length` steps. */
  openWithin(length: number): readonly Check[] {
    return [...this.#entries.values()].flatMap(({ checks, isSearchable, seen, excluded }) =>
      isSearchable && seen === undefined && excluded < length ? checks : [],
    );
  }

  isSearchable(goal: Goal): boolean {
    return this.#entryOf(goal).isSearchable;
  }

  /** Records a violation of the check `name`. `replay` confirms it, if its trace is wanted. */
  reach(name: string, depth: number, replay: () => Verdict): void {
    const entry = this.#entryOf(name);
    invariant(depth > entry.excluded, "no search reaches a goal that another has excluded");
    if (depth < (entry.seen?.depth ?? Infinity)) entry.seen = { depth, replay };
  }

  /** Records that all checks called `name` hold for `depth` steps, which may be `Infinity`. */
  exclude(name: string, depth: number): void {
    const entry = this.#entryOf(name);
    if (entry.isDecidable) entry.excluded = Math.max(entry.excluded, depth);
  }

  resultOf(goal: Goal): GoalResult {
    const { seen, excluded } = this.#entryOf(goal);
    if (seen !== undefined) return { status: "reached", depth: seen.depth };
    return excluded === Infinity ? { status: "unreachable" } : { status: "not reached", depth: excluded };
  }

  /** Returns a replayed trace to the goal; null if there is none. */
  traceOf(goal: Goal): Trace | null {
    const verdict = this.#entryOf(goal).seen?.replay();
    return verdict?.kind === "violated" ? verdict.trace : null;
  }

  #entryOf(key: Goal | string): Entry {
    const entry = typeof key === "string" ? this.#byName.get(key) : this.#entries.get(key);
    invariant(entry !== undefined, "a goal is in its table");
    return entry;
  }
}
