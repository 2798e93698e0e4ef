import type { Argument } from "../../core/ir/ir.ts";
import { makeSet, type SetValue } from "../../core/value/index.ts";
import { isBoolean, type StateType } from "../types/state-type.ts";

const [minNewStrings, maxNewStrings] = [2, 6];

/** Returns how many strings `Gen(size)` may use besides those of the spec: enough to fill a small collection. */
export function countNewStrings(size: Argument): number {
  const wanted = size.kind === "literal" && typeof size.value === "number" ? size.value : 0;
  return Math.min(Math.max(wanted, minNewStrings), maxNewStrings);
}

/** Adds `count` new strings to a set. They belong to the same uninterpreted type as its elements, as in "s1_OF_NODE". */
export function withNewStrings({ elements }: SetValue, count: number): SetValue {
  const [suffix = ""] = elements.flatMap((e) => (typeof e === "string" ? (/_OF_[A-Z_][A-Z0-9_]*$/.exec(e) ?? []) : []));
  const names = Array.from({ length: elements.length + count }, (_, i) => `s${i + 1}${suffix}`);
  return makeSet([...elements, ...names.filter((name) => !elements.includes(name)).slice(0, count)]);
}

/** Whether a type has strings or function keys, of which it lists only some. */
export function omitsValues(type: StateType): boolean {
  return type.some((variant) => {
    switch (variant.kind) {
      case "integers":
        return false;
      case "finite":
        return !isBoolean(variant.values);
      case "set":
      case "sequence":
        return omitsValues(variant.element);
      case "record":
        return variant.fields.some(omitsValues);
      default:
        return !isBoolean(variant.keys) || omitsValues(variant.range);
    }
  });
}
