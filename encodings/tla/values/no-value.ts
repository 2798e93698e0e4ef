import { ModelNode } from "../../../src/core/value/nodes.ts";
import type { Value } from "../../../src/core/value/value.ts";

/** NOTE(no value): the result of an evaluation that fails, or that no behaviour reaches. Any value is correct there, but
 *  one of a definite kind would make the values around it look incomparable. So it is an untyped model value, which no
 *  spec can name, and merges and sets drop it. */
export const noValue: Value = new ModelNode("no value");

/** Whether `noValue` occurs in a value. */
export function hasNoValue(v: Value): boolean {
  if (typeof v !== "object" || v.kind === "model") return v === noValue;
  if (v.kind === "set" || v.kind === "tuple") return v.elements.some(hasNoValue);
  return v.values.some(hasNoValue) || (v.kind === "function" && v.keys.some(hasNoValue));
}
