import { invariant } from "../../base/invariant.ts";
import { mayHaveOther } from "../../core/ir/effects.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { isResumable } from "../../engines/simulation/is-resumable.ts";
import type { Counterexample, Verdict } from "../../semantics/verdict/verdict.ts";
import { searchedExpressions } from "../../engines/shared/states/aspect.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import { type Goal, type GoalResult, problemOfGoals } from "./goal.ts";
import { obstacleIn } from "./obstacle-in.ts";

interface Entry {
  readonly goal: Goal;
  readonly checks: readonly Check[];
  /** Why no search can look for it; see `obstacleIn`. */
  readonly obstacle: string | null;
  /** Precondition of the short searches, which resume walks: they have no effects. */
  isSearchable: boolean;
  /** Precondition of any exclusion: the negations fail wherever the goal is reached. */
  readonly isExcludable: boolean;
  /** Precondition of an exclusion by a short search: the behaviours and the negations depend on states alone. */
  readonly isDecidable: boolean;
  /** No behaviour of up to so many steps reaches the goal. */
  excluded: number;
  seen?: { readonly depth: number; readonly replay: () => Verdict; replayed?: Verdict };
  /** A search outside this table has reached it, at an unknown depth. */
  isSeenOutside?: true;
  /** A behaviour in which the goal cannot be evaluated. */
  error?: Counterexample;
}

const dependsOnSearch = mayHaveOther(["print", "assert", "outside", "property", "level"]);

/** The results of all searches for some goals. Searches see the goals as checks, named `Goal1`, `Goal2` and so on. */
export class GoalTable {
  readonly problem: Problem;
  /** Only behaviours of up to so many steps count. */
  readonly length: number;
  /** The problem has all behaviours of the spec. Otherwise no search of it excludes a goal. */
  readonly isExact: boolean;
  readonly #entries = new Map<Goal, Entry>();
  readonly #byName = new Map<string, Entry>();

  constructor(problem: Problem, goals: readonly Goal[], length = Infinity, isExact = true) {
    this.problem = problem;
    this.length = length;
    this.isExact = isExact;
    for (const [i, goal] of goals.entries()) {
      const name = `Goal${i + 1}`;
      const checks = goal.negations.map((one): Check => ({ ...one, name, span: goal.span, role: "required" }));
      const alone = problemOfGoals(problem, checks);
      const isPure = !searchedExpressions(alone).some((e) => dependsOnSearch(problem.program, e));
      const obstacle = obstacleIn(problem, checks);
      const isSearchable = obstacle === null && isResumable(alone);
      const isExcludable = goal.isPartial !== true;
      const isDecidable = isExact && isExcludable && isPure && hiddenInput(alone) === null;
      const entry = { goal, checks, obstacle, isSearchable, isExcludable, isDecidable, excluded: -1 };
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
    return [...this.#entries.values()].flatMap(({ checks, isSearchable, seen, isSeenOutside, excluded }) =>
      isSearchable && (seen ?? isSeenOutside) === undefined && excluded < length ? checks : [],
    );
  }

  /** The checks that an engine may still decide. Unlike the short searches, it copes with effects. */
  get openForEngines(): readonly Check[] {
    return [...this.#entries.values()].flatMap(({ checks, obstacle, seen, isSeenOutside, error, excluded }) =>
      obstacle === null && (seen ?? isSeenOutside ?? error) === undefined && excluded < Infinity ? checks : [],
    );
  }

  /** Ends the short searches for the minor goals. */
  dropMinor(): void {
    for (const entry of this.#entries.values()) if (entry.goal.isMinor === true) entry.isSearchable = false;
  }

  skipsErrors(name: string): boolean {
    return this.#entryOf(name).goal.skipsErrors === true;
  }

  /** Returns the negations of a goal as checks, which all have one name. */
  checksOf(goal: Goal): readonly Check[] {
    return this.#entryOf(goal).checks;
  }

  obstacleOf(goal: Goal): string | null {
    return this.#entryOf(goal).obstacle;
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

  /** Records that a search outside this table has reached a goal, and has no trace of it. */
  reachSomewhere(goal: Goal): void {
    this.#entryOf(goal).isSeenOutside = true;
  }

  /** Records that all checks called `name` hold for `depth` steps, which may be `Infinity`. */
  exclude(name: string, depth: number): void {
    const entry = this.#entryOf(name);
    if (entry.isDecidable) entry.excluded = Math.max(entry.excluded, depth);
  }

  /** Like `exclude`, for the coverage of the run's own engines. Precondition: it is about all behaviours, and not a sample. */
  excludeByEngine(name: string, depth: number): void {
    const entry = this.#entryOf(name);
    if (entry.isExcludable) entry.excluded = Math.max(entry.excluded, depth);
  }

  /** Records that a search outside this table has shown a goal to be unreachable. */
  close(goal: Goal): void {
    this.#entryOf(goal).excluded = Infinity;
  }

  /** Records that the check `name` cannot be evaluated at the end of a replayed behaviour. */
  fail(name: string, error: Counterexample): void {
    this.#entryOf(name).error = error;
  }

  errorOf(goal: Goal): Counterexample | undefined {
    return this.#entryOf(goal).error;
  }

  resultOf(goal: Goal): GoalResult {
    const { seen, isSeenOutside, excluded } = this.#entryOf(goal);
    if ((seen ?? isSeenOutside) !== undefined) return { status: "reached", depth: seen?.depth ?? null };
    return excluded === Infinity ? { status: "unreachable" } : { status: "not reached", depth: excluded };
  }

  /** Returns a replayed trace to the goal; null if there is none. */
  traceOf(goal: Goal): Trace | null {
    const { seen } = this.#entryOf(goal);
    if (seen === undefined) return null;
    seen.replayed ??= seen.replay();
    return seen.replayed.kind === "violated" ? seen.replayed.trace : null;
  }

  #entryOf(key: Goal | string): Entry {
    const entry = typeof key === "string" ? this.#byName.get(key) : this.#entries.get(key);
    invariant(entry !== undefined, "a goal is in its table");
    return entry;
  }
}
