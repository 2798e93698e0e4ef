import type { Problem } from "../../core/ir/ir.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { noStates } from "../../semantics/verdict/no-states.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import { traverseGraph } from "../../engines/shared/states/traverse-graph.ts";
import { problemOfGoals } from "./goal.ts";
import type { NoState } from "../../semantics/verdict/fact.ts";

/** Returns the fact that no initial state is within the constraints, if so; null if a short enumeration of Init
 *  cannot tell. */
export function lackOfStates(problem: Problem): readonly NoState[] | null {
  if (problem.init === null || problem.next === null) return [];
  // another evaluation may draw other initial states
  if (hiddenInput({ ...problemOfGoals(problem, []), next: null }, true) !== null) return [];
  const enumerate = (): readonly NoState[] => {
    const [initial] = traverseGraph(problem, (_, error) => {
      throw error;
    });
    let hasInitial = false;
    for (const { status } of initial.arrivals) {
      if (status !== "excluded") return [];
      hasInitial = true;
    }
    return [noStates(problem, hasInitial ? "expanded" : "initial")];
  };
  try {
    return abandonAfter(tuning.goals.firstState, enumerate) ?? null;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof RangeError) return null;
    throw error;
  }
}
