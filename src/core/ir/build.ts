// Constructors for generated expressions, which have no source text.
import { noSpan as span } from "../../base/span.ts";
import type { Value } from "../value/value.ts";
import type { BuiltinName } from "./builtins.ts";
import type { Binding, BoundVariable, Definition, Expr, Variable } from "./ir.ts";

export const literal = (value: Value): Expr => ({ kind: "literal", value, span });

export const call = (operator: BuiltinName, ...args: readonly Expr[]): Expr => ({
  kind: "builtin",
  operator,
  arguments: args,
  span,
});

/** Returns a use of a definition without parameters. */
export const reference = ({ id, span }: Pick<Definition, "id" | "span">): Expr => ({
  kind: "apply",
  definition: id,
  arguments: [],
  span,
});

export const local = ({ id, name }: Pick<BoundVariable, "id" | "name">): Expr => ({ kind: "local", id, name, span });

export type VariableUse = Extract<Expr, { kind: "variable" }>;

export const variable = ({ id }: Pick<Variable, "id">): VariableUse => ({ kind: "variable", variable: id, span });

export const prime = (body: Expr): Expr => ({ kind: "prime", body, span });

/** Returns `<<a, b>>`; a single element stands for itself, as in `f[a]`. */
export const tupled = (elements: readonly Expr[]): Expr =>
  elements.length === 1 ? elements[0] : { kind: "tuple", elements, span };

/** Returns `f[argument]`. */
export const select = (f: Expr, argument: Expr): Expr => ({ kind: "select", function: f, argument, span });

/** Returns `f.key` for a string, and `f[key]` for any other value. */
export const field = (f: Expr, key: Value): Expr =>
  typeof key === "string"
    ? { kind: "select", function: f, argument: literal(key), isField: true, span }
    : select(f, literal(key));

/** Joins one or more operands by an associative operator. `a` and `b + c` give `(a + b) + c`. */
export function chain(operator: "+" | "*" | "\\union", operands: readonly Expr[]): Expr {
  const flat = (e: Expr): readonly Expr[] =>
    e.kind === "builtin" && e.operator === operator
      ? e.arguments.flatMap((x) => (x.kind === "lambda" ? [] : flat(x)))
      : [e];
  return operands.flatMap(flat).reduce((left, right) => call(operator, left, right));
}

export const conditional = (condition: Expr, then: Expr, otherwise: Expr): Expr => ({
  kind: "if",
  condition,
  then,
  else: otherwise,
  span,
});

/**
 * Returns the flattened conjunction or disjunction. A single part is returned as it is; no parts give TRUE or FALSE.
 */
export function junction(kind: "and" | "or", parts: readonly Expr[]): Expr {
  const items = parts.flatMap((part) => (part.kind === kind ? part.items : [part]));
  return items.length > 1 ? { kind, items, span } : (items[0] ?? literal(kind === "and"));
}

/** Returns `premises => conclusion`, or the conclusion alone if there is no premise. */
export const implication = (premises: readonly Expr[], conclusion: Expr): Expr =>
  premises.length === 0 ? conclusion : call("=>", junction("and", premises), conclusion);

/** Returns the body under the bindings, if there are any. No set may mention a variable of the same list. */
export function bind(kind: "forall" | "exists" | "function" | "map", bindings: readonly Binding[], body: Expr): Expr {
  if (bindings.length === 0) return body;
  return kind === "function" ? { kind, bindings, body, self: null, span } : { kind, bindings, body, span };
}
