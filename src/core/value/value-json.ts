// Serializes plain data that contains TLA+ values. The first line of the text is a table with one row for each distinct
// composite value or big integer. The second line is the data, with `{"$": row}` in place of each such value.
import { remember } from "../../base/remember.ts";
import { makeFunction, makeRecord, makeSet, makeTuple, modelValue } from "./construct.ts";
import { Hashed } from "./nodes.ts";
import type { Value } from "./value.ts";

/** A scalar, or the index of a row in the table of values. */
type Reference = boolean | number | string | { readonly $: number };

/** A value whose parts are in earlier rows. */
type Row =
  | readonly ["integer" | "model", string]
  | readonly ["set" | "tuple", readonly Reference[]]
  | readonly ["record", readonly string[], readonly Reference[]]
  | readonly ["function", readonly Reference[], readonly Reference[]];

/** Returns two lines of JSON for plain data that contains values; equal values are written once. Null if a model value
 *  is not among `modelValues`, since reading it would create it, and so change the order of the model values. */
export function toValueJson(data: unknown, modelValues: readonly string[]): string | null {
  const rows = new Map<string, Reference>(); // by the JSON text of the row
  let hasOnlyKnownModelValues = true;
  const rowOf = (value: Exclude<Value, boolean | number | string>): Row => {
    if (typeof value === "bigint") return ["integer", String(value)];
    if (value.kind === "record") return ["record", value.fields, value.values.map(referenceOf)];
    if (value.kind === "function") return ["function", value.keys.map(referenceOf), value.values.map(referenceOf)];
    if (value.kind !== "model") return [value.kind, value.elements.map(referenceOf)];
    hasOnlyKnownModelValues &&= modelValues.includes(value.name);
    return ["model", value.name];
  };
  const internRow = remember(() => ({ $: rows.size }), rows);
  const referenceOf: (value: Value) => Reference = remember((value: Value) =>
    typeof value === "object" || typeof value === "bigint" ? internRow(JSON.stringify(rowOf(value))) : value,
  );
  const text = JSON.stringify(data, (_, part) => (needsRow(part) ? referenceOf(part) : part));
  return hasOnlyKnownModelValues ? `[${[...rows.keys()]}]\n${text}` : null;
}

const needsRow = (part: unknown): part is Value => typeof part === "bigint" || part instanceof Hashed;

/** Reads the result of `toValueJson`, with the model values of the current table. */
export function fromValueJson<T>(text: string): T {
  const [table, data] = text.split("\n");
  const values: Value[] = [];
  const at = (part: Reference): Value => (typeof part === "object" ? values[part.$] : part);
  const build = (row: Row): Value => {
    switch (row[0]) {
      case "integer":
        return BigInt(row[1]);
      case "model":
        return modelValue(row[1]);
      case "set":
        return makeSet(row[1].map(at));
      case "tuple":
        return makeTuple(row[1].map(at));
      case "record":
        return makeRecord(row[1].map((field, i) => [field, at(row[2][i])]));
      case "function":
        return makeFunction(row[1].map((key, i) => [at(key), at(row[2][i])]));
    }
  };
  const rows: readonly Row[] = JSON.parse(table);
  for (const row of rows) values.push(build(row));
  return values.length === 0
    ? JSON.parse(data)
    : JSON.parse(data, (_, part) => (part?.$ === undefined ? part : at(part)));
}
