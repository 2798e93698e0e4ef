import { expect, test } from "vitest";
import { replaceAt } from "../../../src/semantics/evaluator/runtime/functions.ts";
import { isSmall, newOperator, recalled, slotOf } from "../../../src/semantics/evaluator/runtime/operation-cache.ts";
import { difference, intersect, makeSetOf, makeTupleOf, union } from "../../../src/semantics/evaluator/runtime/sets.ts";
import { hashValue } from "../../../src/core/value/hash.ts";
import { makeFunction, makeSet, makeTuple, modelValue } from "../../../src/core/value/construct.ts";
import { printValue } from "../../../src/core/value/print.ts";
import type { SetValue, Value } from "../../../src/core/value/value.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore } from "../../commands/portfolio/alone.ts";

const atoms: readonly Value[] = [0, 1, 2, 3, 40, -7, 5_000_000_000, 1 + 2 ** 32];
const names: readonly Value[] = ["a", "b", "ab", "aXb", "aYb", ""];
const sets = (from: readonly Value[]): readonly SetValue[] =>
  from.flatMap((x, i) => [
    makeSet([]),
    makeSet([x]),
    makeSet(from.slice(i)),
    makeSet([x, from[0]]),
    makeSet(from.filter((_, j) => j % (i + 2) === 0)),
  ]);

/** What the operations must give, by lists of elements. */
const wanted = {
  union: (a: SetValue, b: SetValue): string => printValue(makeSet([...a.elements, ...b.elements])),
  difference: (a: SetValue, b: SetValue): string =>
    printValue(makeSet(a.elements.filter((x) => !b.elements.includes(x)))),
  intersect: (a: SetValue, b: SetValue): string =>
    printValue(makeSet(a.elements.filter((x) => b.elements.includes(x)))),
};

test.each([
  ["integers", atoms],
  ["strings", names],
  ["model values", ["m1", "m2", "m3"].map(modelValue)],
] as const)("sets of %s: a result that was kept is the result", (_, from) => {
  const all = sets(from);
  all.forEach(hashValue); // as in a state that was found
  for (let round = 0; round < 2; round++) {
    for (const a of all) {
      for (const b of all) {
        expect(printValue(union(a, b, 0) as Value)).toBe(wanted.union(a, b));
        expect(printValue(difference(a, b, 0) as Value)).toBe(wanted.difference(a, b));
        expect(printValue(intersect(a, b, 0) as Value)).toBe(wanted.intersect(a, b));
      }
    }
  }
});

test("pairs and sets of two", () => {
  const plain: readonly Value[] = [...atoms, ...names, true, false, modelValue("m1"), modelValue("m2")];
  for (let round = 0; round < 2; round++) {
    for (const a of plain)
      for (const b of plain) expect(printValue(makeTupleOf([a, b]))).toBe(printValue(makeTuple([a, b])));
    for (const a of atoms)
      for (const b of atoms) expect(printValue(makeSetOf([a, b], 0))).toBe(printValue(makeSet([a, b])));
  }
  expect(() => makeSetOf([1, "a"], 0)).toThrow();
});

test("functions with another value at one place", () => {
  const f = makeFunction([-1, 0, 5].map((key) => [key, 0]));
  const tuple = makeTuple([7, 8, 9]);
  for (const g of [f, tuple]) {
    hashValue(g);
    for (let round = 0; round < 2; round++) {
      for (const value of [...atoms, ...names, true, false]) {
        for (const index of [0, 1, 2]) {
          const made = replaceAt(g, index, 0, value, 0);
          const values = made.kind === "tuple" ? made.elements : made.values;
          expect(values).toEqual(
            (g.kind === "tuple" ? g.elements : g.values).map((old, i) => (i === index ? value : old)),
          );
        }
      }
    }
  }
});

test("the result of an EXCEPT is never taken for that of an operator with the same arguments", () => {
  const operators = Array.from({ length: 16 }, () => newOperator().tag);
  const f = makeTuple(Array.from({ length: Math.abs(operators[15]) }, () => 0));
  hashValue(f);
  for (let index = 0; index < f.elements.length; index++) {
    replaceAt(f, index, index + 1, 1, 0);
    expect(operators.filter((tag) => recalled(slotOf(tag, f, 1), tag, f, 1) !== undefined)).toEqual([]);
  }
});

const text = `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
VARIABLES members, n
Majorities(S) == {Q \\in SUBSET S : Cardinality(Q) * 2 > Cardinality(S)}
Overlap(S, T) == \\A P \\in Majorities(S), Q \\in Majorities(T) : P \\intersect Q # {}
Partial(S) == {Q \\in SUBSET S : Cardinality(Q) < 2 \\/ 1 \\div (Cardinality(Q) - 2) > 0}
Init == members = {1, 2, 3} /\\ n = 0
Next ==
  /\\ n < 5 /\\ n' = n + 1
  /\\ members' \\in SUBSET (1..4) /\\ Overlap(members, members') /\\ members' # {}
Right ==
  /\\ Majorities(members) = {Q \\in SUBSET members : Cardinality(Q) > Cardinality(members) \\div 2}
  /\\ Cardinality(members) < 3 \\/ \\E Q \\in Partial(members) : Q = {} \\* comes after the first four
====`;

test("what operators return is kept with their arguments, and an error only where its element is needed", async () => {
  const files = { "Spec.tla": text, "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Right\nCHECK_DEADLOCK FALSE" };
  const { verdict, details } = await explore(readModel({ spec: "Spec.tla" }, memoryHost(files)));
  expect(verdict).toEqual({ kind: "holds", depth: 5, complete: true });
  expect(details.search?.distinct).toBe(levels(0b0111, 5).flat().length);
});

test.each([
  ["a parameter", "Near(p) == LET d == {1, 2} IN {p + i : i \\in d}", "Near(k) = {k + 1, k + 2}"],
  ["two parameters", "Near(p, q) == {p + i : i \\in {q}}", "Near(k, n) = {k + n}"],
  ["a LET of the state", "Near(p) == LET d == {n} IN {p + i : i \\in d}", "Near(k) = {k + n}"],
  ["a LET of a local", "Near(p) == LET d == {p} IN {n : j \\in {i + 1 : i \\in d} \\ {p + 1}}", "Near(k) = {}"],
  ["a lazy argument", "Near(p, q) == IF q THEN {p + i : i \\in {1}} ELSE {}", "Near(k + n, TRUE) = {k + n + 1}"],
  ["an operator", "Near(p, F(_)) == {F(i) : i \\in {p}}", "Near(k, LAMBDA i : i + n) = {k + n}"],
  ["a prime", "Near(p) == {p + i : i \\in {1}}", "Near(n)' = {n + 2} /\\ Near(n) = {n + 1}"],
])("a set is cached by all that it depends on: %s", async (_, definition, claim) => {
  const lines = ["EXTENDS Integers", "VARIABLE n", definition, "Init == n = 0"];
  const next = `Next == n' = n + 1 /\\ \\A k \\in 1..3 : ${claim}`;
  const spec = ["---- MODULE Spec ----", ...lines, next, "===="].join("\n");
  const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": "INIT Init NEXT Next" }));
  expect((await explore(model, { depth: 4, workers: 1 })).stats.distinct).toBe(5);
});

test("a set is too large for the cache by the number of its parts at any depth", () => {
  const numbers = (length: number): Value[] => Array.from({ length }, (_, i) => i);
  const elements = [numbers(20), numbers(1000), [makeTuple(numbers(1000))], [makeSet(numbers(1000))]];
  expect(elements.map((list) => isSmall(makeSet(list)))).toEqual([true, false, false, false]);
});

const size = (set: number): number => set.toString(2).replaceAll("0", "").length;
const majorities = (set: number): readonly number[] =>
  Array.from({ length: 16 }, (_, part) => part).filter((part) => (part & ~set) === 0 && size(part) * 2 > size(set));

/** The sets of members after each number of steps, with one bit an element. */
function levels(first: number, steps: number): readonly (readonly number[])[] {
  if (steps === 0) return [[first]];
  const before = levels(first, steps - 1);
  const overlap = (s: number, t: number): boolean => majorities(s).every((p) => majorities(t).every((q) => p & q));
  const nonempty = Array.from({ length: 15 }, (_, i) => i + 1);
  return [...before, nonempty.filter((t) => before.at(-1)?.some((s) => overlap(s, t)))];
}
