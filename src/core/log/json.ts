import { printValue, type Value } from "../value/index.ts";

/** What JSON can hold. Objects with a key that begins with `#` are values of the Informal Trace Format. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

export function isObject(json: Json | undefined): json is { readonly [key: string]: Json } {
  return typeof json === "object" && json !== null && !isList(json);
}

export function isList(json: Json | undefined): json is readonly Json[] {
  return Array.isArray(json);
}

/** A TLA+ value as a log would write it: sets as `#set`, functions by the texts of their keys, model values by their
 *  names. */
export function jsonOf(value: Value): Json {
  if (typeof value === "bigint") return { "#bigint": value.toString() };
  if (typeof value !== "object") return value;
  switch (value.kind) {
    case "model":
      return value.name;
    case "set":
      return { "#set": value.elements.map(jsonOf) };
    case "tuple":
      return value.elements.map(jsonOf);
    case "record":
      return Object.fromEntries(value.fields.map((field, i) => [field, jsonOf(value.values[i])]));
    case "function":
      return Object.fromEntries(value.keys.map((key, i) => [keyText(key), jsonOf(value.values[i])]));
  }
}

/** How a log names a key of a function: `s1` for the string and for the model value, `3`, else as TLA+. */
export function keyText(key: Value): string {
  if (typeof key === "string") return key;
  return typeof key === "object" && key.kind === "model" ? key.name : printValue(key);
}
