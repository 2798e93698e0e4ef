import type { Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { printExpression } from "./print-expression.ts";

/** Returns an expression as part of a line; null if it is longer than `width` or needs another module. */
export function inlineText(
  program: Program,
  e: Expr,
  width = Infinity,
  locals: ReadonlyMap<LocalId, string> = new Map(),
): string | null {
  const printed = printExpression(program, e, { width, locals });
  return printed.kind === "printed" && printed.modules.length === 0 && !printed.text.includes("\n")
    ? printed.text
    : null;
}
