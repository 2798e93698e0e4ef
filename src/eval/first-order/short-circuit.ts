import type { Expr } from "../../core/ir/ir.ts";
import type { Formula } from "./formula.ts";
import type { Lifter, Scope } from "./lifter.ts";

/** Returns the truth values of the operands. With arithmetic they end at the first that is `decisive`: after a false test
 *  of its type, the fields of a message may have no encoding. */
export function truthsUntil(
  lifter: Lifter,
  operands: readonly Expr[],
  scope: Scope,
  decisive: Formula,
): readonly Formula[] {
  const truths: Formula[] = [];
  for (const e of operands) {
    truths.push(lifter.truth(e, scope));
    if (lifter.vocabulary.hasArithmetic && truths.at(-1) === decisive) break;
  }
  return truths;
}
