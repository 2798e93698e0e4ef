import type { Json } from "./json.ts";

/** A value that a program reports: JSON, in which a `Map`, `Set` or `bigint` may occur. */
export type Observed =
  | Json
  | bigint
  | readonly Observed[]
  | ReadonlySet<Observed>
  | ReadonlyMap<Observed, Observed>
  | { readonly [key: string]: Observed };

class NotJson extends Error {}

/**
 * Converts JavaScript data to a value of a log. A `Map`, `Set` or `bigint` gets its form in the Informal Trace Format.
 * Anything else that is not JSON gives a `problem`, such as "has undefined at stock.nut": taken as an object without
 * fields, it would match every value. Only the `optional` fields of `data` itself may be undefined.
 */
export function fromJavaScript(
  data: unknown,
  optional: readonly string[] = [],
): { readonly json: Json } | { readonly problem: string } {
  try {
    return { json: convert(data, "", [], optional) };
  } catch (error) {
    if (error instanceof NotJson) return { problem: error.message };
    throw error;
  }
}

function convert(data: unknown, path: string, outer: readonly unknown[], optional: readonly string[] = []): Json {
  const refuse = (what: string): never => {
    throw new NotJson(
      `${path === "" ? `is ${what}` : `has ${what} at ${path}`}, which is not JSON, a Map, a Set or a bigint`,
    );
  };
  if (data === null || typeof data === "boolean" || typeof data === "string") return data;
  if (typeof data === "number") return Number.isFinite(data) ? data : refuse(String(data));
  if (typeof data === "bigint") return Number.isSafeInteger(Number(data)) ? Number(data) : { "#bigint": String(data) };
  if (typeof data !== "object") return refuse(data === undefined ? "undefined" : `a ${typeof data}`);
  if (outer.includes(data)) return refuse("a circular reference");
  const part = (value: unknown, selector: string): Json => convert(value, path + selector, [...outer, data]);
  const items = (all: Iterable<unknown>): readonly Json[] => Array.from(all, (item, i) => part(item, `[${i}]`));
  if (Array.isArray(data)) return items(data);
  // Test runners such as Jest have their own Map, Set and Object, so `instanceof` would not do.
  if (isBuiltIn(data, "Set")) return { "#set": items(data) };
  if (isBuiltIn(data, "Map")) return { "#map": items(data) };
  const prototype: unknown = Object.getPrototypeOf(data);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    return refuse(`an instance of ${data.constructor.name || "a class"}`);
  const fields = Object.entries(data).filter(([key, value]) => value !== undefined || !optional.includes(key));
  return Object.fromEntries(fields.map(([key, value]) => [key, part(value, path === "" ? key : `.${key}`)]));
}

const isBuiltIn = (data: object, name: "Set" | "Map"): data is Iterable<unknown> =>
  Object.prototype.toString.call(data) === `[object ${name}]`;
