import type { Expr } from "../../core/ir/ir.ts";
import { positiveBinders } from "../../core/ir/positive-binders.ts";
import type { Value } from "../../core/value/index.ts";
import type { Evaluator, Successor } from "../../semantics/evaluator/index.ts";
import { maxUnpinned } from "../../semantics/evaluator/replay.ts";
import { Pins } from "../../semantics/evaluator/runtime/pins.ts";

/** Returns the successors of a state whose choices from large sets are among `witnesses`, and whether these are all.
 *  A state can have billions, as under `\E a, b \in 0..65535`. Throws an `EvaluationError` as the evaluator does. */
export function witnessedSuccessors(
  evaluator: Evaluator,
  action: Expr,
  state: readonly Value[],
  witnesses: readonly Value[],
): { readonly successors: readonly Successor[]; readonly isComplete: boolean } {
  const pins = new Pins(positiveBinders(evaluator.program, action), () => witnesses, maxUnpinned);
  const successors = evaluator.pinned(pins, () => evaluator.successors(action, state));
  return { successors, isComplete: !pins.hasSkipped };
}
