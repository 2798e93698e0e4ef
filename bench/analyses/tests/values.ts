// Quint's values, for the scorer. They share no code with Talus's, so that the scorer also validates its traces.
import { remember } from "../../../src/base/remember.ts";

export type Operator = (...args: Value[]) => Value;
export type Fields = Readonly<Record<string, Value>>;
type Pair = readonly [Value, Value];

/** A tuple is a list, and a variant is a record. Sets and maps are indexed by `keyOf`. */
type Collection =
  | { readonly kind: "list"; readonly items: readonly Value[] }
  | { readonly kind: "set"; readonly members: ReadonlyMap<string, Value> }
  | { readonly kind: "map"; readonly pairs: ReadonlyMap<string, Pair> }
  | { readonly kind: "record"; readonly fields: Fields };

export type Value = boolean | number | string | Collection | Operator;

/** The one error of the interpreted spec. It is shared, since mutants fail often and stack traces are costly. */
export const undefinedValue = new Error("an expression has no value");

export function fail(): never {
  throw undefinedValue;
}

export const list = (items: readonly Value[]): Value => ({ kind: "list", items });
export const record = (fields: Fields): Value => ({ kind: "record", fields });
export const set = (items: readonly Value[]): Value => ({
  kind: "set",
  members: new Map(items.map((item) => [keyOf(item), item])),
});
export const map = (pairs: readonly Pair[]): Value => ({
  kind: "map",
  pairs: new Map(pairs.map((pair) => [keyOf(pair[0]), pair])),
});

export const itemsOf = (x: Value): readonly Value[] => (typeof x === "object" && x.kind === "list" ? x.items : fail());
export const fieldsOf = (x: Value): Fields => (typeof x === "object" && x.kind === "record" ? x.fields : fail());
export const pairsOf = (x: Value): ReadonlyMap<string, Pair> =>
  typeof x === "object" && x.kind === "map" ? x.pairs : fail();
const membersOf = (x: Value): ReadonlyMap<string, Value> =>
  typeof x === "object" && x.kind === "set" ? x.members : fail();
export const elementsOf = (x: Value): readonly Value[] => [...membersOf(x).values()];
export const pairOf = (x: Value): Pair => [itemsOf(x)[0], itemsOf(x)[1]];
export const kindOf = (x: Value): string => (typeof x === "object" ? x.kind : typeof x);

export const apply = (f: Value, ...args: Value[]): Value => (typeof f === "function" ? f(...args) : fail());
export const has = (s: Value, x: Value): boolean => membersOf(s).has(keyOf(x));
export const equal = (a: Value, b: Value): boolean => a === b || (typeof a === "object" && keyOf(a) === keyOf(b));

/** Returns a text that is equal for equal values. */
export function keyOf(x: Value): string {
  if (typeof x === "object") return keyOfCollection(x);
  return typeof x === "string" ? `"${x}"` : String(x);
}

const keyOfCollection = remember((x: Collection): string => {
  switch (x.kind) {
    case "list":
      return `[${x.items.map(keyOf)}]`;
    case "set":
      return `{${[...x.members.keys()].sort()}}`;
    case "map":
      return `(${[...x.pairs].map(([key, [, value]]) => `${key}:${keyOf(value)}`).sort()})`;
    case "record": {
      const fields = Object.entries(x.fields).map(([name, value]) => `${name}:${keyOf(value)}`);
      return `<${fields.sort()}>`;
    }
  }
}, new WeakMap<Collection, string>());

/** Decodes a value or a state of an ITF trace. */
export function fromItf(json: unknown): Value {
  if (typeof json === "boolean" || typeof json === "number" || typeof json === "string") return json;
  if (Array.isArray(json)) return list(json.map(fromItf));
  const fields = Object.fromEntries(Object.entries(json ?? {}).map(([name, value]) => [name, fromItf(value)]));
  if ("#bigint" in fields) return Number(fields["#bigint"]);
  if ("#set" in fields) return set(itemsOf(fields["#set"]));
  if ("#map" in fields) return map(itemsOf(fields["#map"]).map(pairOf));
  return fields["#tup"] ?? record(fields);
}
