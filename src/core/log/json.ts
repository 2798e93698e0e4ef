// JSON values in logs: exact parsing, and conversion from TLA+ values.
import { parseJson } from "../outside/parse-json.ts";
import { printValue, type Value } from "../value/index.ts";

/** A JSON value. Objects with a key that begins with `#` are values of the Informal Trace Format. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

export function isObject(json: Json | undefined): json is { readonly [key: string]: Json } {
  return typeof json === "object" && json !== null && !isList(json);
}

export function isList(json: Json | undefined): json is readonly Json[] {
  return Array.isArray(json);
}

/** Whether the JSON is a list or an object, other than a number in one. */
export const isComposite = (json: Json): boolean =>
  typeof json === "object" && json !== null && numberText(json) === null;

/** Returns the pairs in the content of a `#map`, with null for a missing part. */
export function mapEntries(content: Json): readonly (readonly [key: Json, value: Json])[] {
  const pairs = isList(content) ? content.map((pair: Json) => (isList(pair) ? pair : [])) : [];
  return pairs.map(([key = null, value = null]) => [key, value]);
}

/** Reads a variant as the Informal Trace Format writes it, though its `value` may be left out; null for other JSON. */
export function variantOf(json: Json): { readonly tag: string; readonly value: Json } | null {
  if (!isObject(json)) return null;
  const { tag, value = null, ...others } = json;
  return typeof tag === "string" && Object.keys(others).length === 0 ? { tag, value } : null;
}

/**
 * Converts a TLA+ value to its form in a log: a set becomes `#set`, a function an object keyed by `keyText`, and a
 * model value its name.
 */
export function jsonOf(value: Value): Json {
  if (typeof value === "bigint") return { "#bigint": value.toString() };
  if (typeof value !== "object") return value;
  switch (value.kind) {
    case "model":
      return value.name === nullName ? null : value.name;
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

/** Returns a function key as a log writes it: `s1` for both the string and the model value, otherwise TLA+ syntax. */
export function keyText(key: Value): string {
  if (typeof key === "string") return key;
  return typeof key === "object" && key.kind === "model" ? key.name : printValue(key);
}

/** The name of the model value that stands for null in `FromLog`. No configuration can declare it. */
export const nullName = "<null>";

/** Parses JSON; returns null if it is invalid. Numbers that a double might round become `#bigint` or `#decimal`. */
export function readJson(text: string): { readonly json: Json } | null {
  try {
    return { json: parseJson(text, wrapLongNumber, wrapLongNumber) as Json }; // the wrapped numbers are JSON too
  } catch {
    return null;
  }
}

function wrapLongNumber(source: string): Json {
  const [, integer] = /^(-?\d+)(?:\.0+)?$/.exec(source) ?? [];
  return integer === undefined ? { "#decimal": source } : { "#bigint": integer };
}

/** Returns the digits of a JSON number, a `#bigint` or a `#decimal`; null for any other value. */
export function numberText(json: Json): string | null {
  if (typeof json === "number") return String(json);
  const text = isObject(json) ? (json["#bigint"] ?? json["#decimal"]) : null;
  return typeof text === "string" && !Number.isNaN(Number(text)) ? text : null;
}

/** Formats a logged value for messages: strings and numbers without quotes, anything else as JSON. */
export function textOf(logged: Json): string {
  if (typeof logged === "string") return logged;
  return numberText(logged) ?? JSON.stringify(logged);
}
