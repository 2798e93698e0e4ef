import { freeLocals } from "./free-locals.ts";
import type { Argument, BoundVariable, Expr } from "./ir.ts";

/** Returns k if the predicate of a filter is written `Cardinality(variable) = k` or the other way round, and k does not
 *  mention the variable; otherwise null. */
export function requiredSize(variable: BoundVariable, predicate: Expr): Expr | null {
  if (variable.tuple !== null || predicate.kind !== "builtin" || predicate.operator !== "=") return null;
  const isSize = (e: Argument): boolean =>
    e.kind === "builtin" &&
    e.operator === "Cardinality" &&
    e.arguments.every((operand) => operand.kind === "local" && operand.id === variable.id);
  const [left, right] = predicate.arguments;
  const size = isSize(left) ? right : isSize(right) ? left : null;
  return size === null || size.kind === "lambda" || freeLocals(size).has(variable.id) ? null : size;
}
