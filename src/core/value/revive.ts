import { makeFunction, makeRecord, makeSet, makeTuple, modelValue } from "./construct.ts";
import type { Value } from "./value.ts";

/**
 * Rebuilds a value from a structured clone that another thread has sent. A clone has the fields of a value, but has
 * lost its class and the identity of its model values. The cost is its size, plus sorting whatever this thread orders
 * differently.
 */
export function revive(copy: Value): Value {
  if (typeof copy !== "object") return copy;
  switch (copy.kind) {
    case "model":
      return modelValue(copy.name);
    case "set":
      return makeSet(copy.elements.map(revive));
    case "tuple":
      return makeTuple(copy.elements.map(revive));
    case "record":
      return makeRecord(copy.fields.map((field, i) => [field, revive(copy.values[i])]));
    case "function":
      return makeFunction(copy.keys.map((key, i) => [revive(key), revive(copy.values[i])]));
  }
}
