import { EvaluationError, isAbandoned, isUnlistable, type Tell } from "../../semantics/evaluator/index.ts";

/** Whether an error says only that a set was too large or an evaluation too long, and not that the spec is wrong. */
export function isLimitOfEvaluation(error: unknown): boolean {
  return error instanceof EvaluationError && (isUnlistable(error.diagnostic) || isAbandoned(error.diagnostic));
}

/** The error callback for constraints: an error of the spec ends test generation. */
export const throwError: Tell = (_, error) => {
  throw error;
};
