import type { Problem } from "../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../core/ir/may-create-model-value.ts";
import { isResumable } from "../../engines/simulation/is-resumable.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { abandonAfter, type Budget, LimitReached, observeWork } from "../../runtime/index.ts";
import { aspectOf } from "../../engines/shared/states/aspect.ts";

/** Whether the behaviours can be sampled without any effect on a search, such as on its order of model values. */
export function canSample(problem: Problem): boolean {
  const { program, init, next } = problem;
  if (init === null || next === null) return false;
  return isResumable(aspectOf(problem, "behaviours")) && ![init, next].some((e) => mayCreateModelValue(program, e));
}

/** Runs a computation on states. Returns undefined if a limit, a huge value or an error of the spec ends it. */
export function sampleWithin<T>(budget: Budget, workSeconds: number, sample: () => T): T | undefined {
  const own = budget.child();
  const stopLooking = observeWork(() => own.look(0));
  try {
    return abandonAfter(workSeconds, sample);
  } catch (error) {
    if (error instanceof LimitReached || error instanceof EvaluationError || error instanceof RangeError) return;
    throw error;
  } finally {
    stopLooking();
  }
}
