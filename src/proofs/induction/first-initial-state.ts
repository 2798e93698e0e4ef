import type { Problem } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";

/** Thrown to stop the enumeration, and always caught in this file. */
class Found extends Error {}

/** Returns the values of the first initial state; none if the explicit evaluator does not find one quickly. */
export function firstInitialState({ program, init }: Problem): readonly Value[] {
  let first: readonly Value[] = [];
  if (init === null) return first;
  try {
    abandonAfter(tuning.counterexamplesToInduction.initialState, () =>
      createEvaluator(program).visitInitial(init, (values) => {
        first = [...values];
        throw new Found();
      }),
    );
  } catch (error) {
    if (!(error instanceof Found || error instanceof EvaluationError)) throw error;
  }
  return first;
}
