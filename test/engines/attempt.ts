import { EvaluationError } from "../../src/semantics/evaluator/evaluation-error.ts";

/** Null where `value` cannot be evaluated. */
export function attempt<T>(value: () => T): T | null {
  try {
    return value();
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
