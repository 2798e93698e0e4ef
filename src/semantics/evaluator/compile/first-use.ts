// TLC caches a parameter or LET definition at its first use, so a function that is applied first stays lazy in later
// uses; see NOTE(demand). Where we evaluate the expression again at each use, a flag remembers that first use instead.
import type { Argument, Expr } from "../../../core/ir/ir.ts";
import { type CompileContext, keep, type Piece } from "./context.ts";
import { compile } from "./expr.ts";
import { heldFunctions } from "./held-functions.ts";

/** Declares the flag for an expression that may hold a function, and returns its name. */
export function declareAppliedFirst(e: Argument, { unit, block }: CompileContext): string | undefined {
  if (e.kind === "lambda" || e.kind === "local" || !heldFunctions(unit.analysis.program).mayHoldFunction(e))
    return undefined;
  const flag = unit.base.fresh("u");
  block.line(`let ${flag};`);
  return flag;
}

/** Compiles one use of such an expression. */
export function compileUse(e: Expr, appliedFirst: string | undefined, context: CompileContext): Piece {
  if (appliedFirst === undefined) return compile(e, context);
  const before = keep(context, "demand.applied", "bool").code;
  context.block.line(`demand.applied = (${appliedFirst} ??= ${before}) || ${before};`);
  const piece = compile(e, context);
  context.block.line(`demand.applied = ${before};`);
  return piece;
}
