import type { Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { printExpression } from "./print-expression.ts";

/**
 * Prints an expression on a single line. Returns null if it is unprintable, does not fit in `width` columns, or needs a
 * module that the spec does not extend. `locals` names its free locals.
 */
export function inlineText(
  program: Program,
  e: Expr,
  width = Infinity,
  locals: ReadonlyMap<LocalId, string> = new Map(),
): string | null {
  const printed = printExpression(program, e, { width, locals });
  if (printed.kind !== "printed") return null;
  return printed.modules.length === 0 && !printed.text.includes("\n") ? printed.text : null;
}
