import type { Expr } from "../../src/core/ir/ir.ts";
import type { Formula } from "./formula.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";

/** Encodes the operands of a conjunction or disjunction from left to right. It stops
 *  after the first whose formula is the constant `decisive`. Later operands may have no encoding then: after a false
 *  test of a message's type, they may read fields that the message lacks. */
export function truthsUntil(
  lifter: Lifter,
  operands: readonly Expr[],
  scope: FirstOrderScope,
  decisive: Formula,
): readonly Formula[] {
  const truths: Formula[] = [];
  for (const e of operands) {
    truths.push(lifter.truth(e, scope));
    if (truths.at(-1) === decisive) break;
  }
  return truths;
}
