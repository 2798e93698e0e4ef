import { createAfterAssumptions } from "../../semantics/evaluator/index.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import { abandonAfter, checkpoint, type Limit, spend, stopwatch, tuning, workwatch } from "../../runtime/index.ts";
import { type Arrival, traverseGraph } from "../../engines/shared/states/traverse-graph.ts";
import { isLimitOfEvaluation, throwError } from "./evaluation-limits.ts";
import type { Generation } from "./generation.ts";
import { type Edge, newNode, type StateNode } from "./state-graph.ts";

/** The work that each stored successor counts for. */
const successorTicks = 200;

export interface Levels {
  /** The limit that ended the search; null if no state or no goal is left. */
  readonly cut: "length" | "states" | Limit | null;
  readonly states: readonly StateNode[];
  /** The depth up to which all behaviours were explored. */
  readonly depth: number;
}

interface LevelLimits {
  readonly maxStates: number;
  readonly workSeconds: number;
  readonly isDone: () => boolean;
}

/** Searches breadth-first, and keeps the steps around each state. It finds shortest behaviours, and is the only search
 *  that shows a goal to be unreachable. A state with too many successors ends it, like the limit on states. */
export async function searchLevels(
  { problem, tracker, length, budget }: Generation,
  { maxStates, workSeconds, isDone }: LevelLimits,
  reporter: Reporter,
): Promise<Levels> {
  const [elapsed, worked] = [stopwatch(), workwatch()];
  const states: StateNode[] = [];
  let depth = 0;
  let generated = 0;
  // a successor costs far more to store than to compute
  const levelled = createAfterAssumptions(problem.program, { onStored: () => spend(successorTicks) });
  // Each round has the successors (`arrivals`) of one `source` state. Without a source, they are the initial states.
  for (const { source, arrivals } of traverseGraph(problem, throwError, levelled)) {
    const from = source === null ? null : states[source.index];
    if (isDone()) break;
    if (source !== null && from !== null) {
      const counts = { generated, distinct: states.length, queue: states.length - source.index };
      if (from.depth > depth) reporter.step({ depth, done: true, seconds: elapsed(), terms: 0, states: counts });
      depth = from.depth;
      if (depth === length) return { cut: "length", states, depth };
      if (states.length > maxStates || worked() > workSeconds) return { cut: "states", states, depth };
    }
    const listed = enumerate(arrivals);
    if (listed === undefined) return { cut: budget.spent() ?? "states", states, depth };
    for (const { values, action, index, status } of listed) {
      generated++;
      if (status === "excluded") continue;
      if (status === "new") states.push(newNode(values, from === null ? 0 : depth + 1));
      const to = states[index];
      if (from === null) tracker.recordInitial(to);
      if (from === null || action === null) continue;
      const edge: Edge = { from, action, to };
      if (status === "new") to.parent = edge;
      if (!from.after.has(action.name)) from.after.set(action.name, edge);
      if (!to.before.has(action.name)) to.before.set(action.name, edge);
      tracker.recordStep(edge);
    }
    if (budget.due) await checkpoint(budget.signal);
    if (budget.spent() !== null) return { cut: budget.spent(), states, depth };
  }
  return { cut: null, states, depth };
}

/** Returns undefined if there are too many. */
function enumerate(arrivals: Iterable<Arrival>): readonly Arrival[] | undefined {
  try {
    return abandonAfter(tuning.tests.expansion.seconds, () => [...arrivals]);
  } catch (error) {
    if (isLimitOfEvaluation(error)) return undefined;
    throw error;
  }
}
