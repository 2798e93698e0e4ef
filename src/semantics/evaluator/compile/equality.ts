import type { Expr } from "../../../core/ir/ir.ts";
import { modelType } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import { call, type CompileContext, keep, type Piece } from "./context.ts";
import { compile } from "./expr.ts";

/** Compiles `a = b` to JavaScript. In general that is a call of the runtime's `eq`, which reports an error at the
 *  location of `at` if TLC cannot compare the values. With a literal on one side, `===` can decide some or all
 *  cases. */
export function compileEquality(a: Expr, b: Expr, at: Expr, context: CompileContext): Piece {
  const left = compile(a, context);
  const right = compile(b, context);
  const literal = literalOf(b, context) ?? literalOf(a, context);
  const other = literalOf(b, context) === null ? right : left;
  const pair = `${left.code}, ${right.code}`;
  // an untyped model value equals only itself, and comparing it is never an error; a typed one may fail
  if (typeof literal === "object" && literal?.kind === "model") {
    const isSame = `${left.code} === ${right.code}`;
    if (modelType(literal) === null) return { code: `(${isSame})`, type: "bool" };
    return keep(context, `${isSame} || eq(${pair}, ${context.unit.base.site(at.span)})`, "bool");
  }
  // two strings are always comparable, so `eq` is needed only if the other side may be something else
  if (typeof literal === "string") {
    if (other.type === "string") return { code: `(${left.code} === ${right.code})`, type: "bool" };
    return keep(
      context,
      `${left.code} === ${right.code} || (typeof ${other.code} !== "string" && eq(${pair}, ${context.unit.base.site(at.span)}))`,
      "bool",
    );
  }
  return call(context, "eq", [left.code, right.code], at.span, "bool");
}

/** Returns the value of a literal, or of a constant that the configuration sets to one. */
function literalOf(e: Expr, context: CompileContext): Value | null {
  if (e.kind === "literal") return e.value;
  if (e.kind !== "apply" || e.arguments.length > 0) return null;
  const { body } = context.unit.analysis.program.definitions[e.definition];
  return body.kind === "literal" ? body.value : null;
}
