import { call, literal } from "../../src/core/ir/build.ts";
import type { Expr } from "../../src/core/ir/ir.ts";
import { throughNames } from "../../src/core/ir/through-names.ts";
import type { FreeSet } from "./free-sets.ts";
import { operand } from "./lift-builtin.ts";
import type { Lifter } from "./lifter.ts";

/** Rewrites common assumptions that have no first-order encoding, such as `Node \subseteq STRING`. The result is
 *  equivalent at every size of the `open` sets, whose added elements are new values of the same kind. */
export function encodableAssumption(lifter: Lifter, e: Expr, open: readonly FreeSet[]): Expr {
  if (ignoresNewElements(lifter, e, open) && lifter.tryConstant(e) === true) return literal(true);
  const printed = operandsOf(lifter, e, "PrintT");
  return printed === null ? e : call("=", printed[0], printed[0]); // it only needs a value
}

/** Whether `e` has a form that stays true when an open set loses elements or gains new ones: `Node \subseteq STRING`,
 *  `"none" \notin Node` or `Node \intersect Client = {}`. */
function ignoresNewElements(lifter: Lifter, e: Expr, open: readonly FreeSet[]): boolean {
  const isOpen = (x: Expr): boolean => {
    if (x.kind !== "apply" || x.arguments.length > 0) return false;
    const { id, body, recursive } = lifter.evaluator.program.definitions[x.definition];
    return open.some(({ definition }) => definition === id) || (!recursive && isOpen(body));
  };
  // an infinite set has no value, and may contain a new element
  const isKnown = (x: Expr): boolean => lifter.isFixed(x) && lifter.tryConstant(x) !== null;
  const subset = operandsOf(lifter, e, "\\subseteq");
  if (subset !== null) return isOpen(subset[0]) && operandsOf(lifter, subset[1], "STRING") !== null;
  const outside = operandsOf(lifter, e, "\\notin");
  if (outside !== null) return isKnown(outside[0]) && isOpen(outside[1]);
  const equal = operandsOf(lifter, e, "=");
  if (equal === null || equal[1].kind !== "set" || equal[1].elements.length > 0) return false;
  return operandsOf(lifter, equal[0], "\\intersect")?.every((set) => isOpen(set) || isKnown(set)) ?? false;
}

/** Returns the operands if `e` applies the built-in operator, or names such an expression; otherwise null. */
function operandsOf({ evaluator }: Lifter, e: Expr, operator: string): readonly Expr[] | null {
  const named = throughNames(evaluator.program, e);
  return named.kind === "builtin" && named.operator === operator ? named.arguments.map(operand) : null;
}
