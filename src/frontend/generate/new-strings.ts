// Apalache's `Gen` can make any string, but we choose from a finite set: the strings of the spec, plus a few new ones
// named "s1", "s2" and so on. Apalache writes a value of an uninterpreted type NODE as a string "s1_OF_NODE".
import type { Argument } from "../../core/ir/ir.ts";
import { modelType } from "../../core/value/construct.ts";
import { makeSet, type SetValue, type Value } from "../../core/value/index.ts";
import { isBoolean, type StateType } from "../types/state-type.ts";

const minNewStrings = 2;
const maxNewStrings = 6;

/** Returns how many strings `Gen(size)` may use besides those of the spec: enough to fill a small collection. */
export function countNewStrings(size: Argument): number {
  const wanted = size.kind === "literal" && typeof size.value === "number" ? size.value : 0;
  return Math.min(Math.max(wanted, minNewStrings), maxNewStrings);
}

/** The only value of the type UNIT. */
export const unit = "U_OF_UNIT";

/** Returns the suffix that names the uninterpreted type of a string, "_OF_NODE" for "s1_OF_NODE"; "" for other
 *  values. */
const suffixOf = (value: Value): string =>
  typeof value === "string" ? (/_OF_[A-Z_][A-Z0-9_]*$/.exec(value)?.[0] ?? "") : "";

/** Whether a set with this value can take no new strings: UNIT has one value, and a typed model value cannot be
 *  compared with a string. */
const excludesOthers = (value: Value): boolean =>
  value === unit || (typeof value === "object" && value.kind === "model" && modelType(value) !== null);

/** Adds `count` new strings to a set, with the type suffix of its elements, and the strings in `more` that have it. */
export function withNewStrings(set: SetValue, count: number, more: readonly Value[]): SetValue {
  const { elements } = set;
  if (elements.some(excludesOthers)) return set;
  const suffix = elements.map(suffixOf).find((text) => text !== "") ?? "";
  const names = Array.from({ length: elements.length + count }, (_, i) => `s${i + 1}${suffix}`);
  return makeSet([
    ...elements,
    ...names.filter((name) => !elements.includes(name)).slice(0, count),
    ...more.filter((value) => typeof value === "string" && suffixOf(value) === suffix),
  ]);
}

/**
 * Whether Apalache's `Gen` could make values outside this inferred type. That is so for strings and function keys, of
 * which the type lists only some, and for records, of which it knows only the fields that the spec shows.
 */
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
        return true;
      default:
        return !isBoolean(variant.keys) || omitsValues(variant.range);
    }
  });
}
