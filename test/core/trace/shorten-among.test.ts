// Values that are shown side by side look different if they are.
import { expect, test } from "vitest";
import { shortenAmong } from "../../../src/core/trace/index.ts";
import { makeFunction, makeRecord, makeSet, makeTuple, printValue, type Value } from "../../../src/core/value/index.ts";

const entry = (term: number): Value => makeRecord(Object.entries({ kind: "a long and common text", term }));
const log = (...terms: readonly number[]): Value => makeTuple(terms.map(entry));

test("three logs with a common prefix show where they part", () => {
  const logs = [log(1, 1, 1), log(1, 1, 1, 2), log(1, 1, 1, 3)];
  expect(logs.slice(1).map((one) => shortenAmong(one, logs, 40))).toEqual([
    "<<..., 4: [..., term |-> 2]>>",
    "<<..., 4: [..., term |-> 3]>>",
  ]);
  expect(shortenAmong(logs[0], logs, 60)).toMatch(/^<<\.\.\., 3: \[/);
});

const lists = [[], [1], [2], [1, 1], [1, 2], [2, 1], [1, 2, 3], [1, 2, 4], [1, 3, 4], [1, 2, 3, 4]];

test.each<[kind: string, make: (terms: readonly number[]) => Value]>([
  ["sequences", (terms) => log(...terms)],
  ["sets", (terms) => makeSet(terms.map(entry))],
  ["bags", (terms) => makeFunction([...new Set(terms)].map((term) => [entry(term), terms.indexOf(term)] as const))],
  [
    "records of sets of sequences",
    (terms) => makeRecord(Object.entries({ a: log(7, 7), b: makeSet([log(0, 0), log(...terms)]) })),
  ],
])("unequal %s never get the same text", (_, make) => {
  const values = [...new Map(lists.map(make).map((value) => [printValue(value), value])).values()];
  for (const width of [5, 30, 70])
    for (const [i, a] of values.entries())
      for (const [j, b] of values.slice(0, i).entries())
        for (const c of values.slice(0, j + 1)) {
          const row = [...new Set([a, b, c])];
          const texts = row.map((value) => shortenAmong(value, row, width));
          expect(new Set(texts).size, texts.join("\n")).toBe(row.length);
        }
});
