import type { Argument, Expr } from "../../src/core/ir/ir.ts";

/** Returns S if the expression is `{Q \in SUBSET S : P}`, the usual definition of quorums; otherwise null. */
export function chosenFrom(e: Argument): Expr | null {
  if (e.kind !== "filter" || e.binding.set.kind !== "builtin" || e.binding.set.operator !== "SUBSET") return null;
  const [whole] = e.binding.set.arguments;
  return whole.kind === "lambda" ? null : whole;
}
