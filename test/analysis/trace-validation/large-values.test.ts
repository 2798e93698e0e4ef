// A large value is matched through an index. It loses no match, and spares the comparison of every pair.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { indexKeys, indexValues, type Json, jsonOf, keyText, misfitsOf } from "../../../src/core/log/index.ts";
import { hasPerfectMatching } from "../../../src/core/log/perfect-matching.ts";
import {
  domainList,
  makeFunction,
  makeRecord,
  makeSet,
  makeTuple,
  modelValue,
  printValue,
  rangeList,
  type Value,
} from "../../../src/core/value/index.ts";
import { validate } from "./validate.ts";

const { value: values } = fc.letrec<{ value: Value }>((tie) => {
  const parts = fc.array(tie("value"), { maxLength: 3 });
  const names = fc.constantFrom("a", "tag", "value", "1");
  return {
    value: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom<Value>(0, 1, "1", "a", "tag", "[1]", true, 2n ** 60n, modelValue("a")),
      parts.map(makeSet),
      parts.map(makeTuple),
      fc.dictionary(names, tie("value"), { maxKeys: 2 }).map((fields) => makeRecord(Object.entries(fields))),
      parts.map((keys) => makeFunction(makeSet(keys).elements.map((key, i) => [key, i]))),
    ),
  };
});

/** Writes a value in any of the forms of a log, with gaps. */
function logged(value: Value, pick: () => number): Json {
  const form = pick() % 8;
  if (form === 0) return null;
  if (form === 1) return { "#unserializable": printValue(value) };
  if (typeof value === "number" && form === 2) return { "#bigint": String(value) };
  if (typeof value !== "object" || value.kind === "model") return jsonOf(value);
  if (value.kind === "set") {
    const items = value.elements.map((element) => logged(element, pick)).reverse();
    return form < 5 ? items : { "#set": items };
  }
  const [keys, items] = [domainList(value), rangeList(value).map((item) => logged(item, pick))];
  if (value.kind === "tuple" && form < 5) return form < 4 ? items : { "#tup": items };
  if (value.kind === "record" && keys.length === 1 && form < 5) return { tag: value.fields[0], value: items[0] };
  if (form === 5) return { "#map": keys.map((key, i) => [logged(key, pick), items[i]]) };
  return Object.fromEntries(keys.map((key, i) => [keyText(key), items[i]]).slice(form % 2));
}

test("the indices have every value and key that matches", async () => {
  const lists = fc.array(values, { minLength: 20, maxLength: 40 });
  await fc.assert(
    fc.property(lists, fc.array(fc.nat(99), { minLength: 50, maxLength: 50 }), (all, choices) => {
      let position = 0;
      const [candidatesOf, keysOf] = [indexValues(all), indexKeys(all)];
      for (const item of all.map((value) => logged(value, () => choices[position++ % choices.length]))) {
        const matching = [...all.keys()].filter((i) => misfitsOf(all[i], item).length === 0);
        expect(candidatesOf(item).filter((i) => matching.includes(i))).toEqual(matching);
        const isNamed = (key: Value) => misfitsOf(makeFunction([[key, 0]]), { "#map": [[item, 0]] }).length === 0;
        expect(keysOf(item)).toEqual([...all.keys()].filter((i) => isNamed(all[i])));
      }
    }),
    { numRuns: 60 },
  );
});

test("a perfect matching is found if some permutation is one", async () => {
  const rows = (n: number) => fc.array(fc.subarray([...Array(n).keys()]), { minLength: n, maxLength: n });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 6 }).chain(rows), (edges) => {
      const isPossible = (used: readonly number[]): boolean =>
        edges[used.length]?.some((element) => !used.includes(element) && isPossible([...used, element])) ?? true;
      const all = [...edges.keys()];
      const fits = (item: number, element: number): boolean => edges[item].includes(element);
      expect(hasPerfectMatching(edges.length, () => all, fits)).toBe(isPossible([]));
    }),
    { numRuns: 1000 },
  );
});

const pair = (i: number): readonly [number, number] => [i % 50, Math.floor(i / 50)];
const message = (i: number): Value =>
  makeRecord([
    ["id", i],
    ["type", "ack"],
  ]);

test.each<[name: string, part: (i: number) => Value, item: (i: number) => Json, form: "set" | "object" | "#map"]>([
  ["integers", (i) => i, (i) => i, "set"],
  ["pairs", (i) => makeTuple(pair(i)), pair, "set"],
  ["sets", (i) => makeSet([i, i + 1]), (i) => [i + 1, i], "set"],
  ["variants", (i) => makeRecord([["Some", i]]), (i) => ({ tag: "Some", value: i }), "set"],
  ["partial records", message, (i) => ({ id: i }), "set"],
  ["records that are logged alike", message, (i): Json => (i % 2 === 0 ? { type: "ack" } : { id: i }), "set"],
  ["scalar keys", (i) => 2 * i, (i) => 2 * i, "object"],
  ["composite keys", (i) => makeTuple(pair(i)), pair, "#map"],
])("ten times as many %s are read ten times as often", (_, part, item, form) => {
  const readsFor = (size: number): number => {
    let reads = 0;
    const parts = new Proxy(makeSet(Array.from({ length: size }, (_, i) => part(i))).elements, {
      get: (...access) => {
        reads++;
        return Reflect.get(...access);
      },
    });
    const items = Array.from({ length: size }, (_, i) => item(i)).reverse();
    const entries = items.map((key) => [key, 0]);
    const value: Value =
      form === "set" ? { kind: "set", elements: parts } : { kind: "function", keys: parts, values: items.map(() => 0) };
    const json = form === "set" ? items : form === "#map" ? { "#map": entries } : Object.fromEntries(entries);
    expect(misfitsOf(value, json)).toEqual([]);
    return reads;
  };
  expect(readsFor(5000) / readsFor(500)).toBeLessThan(15);
});

test("a large set or function with a symbolic part is matched on a path", async () => {
  const body = `VARIABLES hidden, table, ids
Init == hidden = 0 /\\ table = [k \\in 0..99 |-> 0] /\\ ids = {}
Next == \\E a, b \\in Nat : hidden' = a /\\ table' = [table EXCEPT ![7] = b] /\\ ids' = (1..99) \\cup {100 + b}`;
  const numbers = [...Array(100).keys()];
  const line = (entry: number, id: number) => ({
    action: "Next",
    table: Object.fromEntries(numbers.map((k) => [k, k === 7 ? entry : 0])),
    ids: numbers.map((k) => k || id),
  });
  const outcomes = [await validate(body, [[line(5, 105)]]), await validate(body, [[line(5, 106)]])];
  expect(outcomes.map(({ outcome }) => outcome)).toEqual(["0", "21"]);
});
