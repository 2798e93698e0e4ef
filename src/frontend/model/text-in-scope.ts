import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { inlineText } from "../print/index.ts";
import type { Model } from "./model.ts";
import { writtenExpressions } from "./written-expressions.ts";

/**
 * Prints an expression of the problem on one line, for use in a generated module that extends the spec and contains
 * its `writtenExpressions`. Prefers the name of a definition to its body. Returns null if it cannot be printed.
 */
export function textInScope(model: Model, { program }: Problem, expr: Expr | null): string | null {
  if (expr === null) return null;
  return usableName(model, program, expr) ?? inlineText(program, expr);
}

/** Returns the identifier by which the generated module can refer to `expr`, if that is a call without arguments. */
function usableName(model: Model, program: Program, expr: Expr): string | null {
  if (expr.kind !== "apply" || expr.arguments.length > 0) return null;
  const { name } = program.definitions[expr.definition];
  const { names, nameOf } = writtenExpressions(model);
  const identifier = nameOf(name);
  const isVisible = program.namespace.definitions.has(expr.definition) || names.includes(identifier);
  if (!isVisible || !/^\w+$/.test(identifier)) return null;
  // a rewritten copy of a definition has the name of the original, but not its meaning
  return model.lowered?.find(name)?.id === expr.definition ? identifier : null;
}
