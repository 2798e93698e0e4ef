import { EvaluationError, type Evaluator } from "../evaluator/index.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/trace.ts";
import { equalValues } from "../../core/value/compare.ts";
import type { Value } from "../../core/value/value.ts";

/**
 * Returns the action of `next` that leads from `before` to `after`; null if there is none, or if Next cannot be
 * evaluated.
 */
export function actionOfStep(
  next: Expr | null,
  evaluator: Evaluator,
  before: readonly Value[],
  after: readonly Value[],
): ActionLabel | null {
  if (next === null) return null;
  try {
    const successors = evaluator.successors(next, before);
    const step = successors.find(({ values }) => values.every((value, i) => equalValues(value, after[i])));
    return step?.action ?? null;
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
