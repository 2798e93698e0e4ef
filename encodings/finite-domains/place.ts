import { call, field, select, variable } from "../../src/core/ir/build.ts";
import { expressionKey } from "../../src/core/ir/expression-key.ts";
import type { Argument, Expr, VariableId } from "../../src/core/ir/ir.ts";
import { exactText } from "../../src/core/value/print.ts";
import type { Shape } from "./shape.ts";
import type { StateBit, TransitionSystem } from "./transition-system.ts";
import type { Ground } from "../tla/values/sym.ts";
import { enumeration, valueExpr, type Vocabulary } from "../../src/frontend/print/vocabulary.ts";

/** A part of the state: a variable, or a value of the functions in it. */
export interface Place {
  /** A TLA+ expression for it, to be read where the guards hold. */
  readonly expr: Expr;
  /** That the part is there: arguments are in the domains of functions, and what is applied is a function. */
  readonly guards: readonly Guard[];
  readonly shape: Shape;
}

/** A predicate; `length`: that it says how long a sequence is at least. */
export interface Guard {
  readonly expr: Expr;
  /** See `keyOf`. */
  readonly key: string;
  readonly length: Length | null;
}

export const guard = (expr: Expr, length: Length | null = null): Guard => ({ expr, key: keyOf(expr), length });

/** Identifies an expression about a place. Folding builds many and compares each once, so the common nodes bypass the
 *  cache of `expressionKey`, which would cost more than building them. */
export function keyOf(e: Argument): string {
  if (e.kind === "select") return `${keyOf(e.function)}[${keyOf(e.argument)}]`;
  if (e.kind === "builtin") return `${e.operator}(${e.arguments.map(keyOf).join()})`;
  if (e.kind === "set" || e.kind === "tuple") return `${e.kind}(${e.elements.map(keyOf).join()})`;
  if (e.kind === "record") return `[${e.fields.map(({ name, value }) => `${name}:${keyOf(value)}`).join()}]`;
  if (e.kind === "variable") return `$${e.variable}`;
  return e.kind === "literal" ? exactText(e.value) : expressionKey(e);
}

/** The sequence that `of` denotes has at least so many elements: what it says of a key is the same as for the keys
 *  before it together. */
export interface Length {
  readonly of: Expr;
  readonly least: number;
}

/** The part of the state that a bit is about. */
export function placeOf(system: TransitionSystem, bit: Pick<StateBit, "variable" | "path">, words: Vocabulary): Place {
  let place: Place = { expr: variable({ id: bit.variable }), guards: [], shape: system.shapes[bit.variable] };
  for (const key of bit.path) {
    const cell = place.shape.function?.cells.find((c) => c.key === key);
    if (cell === undefined) throw new RangeError("the path of a bit follows the shape of its variable");
    const guards = compositeGuards(place, words);
    const argument = valueExpr(key.value, words, "key");
    const isPlain = argument.kind === "literal" && words.names(argument.value) === null;
    place = {
      expr: isPlain ? field(place.expr, argument.value) : select(place.expr, argument),
      guards: cell.sure ? guards : [...guards, hasKey(place, key, words)],
      shape: cell.value,
    };
  }
  return place;
}

/** Guards under which the part can be taken for a set or a function. */
export function compositeGuards(place: Place, words: Vocabulary): readonly Guard[] {
  const { guards, shape } = place;
  return shape.scalars.length === 0 ? guards : [...guards, guard(noneOf(place, shape.scalars, words))];
}

/** Returns `key \in DOMAIN place`. It bounds the length of a sequence, unless a variable replaces the key. */
export function hasKey({ expr, shape }: Place, { value }: Ground, words: Vocabulary): Guard {
  const key = valueExpr(value, words, "key");
  const isIndex = shape.function?.sequence === true && key.kind === "literal" && typeof key.value === "number";
  return guard(call("\\in", key, call("DOMAIN", expr)), isIndex ? { of: expr, least: key.value } : null);
}

/** Returns `place = value`; `place` or `~place` if it is always a Boolean. One that starts as `defaultInitValue` is not. */
export function hasValue({ expr, shape }: Place, { value }: Ground, words: Vocabulary): Expr {
  const isBoolean =
    shape.set === null && shape.function === null && shape.scalars.every((s) => typeof s.value === "boolean");
  if (isBoolean && typeof value === "boolean") return value ? expr : call("~", expr);
  return call("=", expr, valueExpr(value, words));
}

/** Returns `place # a` or `place \notin {a, b}`. */
export function noneOf({ expr }: Place, scalars: readonly Ground[], words: Vocabulary): Expr {
  const values = scalars.map((s) => valueExpr(s.value, words));
  return values.length === 1 ? call("#", expr, values[0]) : call("\\notin", expr, enumeration(values));
}

/** A name for the place of a bit that is the same for all bits about it. */
export function placeKey(bit: { readonly variable: VariableId; readonly path: readonly Ground[] }): string {
  return `${bit.variable} ${bit.path.map((g) => g.id).join(" ")}`;
}
