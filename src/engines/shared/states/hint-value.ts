import type { HintValue } from "../../../core/trace/hint-path.ts";
import { domainList, rangeList } from "../../../core/value/apply.ts";
import { makeFunction, makeInteger, makeSet, makeTuple, modelValue } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";

/** A value with deeper nesting is cut off, so that no reader runs out of stack. */
export const maxNesting = 64;

/** Returns the stored form of a value. */
export function toHintValue(value: Value, nesting = 0): HintValue {
  if (nesting === maxNesting) return false;
  if (typeof value === "bigint") return ["integer", String(value)];
  if (typeof value !== "object") return value;
  if (value.kind === "model") return ["model", value.name];
  const convert = (parts: readonly Value[]): HintValue[] => {
    spend((1 + parts.length) * ticks.element);
    return parts.map((part) => toHintValue(part, nesting + 1));
  };
  if (value.kind === "set" || value.kind === "tuple") return [value.kind, convert(value.elements)];
  return ["function", convert(domainList(value)), convert(rangeList(value))];
}

/** Returns the value of a stored form. A name that is not among `modelValues` becomes a string, since a new model value
 *  could change the order of the others. */
export function fromHintValue(value: HintValue, modelValues: readonly string[]): Value {
  if (typeof value !== "object") return typeof value === "number" ? makeInteger(value) : value;
  spend(ticks.element);
  const convert = (part: HintValue): Value => fromHintValue(part, modelValues);
  switch (value[0]) {
    case "integer":
      return makeInteger(BigInt(value[1]));
    case "model":
      return modelValues.includes(value[1]) ? modelValue(value[1]) : value[1];
    case "set":
      return makeSet(value[1].map(convert));
    case "tuple":
      return makeTuple(value[1].map(convert));
    case "function":
      return makeFunction(value[1].map((key, i) => [convert(key), convert(value[2][i])]));
  }
}
