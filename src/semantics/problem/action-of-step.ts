import { EvaluationError, type Evaluator } from "../evaluator/index.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/trace.ts";
import { sameState } from "../../core/value/state-map.ts";
import type { Value } from "../../core/value/value.ts";
import { findStep } from "./find-step.ts";

/**
 * Returns the action of `next` that leads from `before` to `after`; null if there is none, or if Next fails before
 * that step.
 */
export function actionOfStep(
  next: Expr | null,
  evaluator: Evaluator,
  before: readonly Value[],
  after: readonly Value[],
): ActionLabel | null {
  if (next === null) return null;
  try {
    return findStep(evaluator, next, before, (values, action) => (sameState(values, after) ? action() : null));
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
