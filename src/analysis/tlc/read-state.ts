// Reads the states that TLC prints in traces and dumps. They are TLA+ expressions, so the ordinary parser reads them.
import type { ExprNode } from "../../frontend/syntax/index.ts";
import { parseExpression } from "../../frontend/syntax/index.ts";
import {
  makeFunction,
  makeInteger,
  makeRecord,
  makeSet,
  makeTuple,
  modelValue,
  type Value,
} from "../../core/value/index.ts";
import { calledName } from "../../frontend/module/compare-definitions.ts";

/** Parses a state as TLC prints it, with a conjunct `x = 1` for each variable, and returns the values of `variables`.
 *  Null if one is missing or is not a finite literal. */
export function readState(text: string, variables: readonly string[]): readonly Value[] | null {
  const { expression } = parseExpression(text, "<TLC>");
  let conjuncts: readonly ExprNode[] = [];
  if (expression !== null) conjuncts = expression.kind === "junction" ? expression.items : [expression];
  const values = new Map<string, Value>();
  for (const conjunct of conjuncts) {
    if (conjunct.kind !== "operator-application" || conjunct.operator.text !== "=") return null;
    const [left, right] = conjunct.arguments;
    const name = calledName(left);
    const value = valueOf(right);
    if (name === null || value === null) return null;
    values.set(name, value);
  }
  return allOrNull(variables.map((name) => values.get(name) ?? null));
}

/** Parses the states in a file of TLC's `-dump`; null if one cannot be read. */
export function readDump(text: string, variables: readonly string[]): readonly (readonly Value[])[] | null {
  const states = text.split(/^State \d+:\n/m).slice(1);
  return allOrNull(states.map((state) => readState(state, variables)));
}

/** Returns the items if none of them is null, and otherwise null. */
function allOrNull<T>(items: readonly (T | null)[]): readonly T[] | null {
  const present = items.filter((item) => item !== null);
  return present.length === items.length ? present : null;
}

/** Converts a literal expression to its value. A name is a model value. */
function valueOf(e: ExprNode): Value | null {
  switch (e.kind) {
    case "number":
      return makeInteger(BigInt(e.text));
    case "string":
    case "boolean":
      return e.value;
    case "name": {
      const name = calledName(e);
      return name === null ? null : modelValue(name);
    }
    case "set": {
      const elements = allOrNull(e.elements.map(valueOf));
      return elements === null ? null : makeSet(elements);
    }
    case "tuple": {
      const elements = allOrNull(e.elements.map(valueOf));
      return elements === null ? null : makeTuple(elements);
    }
    case "record": {
      const values = allOrNull(e.fields.map((field) => valueOf(field.value)));
      return values === null ? null : makeRecord(e.fields.map(({ name }, i) => [name.text, values[i]]));
    }
    case "operator-application":
      return valueOfApplication(e);
    default:
      return null;
  }
}

/** Converts `-3`, `1..3`, and functions such as `(a :> 1 @@ b :> 2)`. */
function valueOfApplication(e: Extract<ExprNode, { kind: "operator-application" }>): Value | null {
  const { operator, arguments: operands } = e;
  if (operator.text === "@@" || operator.text === ":>") {
    const pairs = pairsOf(e);
    return pairs === null ? null : makeFunction(pairs);
  }
  const numbers = allOrNull(operands.map(valueOf)) ?? [];
  const [first, last] = numbers;
  if (operator.text === "-." && typeof first === "number") return makeInteger(-first);
  if (operator.text !== ".." || typeof first !== "number" || typeof last !== "number") return null;
  return makeSet(Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i));
}

/** Returns the keys and values of `a :> 1 @@ b :> 2`. */
function pairsOf(e: ExprNode): readonly (readonly [Value, Value])[] | null {
  if (e.kind !== "operator-application") return null;
  const [left, right] = e.arguments;
  if (e.operator.text === "@@") {
    const pairs = [pairsOf(left), pairsOf(right)];
    return allOrNull(pairs)?.flat() ?? null;
  }
  if (e.operator.text !== ":>") return null;
  const pair = allOrNull([valueOf(left), valueOf(right)]);
  return pair === null ? null : [[pair[0], pair[1]]];
}
