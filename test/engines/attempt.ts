import { EvaluationError } from "../../src/eval/explicit/evaluation-error.ts";

/** Null where `value` cannot be evaluated. */
export function attempt<T>(value: () => T): T | null {
  try {
    return value();
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
