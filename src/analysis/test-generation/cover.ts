import { type Budget, type Limit, LimitReached, stopwatch } from "../../runtime/index.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Tell } from "../../eval/explicit/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { traverseGraph } from "../../search/traverse-graph.ts";
import { chooseFew } from "./choose-few.ts";
import type { CoverGoal, Missing, TestBehaviour } from "./goal.ts";
import { CoverageTracker } from "./coverage-tracker.ts";
import { behaviourOf, newNode, type StateNode, type Edge } from "./state-graph.ts";
import { whyMissing } from "./why-missing.ts";
import { coverDeepActions } from "./cover-deep-actions.ts";

export interface CoverOptions {
  readonly goal: CoverGoal;
  /** The maximum number of steps of a behaviour; null for no limit. */
  readonly length: number | null;
  /** The maximum number of states to explore. */
  readonly maxStates: number;
  readonly budget: Budget;
  /** The spec's sources, for explanations. */
  readonly sources: Sources;
}

export interface CoverReport {
  /** The generated tests, shortest first. */
  readonly behaviours: readonly TestBehaviour[];
  /** The goals that no behaviour covers. */
  readonly missing: readonly Missing[];
  /**
   * The limit that ended the search with goals left. Null if all reachable states were explored, so that the missing
   * goals are impossible.
   */
  readonly cut: "length" | "states" | Limit | null;
  /** A missing branch may still be possible, because its condition could not be evaluated. */
  readonly isUndecided: boolean;
  /** The number of distinct states that were found. */
  readonly states: number;
  /** The depth up to which all behaviours were explored. */
  readonly depth: number;
}

/** A problem with Init and Next. */
type WithNext = Problem & { readonly init: Expr; readonly next: Expr };

/**
 * Finds a small set of behaviours that covers the goals. The problem's CONSTRAINTs bound the search, and each action or
 * branch within `maxStates` is reached by a shortest path. Keeps those states in memory. Throws an `EvaluationError` if
 * a step cannot be evaluated.
 */
export async function cover(problem: WithNext, options: CoverOptions, reporter: Reporter): Promise<CoverReport> {
  const { program, next } = problem;
  const tracker = new CoverageTracker(problem, next, options.goal);
  const { cut, states, depth } = await search(problem, tracker, options, reporter);
  if (cut === "states" && options.goal === "actions")
    await coverDeepActions(problem, tracker, options.length ?? Infinity, options.budget);
  const variables = program.variables.map(({ name }) => name);
  const missing = tracker.goals.filter((goal) => !tracker.found.has(goal));
  // explanations take time, and a stopped run has none left
  const isExplained = options.goal !== "branches" && cut !== "timeout" && cut !== "interrupted";
  return {
    behaviours: chooseFew(tracker.found, (steps) => tracker.coveredBy(steps)).map(({ steps, covers }) => ({
      trace: behaviourOf(steps, variables),
      covers,
    })),
    missing: missing.map((goal) => ({
      ...goal,
      why: isExplained ? whyMissing(program, next, options.sources, goal, states) : null,
    })),
    cut: missing.length === 0 ? null : cut,
    isUndecided: missing.some((goal) => tracker.undecided.has(goal)),
    states: states.length,
    depth,
  };
}

/** The error callback of the search: any evaluation error ends it. */
const throwError: Tell = (_, error) => {
  throw error;
};

/** Searches breadth-first, and keeps the steps around each state. `cut` is null if no state or no goal is left. */
async function search(
  problem: WithNext,
  tracker: CoverageTracker,
  options: CoverOptions,
  reporter: Reporter,
): Promise<Pick<CoverReport, "cut" | "depth"> & { readonly states: readonly StateNode[] }> {
  const elapsed = stopwatch();
  const budget = options.budget.child();
  const states: StateNode[] = [];
  let depth = 0;
  let generated = 0;
  // Each round has the successors (`arrivals`) of one `source` state. Without a source, they are the initial states.
  for (const { source, arrivals } of traverseGraph(problem, throwError)) {
    const from = source === null ? null : states[source.index];
    if (source !== null && from !== null) {
      if (tracker.isDone) break;
      const counts = { generated, distinct: states.length, queue: states.length - source.index };
      if (from.depth > depth) reporter.step({ depth, done: true, seconds: elapsed(), terms: 0, states: counts });
      depth = from.depth;
      if (depth === options.length) return { cut: "length", states, depth };
      if (states.length > options.maxStates) return { cut: "states", states, depth };
    }
    for (const { values, action, index, status } of arrivals) {
      generated++;
      if (status === "excluded") continue;
      if (status === "new") states.push(newNode(values, from === null ? 0 : depth + 1));
      if (from === null || action === null) continue;
      const to = states[index];
      const edge: Edge = { from, action, to };
      if (status === "new") to.parent = edge;
      if (!from.after.has(action.name)) from.after.set(action.name, edge);
      if (!to.before.has(action.name)) to.before.set(action.name, edge);
      tracker.recordStep(edge);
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
