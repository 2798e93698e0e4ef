import type { Argument, Expr } from "../../core/ir/ir.ts";

/** The set S of `{Q \in SUBSET S : P}`, as quorums are chosen; null for any other expression. */
export function chosenFrom(e: Argument): Expr | null {
  if (e.kind !== "filter" || e.binding.set.kind !== "builtin" || e.binding.set.operator !== "SUBSET") return null;
  const [whole] = e.binding.set.arguments;
  return whole.kind === "lambda" ? null : whole;
}
