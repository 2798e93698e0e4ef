import type { Problem } from "../../core/ir/ir.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { traverseGraph } from "../../engines/shared/states/traverse-graph.ts";

/** Whether a short enumeration of Init shows that no initial state is within the constraints. */
export function hasNoBehaviours(problem: Problem): boolean {
  const isEmpty = (): boolean => {
    const [initial] = traverseGraph(problem, (_, error) => {
      throw error;
    });
    for (const { status } of initial.arrivals) if (status !== "excluded") return false;
    return true;
  };
  try {
    return abandonAfter(tuning.goals.firstState, isEmpty) === true;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof RangeError) return false;
    throw error;
  }
}
