import { type Budget, type Limit, LimitReached, stopwatch } from "../../runtime/index.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import { createLevelled } from "../../eval/explicit/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { chooseFew } from "./choose-few.ts";
import type { CoverGoal, Missing, TestBehaviour } from "./goal.ts";
import { Judge } from "./judge.ts";
import { behaviourOf, type Found, type Way } from "./state-graph.ts";
import { whyMissing } from "./why-missing.ts";

export interface CoverOptions {
  readonly goal: CoverGoal;
  /** Steps of a behaviour, at most; null for any number. */
  readonly length: number | null;
  /** States that are looked at, at most. */
  readonly most: number;
  readonly budget: Budget;
  /** Texts of the spec, for reasons. */
  readonly sources: Sources;
}

export interface CoverReport {
  readonly behaviours: readonly TestBehaviour[];
  readonly missing: readonly Missing[];
  /** What ended the search before all was covered; null where every reachable state was looked at, so that what is missing is
   *  impossible. */
  readonly cut: "length" | "states" | Limit | null;
  /** A missing branch may be possible even so: its condition could not be evaluated. */
  readonly isUndecided: boolean;
  readonly states: number;
  /** Steps up to which all behaviours were looked at. */
  readonly depth: number;
}

/** A problem that has behaviours. */
type WithNext = Problem & { readonly init: Expr; readonly next: Expr };

/** Few behaviours that cover a goal. CONSTRAINTs of the problem bound the search. The way to a single action or
 *  branch is a shortest one. Throws an EvaluationError where a step cannot be evaluated. Memory: all states that were found. */
export async function cover(problem: WithNext, options: CoverOptions, reporter: Reporter): Promise<CoverReport> {
  const { program, next } = problem;
  const judge = new Judge(problem, next, options.goal);
  const search = new Search(problem, judge, options);
  const cut = await search.run(reporter);
  const variables = program.variables.map(({ name }) => name);
  const missing = judge.goals.filter((goal) => !judge.found.has(goal));
  // reasons take time, and none is left then
  const isExplained = options.goal !== "branches" && cut !== "timeout" && cut !== "interrupted";
  return {
    behaviours: chooseFew(judge.found, (steps) => judge.coveredBy(steps)).map(({ steps, covers }) => ({
      trace: behaviourOf(steps, variables),
      covers,
    })),
    missing: missing.map((goal) => ({
      ...goal,
      why: isExplained ? whyMissing(program, next, options.sources, goal, search.states) : null,
    })),
    cut: missing.length === 0 ? null : cut,
    isUndecided: missing.some((goal) => judge.undecided.has(goal)),
    states: search.states.length,
    depth: search.depth,
  };
}

/** A search from the initial states on, which keeps the steps around each state. */
class Search {
  readonly states: Found[] = [];
  depth = 0;
  #generated = 0;
  readonly #problem: WithNext;
  readonly #judge: Judge;
  readonly #options: CoverOptions;
  readonly #known = new StateMap<Found>();
  readonly #levelled: ReturnType<typeof createLevelled>;
  readonly #ofStates: readonly Expr[];
  readonly #ofSteps: readonly Expr[];

  constructor(problem: WithNext, judge: Judge, options: CoverOptions) {
    this.#problem = problem;
    this.#judge = judge;
    this.#options = options;
    this.#levelled = createLevelled(problem.program);
    this.#ofStates = checksOf(problem, "restriction", "state").map(({ expr }) => expr);
    this.#ofSteps = checksOf(problem, "restriction", "step").map(({ expr }) => expr);
  }

  /** What ended the search; null where no state is left, or nothing to cover. */
  async run({ step }: Reporter): Promise<CoverReport["cut"]> {
    const { length, most } = this.#options;
    const elapsed = stopwatch();
    const budget = this.#options.budget.child();
    const { evaluator, atLevel } = this.#levelled;
    for (const { values } of evaluator.initialStates(this.#problem.init)) this.#add(values, null);
    for (let i = 0; i < this.states.length && !this.#judge.isDone; i++) {
      const from = this.states[i];
      if (from.depth > this.depth) {
        const states = { generated: this.#generated, distinct: this.states.length, queue: this.states.length - i };
        step({ depth: this.depth, done: true, seconds: elapsed(), terms: 0, states });
      }
      this.depth = from.depth;
      if (from.depth === length) return "length";
      if (this.states.length > most) return "states";
      atLevel(from.depth + 1);
      for (const { values, action } of evaluator.successors(this.#problem.next, from.values))
        if (this.#ofSteps.every((e) => evaluator.step(e, from.values, values) === true))
          this.#take(from, action, values);
      if (!budget.due) continue;
      try {
        await budget.pause(0);
      } catch (error) {
        if (error instanceof LimitReached) return error.limit;
        throw error;
      }
    }
    return null;
  }

  #take(from: Found, action: ActionLabel, values: readonly Value[]): void {
    this.#generated++;
    const to = this.#known.get(values) ?? this.#add(values, { from, action });
    if (to === null) return;
    const way: Way = { from, action, to };
    if (!from.after.has(action.name)) from.after.set(action.name, way);
    if (!to.before.has(action.name)) to.before.set(action.name, way);
    this.#judge.look(way);
  }

  /** The new state; null where a CONSTRAINT excludes it. */
  #add(values: readonly Value[], step: Pick<Way, "from" | "action"> | null): Found | null {
    if (this.#known.get(values) !== undefined) return null;
    if (this.#levelled.evaluator.firstFalse(this.#ofStates, values) >= 0) return null;
    const found: { -readonly [K in keyof Found]: Found[K] } = {
      values,
      depth: step === null ? 0 : step.from.depth + 1,
      way: null,
      before: new Map(),
      after: new Map(),
    };
    if (step !== null) found.way = { ...step, to: found };
    this.#known.set(values, found);
    this.states.push(found);
    return found;
  }
}
