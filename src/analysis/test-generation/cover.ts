import { type Budget, type Limit, LimitReached, stopwatch } from "../../runtime/index.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Tell } from "../../eval/explicit/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { traverseGraph } from "../../search/traverse-graph.ts";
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
  const { cut, states, depth } = await search(problem, judge, options, reporter);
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
      why: isExplained ? whyMissing(program, next, options.sources, goal, states) : null,
    })),
    cut: missing.length === 0 ? null : cut,
    isUndecided: missing.some((goal) => judge.undecided.has(goal)),
    states: states.length,
    depth,
  };
}

const throwError: Tell = (_, error) => {
  throw error;
};

/** Searches breadth-first, and keeps the steps around each state. `cut` is null if no state or no goal is left. */
async function search(
  problem: WithNext,
  judge: Judge,
  options: CoverOptions,
  { step }: Reporter,
): Promise<Pick<CoverReport, "cut" | "depth"> & { readonly states: readonly Found[] }> {
  const [elapsed, budget] = [stopwatch(), options.budget.child()];
  const states: Found[] = [];
  let [depth, generated] = [0, 0];
  for (const { source, arrivals } of traverseGraph(problem, throwError)) {
    const from = source === null ? null : states[source.index];
    if (source !== null && from !== null) {
      if (judge.isDone) break;
      const counts = { generated, distinct: states.length, queue: states.length - source.index };
      if (from.depth > depth) step({ depth, done: true, seconds: elapsed(), terms: 0, states: counts });
      depth = from.depth;
      if (depth === options.length) return { cut: "length", states, depth };
      if (states.length > options.most) return { cut: "states", states, depth };
    }
    for (const { values, action, index, status } of arrivals) {
      generated++;
      if (status === "excluded") continue;
      if (status === "new")
        states.push({ values, depth: from === null ? 0 : depth + 1, way: null, before: new Map(), after: new Map() });
      if (from === null || action === null) continue;
      const to = states[index];
      const edge: Way = { from, action, to };
      if (status === "new") to.way = edge;
      if (!from.after.has(action.name)) from.after.set(action.name, edge);
      if (!to.before.has(action.name)) to.before.set(action.name, edge);
      judge.look(edge);
    }
    try {
      if (budget.due) await budget.pause(0);
    } catch (error) {
      if (error instanceof LimitReached) return { cut: error.limit, states, depth };
      throw error;
    }
  }
  return { cut: null, states, depth };
}
