import type { Argument, Expr } from "./ir.ts";

/** Returns the set whose order a CHOOSE, a fold or SetToSeq follows; null for any other expression. */
export function orderedSetOf(e: Argument): Expr | null {
  if (e.kind === "choose") return e.set;
  const set =
    e.kind === "builtin" && ["FoldElements", "SetToSeq"].includes(e.operator) ? e.arguments.at(-1) : undefined;
  return set === undefined || set.kind === "lambda" ? null : set;
}
