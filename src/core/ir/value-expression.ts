import { noSpan as span } from "../../base/span.ts";
import { call, literal } from "./build.ts";
import type { Expr } from "./ir.ts";
import { isIdentifier } from "../trace/identifier.ts";
import type { Value } from "../value/value.ts";

/** Whether a key can be written as `r.key` and `[key |-> e]`. */
export const isField = (key: Value): key is string => typeof key === "string" && isIdentifier(key) && !/^\d/.test(key);

/**
 * Expands the outermost level of a value into the expression that constructs it from literals: `{a, b}`, `<<a, b>>`,
 * `[f |-> a]`, `k1 :> a @@ k2 :> b`, or `-n` for a negative number. Returns null for any other scalar.
 */
export function valueExpression(value: Value): Expr | null {
  if ((typeof value === "number" || typeof value === "bigint") && value < 0) return call("-.", literal(-value));
  if (typeof value !== "object" || value.kind === "model") return null;
  if (value.kind === "set" || value.kind === "tuple")
    return { kind: value.kind, elements: value.elements.map(literal), span };
  const values = value.values.map(literal);
  if (value.kind === "record" && value.fields.every(isField))
    return { kind: "record", fields: value.fields.map((name, i) => ({ name, value: values[i] })), span };
  const keys = value.kind === "record" ? value.fields : value.keys;
  const entries = keys.map((key, i) => call(":>", literal(key), values[i]));
  return entries.reduce((left, right) => call("@@", left, right));
}
