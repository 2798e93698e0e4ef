import type { Expr, Problem } from "../../core/ir/ir.ts";
import { inlineText } from "../print/index.ts";
import type { Model } from "./model.ts";
import { writtenExpressions } from "./written-expressions.ts";

/** Returns an expression of the problem on one line, for a module with the `writtenExpressions` of the model; null if it
 *  has no such text. */
export function textInScope(model: Model, { program }: Problem, expr: Expr | null): string | null {
  if (expr?.kind === "apply" && expr.arguments.length === 0) {
    const { name } = program.definitions[expr.definition];
    const { names, nameOf } = writtenExpressions(model);
    const isNamed = program.namespace.definitions.has(expr.definition) || names.includes(nameOf(name));
    if (isNamed && /^\w+$/.test(nameOf(name)) && model.lowered?.find(name)?.id === expr.definition) return nameOf(name);
  }
  return expr && inlineText(program, expr);
}
