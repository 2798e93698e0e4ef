import type { Expr } from "../../core/ir/ir.ts";
import type { Model } from "./model.ts";
import { writtenExpressions } from "./written-expressions.ts";

/** The text of an expression, when it stands on one line of the root module, where a module that extends it can say the
 *  same, or its name when it is one of the request; else null. */
export function textInScope(model: Model, expr: Expr | null): string | null {
  const { files, sources, lowered, expressions } = model;
  if (expr?.kind === "apply") {
    const { name } = lowered?.program.definitions[expr.definition] ?? { name: "" };
    if (expr.arguments.length === 0 && lowered?.find(name)?.id === expr.definition && /^\w+$/.test(name)) return name;
    if (expressions.includes(name)) return writtenExpressions(model).nameOf(name);
  }
  if (expr === null || expr.span.file !== files.spec) return null;
  const text = sources.get(expr.span.file)?.slice(expr.span.start, expr.span.end) ?? "";
  return text === "" || text.includes("\n") ? null : text;
}
