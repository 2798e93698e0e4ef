// Building blocks for the tables of symbolic rules for built-in operators, such as predicates.ts.
import { InternalError } from "../../../src/base/invariant.ts";
import type { Span } from "../../../src/base/span.ts";
import type { Argument, Expr } from "../../../src/core/ir/ir.ts";
import { type Context, derive } from "../context.ts";
import { evaluate } from "../evaluate.ts";
import { callOperator } from "../names.ts";
import type { Sym } from "../values/sym.ts";

export type BuiltinExpr = Extract<Expr, { kind: "builtin" }>;

/** Evaluates an application of a built-in operator in a context. */
export type Rule<R> = (cx: Context, e: BuiltinExpr) => R;

/** Returns operand `i`, which must be an expression and not an operator. */
export function operand(e: BuiltinExpr, i: number): Expr {
  const argument: Argument = e.arguments[i];
  if (argument.kind === "lambda")
    throw new InternalError(`argument ${i + 1} of '${e.operator}' is an expression`, e.span);
  return argument;
}

/** Evaluates operand `i`. */
export const valueOf = (cx: Context, e: BuiltinExpr, i: number): Sym => evaluate(cx, operand(e, i));

/** Returns a function that calls the operator passed as argument `i`. */
export const called =
  (cx: Context, e: BuiltinExpr, i: number) =>
  (inside: Context, ...values: Sym[]): Sym =>
    callOperator(derive(inside, { env: cx.env }), e.arguments[i], values);

// Each of the following turns a function of symbolic values into a rule, which evaluates the operands from left to
// right.

export function unary<R>(apply: (cx: Context, a: Sym, span: Span) => R): Rule<R> {
  return (cx, e) => apply(cx, valueOf(cx, e, 0), e.span);
}

export function binary<R>(apply: (cx: Context, a: Sym, b: Sym, span: Span) => R): Rule<R> {
  return (cx, e) => apply(cx, valueOf(cx, e, 0), valueOf(cx, e, 1), e.span);
}

export function ternary<R>(apply: (cx: Context, a: Sym, b: Sym, c: Sym, span: Span) => R): Rule<R> {
  return (cx, e) => apply(cx, valueOf(cx, e, 0), valueOf(cx, e, 1), valueOf(cx, e, 2), e.span);
}
