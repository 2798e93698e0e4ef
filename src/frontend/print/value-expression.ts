import { noSpan as span } from "../../base/span.ts";
import { call, literal } from "../../core/ir/build.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { isIdentifier } from "../../core/trace/identifier.ts";
import type { ModelValue, Value } from "../../core/value/value.ts";

/** Whether a key can be written as `r.key` and `[key |-> e]`. */
export const isField = (key: Value): key is string => typeof key === "string" && isIdentifier(key) && !/^\d/.test(key);

/** Returns the constructor of a composite value, applied to literals. */
export function valueExpression(value: Exclude<Extract<Value, object>, ModelValue>): Expr {
  if (value.kind === "set" || value.kind === "tuple")
    return { kind: value.kind, elements: value.elements.map(literal), span };
  const values = value.values.map(literal);
  if (value.kind === "record" && value.fields.every(isField))
    return { kind: "record", fields: value.fields.map((name, i) => ({ name, value: values[i] })), span };
  return (value.kind === "record" ? value.fields : value.keys)
    .map((key, i) => call(":>", literal(key), values[i]))
    .reduce((left, right) => call("@@", left, right));
}
