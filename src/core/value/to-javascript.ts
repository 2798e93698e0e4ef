import type { Value } from "./value.ts";

/** A TLA+ value as plain JavaScript; see `toJavaScript`. */
export type PlainValue =
  | boolean
  | number
  | bigint
  | string
  | PlainValue[]
  | Set<PlainValue>
  | Map<PlainValue, PlainValue>
  | { [field: string]: PlainValue };

/**
 * Converts a TLA+ value to new JavaScript data. A set becomes a `Set`, a sequence or tuple an array, a record an object,
 * any other function a `Map`, and a model value its name. An integer is a `bigint` only beyond 2^53 - 1.
 *
 * TLA+ does not tell a function on 1..n from a sequence, nor one on strings from a record, so these are arrays and
 * objects too, and every empty function is `[]`. Throws `RangeError` if a string and a model value of the same name
 * would become one element or key.
 */
export function toJavaScript(value: Value): PlainValue {
  if (typeof value !== "object") return value;
  switch (value.kind) {
    case "model":
      return value.name;
    case "tuple":
      return value.elements.map(toJavaScript);
    case "record":
      return Object.fromEntries(value.fields.map((field, i) => [field, toJavaScript(value.values[i])]));
    case "set":
      return withSize(new Set(value.elements.map(toJavaScript)), value.elements.length);
    case "function": {
      const entries = value.keys.map((key, i) => [toJavaScript(key), toJavaScript(value.values[i])] as const);
      return withSize(new Map(entries), entries.length);
    }
  }
}

function withSize<Collection extends { readonly size: number }>(collection: Collection, size: number): Collection {
  if (collection.size < size)
    throw new RangeError("a string and a model value have the same name in one set or domain");
  return collection;
}
