import type { Checked } from "../answer/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { searchTools } from "../../engines/shared/states/search-tools.ts";
import { completeView } from "../../engines/shared/states/complete-view.ts";
import { SharedSearch } from "../../engines/shared/states/shared-search.ts";
import { StateIdentity } from "../../engines/shared/states/state-identity.ts";
import { type Arrival, traverseGraph } from "../../engines/shared/states/traverse-graph.ts";
import { symmetryGroup } from "../../engines/shared/symmetry/symmetry.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { labelActions } from "../../semantics/actions/index.ts";
import type { ActionCount } from "../../engines/shared/states/counters.ts";

/** A step of the state graph. `from` is the fingerprint of its source, or null for an initial state. */
export type Edge = Arrival & { readonly from: bigint | null; readonly depth: number };

/** Yields the states and steps that `explore` has found under VIEW and SYMMETRY. The search keeps only fingerprints, so
 *  this traverses the graph again, and stops after as many states as the search has found. Precondition: it finds the
 *  same states. Throws if their number differs after a complete search. */
export function* searchedGraph({ problem: posed, details: { search } }: Checked, seed: number): Generator<Edge> {
  if (posed === null || search === undefined || (search.distinct === 0 && !search.whole)) return;
  const added = posed.program.variables.flatMap(({ id, name }) => (search.addedToView?.includes(name) ? id : []));
  const problem = completeView(posed, added);
  const symmetry = search.usesSymmetry === true ? symmetryGroup(problem).elements : [];
  // The search has checked the symmetry, so this evaluator does not.
  const { evaluator, facts } = searchTools(problem, { mode: "bfs", shared: new SharedSearch(1), seed });
  const identity = new StateIdentity(evaluator, problem.view, symmetry);
  const atLevel = (level: number): void => void (facts.level = level);
  let count = 0;
  try {
    evaluator.assumption(); // the assumptions may initialize registers with TLCSet
    for (const { source, depth, arrivals } of traverseGraph(problem, undefined, { evaluator, atLevel }, identity))
      for (const arrival of arrivals) {
        spend(ticks.state);
        if (arrival.status === "new") count++;
        if (count > search.distinct) return search.whole ? mismatch() : undefined;
        yield { ...arrival, from: source?.fingerprint ?? null, depth };
      }
  } catch (error) {
    // The search has reported this error already, and the graph ends here.
    if (!(error instanceof EvaluationError)) throw error;
  }
  if (search.whole && count !== search.distinct) mismatch();
}

function mismatch(): never {
  throw new Error("the states depend on the search itself, so a second pass cannot enumerate them");
}

export { type ActionCount, outDegree } from "../../engines/shared/states/counters.ts";

/** Returns the per-action counts of a search, followed by zero counts for the actions that it never took, so that a
 *  coverage report lists every action of Next. */
export function withUntakenActions(
  { program, next }: Problem,
  counted: readonly ActionCount[],
): readonly ActionCount[] {
  const untaken = (next === null ? [] : labelActions(program, next))
    .filter(({ name }) => !counted.some((action) => action.name === name))
    .map(({ name, defined }) => ({ name, span: defined, found: 0, taken: 0 }));
  return [...counted, ...untaken];
}

/** Whether a row of the counts belongs to Init. An action has level 2. */
export const isInitial = ({ program }: Problem, { name }: ActionCount): boolean =>
  (program.definitions.find((one) => one.name === name)?.level ?? 2) < 2;

export interface GraphSize {
  readonly states: number;
  /** The successors that were generated, repeated ones included. */
  readonly transitions: number;
  /** The steps of the longest shortest path from an initial state. */
  readonly diameter: number;
}

/** Returns the size of the graph that the explicit search has visited; undefined without that search. */
export function graphSizeOf({ problem, details: { search } }: Checked): GraphSize | undefined {
  if (problem === null || search === undefined) return undefined;
  const steps = search.actions.filter((action) => !isInitial(problem, action));
  const transitions = steps.reduce((sum, { taken }) => sum + taken, 0);
  return { states: search.distinct, transitions, diameter: search.depth - 1 };
}
