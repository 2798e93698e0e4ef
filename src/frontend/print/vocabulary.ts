// Builds expressions for the values of a state, from the names and operators that a module which extends the spec has.
import { invariant } from "../../base/invariant.ts";
import { noSpan as span } from "../../base/span.ts";
import { bind, call, literal, local } from "../../core/ir/build.ts";
import type { BuiltinName } from "../../core/ir/builtins.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { BoundVariable, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { isField } from "../../core/ir/value-expression.ts";
import type { Value } from "../../core/value/value.ts";
import { printExpression } from "./index.ts";

/** Where in a state a value stands: as an argument of a function, as an element of a set, or as a value itself. */
export type Role = "key" | "element" | "scalar";

/** Returns the name of a value, or null if it is spelled out. Every model value has one. */
export type Names = (v: Value) => string | null;

export interface Vocabulary {
  readonly program: Program;
  /** A value with a name stays a literal, so the printer needs the same names. */
  readonly names: Names;
  /** Returns the expression that replaces a value, such as a bound variable. */
  readonly replace?: (v: Value, role: Role) => Expr | undefined;
}

/** Whether these standard operators can be written by name: they are not overridden, and clash with nothing. */
export const hasOperators = ({ namespace }: Program, ...operators: readonly BuiltinName[]): boolean =>
  operators.every((operator) => (namespace.library.get(operator)?.access ?? "instance") !== "instance");

/** Returns the variable to bind under `depth` others, in an expression without locals of the spec. */
export const boundAt = (depth: number, name: string): BoundVariable => ({ id: depth as LocalId, name, tuple: null }); // the brand's constructor

/** Returns an expression that denotes `v`, after the replacements. */
export function valueExpr(v: Value, words: Vocabulary, role: Role = "scalar"): Expr {
  const replaced = words.replace?.(v, role);
  if (replaced !== undefined) return replaced;
  if (typeof v !== "object" || words.names(v) !== null || v.kind === "model") return literal(v);
  const all = (parts: readonly Value[]): readonly Expr[] => parts.map((part) => valueExpr(part, words, role));
  if (v.kind === "set") return enumeration(all(v.elements));
  if (v.kind === "tuple") return { kind: "tuple", elements: all(v.elements), span };
  const values = all(v.values);
  if (v.kind === "record" && v.fields.every(isField))
    return { kind: "record", fields: v.fields.map((name, i) => ({ name, value: values[i] })), span };
  return mapping(words.program, v.kind === "record" ? v.fields.map(literal) : all(v.keys), values);
}

/** Returns `k1 :> v1 @@ k2 :> v2`, or the same function by CASE if the spec lacks these operators. */
export function mapping(program: Program, keys: readonly Expr[], values: readonly Expr[]): Expr {
  const entries = keys.map((key, i) => ({ key, value: values[i] })).sort((a, b) => inOrder(a.key, b.key));
  if (hasOperators(program, ":>", "@@"))
    return entries.map(({ key, value }) => call(":>", key, value)).reduce((left, right) => call("@@", left, right));
  const variable = boundAt(-1, "k"); // captures no variable of the entries
  const arms = entries.map(({ key, value }) => ({ guard: call("=", local(variable), key), value, span }));
  return bind("function", [{ variable, set: enumeration(keys) }], { kind: "case", arms, other: null, span });
}

/** Returns `{a, b}`, in an order that does not depend on the values which have been replaced. */
export const enumeration = (all: readonly Expr[]): Expr => ({ kind: "set", elements: all.toSorted(inOrder), span });

/** Numbers come first, in ascending order. */
function inOrder(a: Expr, b: Expr): number {
  const [m, n] = [a, b].map((e) => (e.kind === "literal" && typeof e.value === "number" ? e.value : Infinity));
  return m === n ? (expressionKey(a) < expressionKey(b) ? -1 : 1) : m - n;
}

/** Returns `a..b` for consecutive numbers, if the spec has that operator; otherwise null. */
export function interval(program: Program, values: readonly Value[]): Expr | null {
  const [first] = values;
  if (typeof first !== "number" || values.some((v, i) => v !== first + i) || !hasOperators(program, "..")) return null;
  return call("..", literal(first), literal(first + values.length - 1));
}

/** Returns the names for the printer. If the minus sign is overridden, a negative number is written as a difference. */
export function printedNames({ program, names }: Vocabulary): Names {
  if (program.namespace.library.has("-.")) return names;
  return (v) => ((typeof v === "number" || typeof v === "bigint") && v < 0 ? `(0 - ${-v})` : names(v));
}

/** Prints an expression that was built with this vocabulary, on one line. */
export function lineOf(e: Expr, words: Vocabulary): string {
  const printed = printExpression(words.program, e, { width: Infinity, nameOf: printedNames(words) });
  invariant(printed.kind === "printed", "a vocabulary gives printable expressions");
  return printed.text;
}
