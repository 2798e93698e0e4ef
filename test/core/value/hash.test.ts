// Tests that the 64-bit fingerprint collides as rarely as random bits do. Full collisions are too rare to observe, so
// collisions are counted on shorter prefixes, and compared with the birthday bound. Each family has 16,384 similar
// values, or four million in the long checks.
import { expect, test } from "vitest";
import { fingerprint, hashEntry, hashValue, secondWord } from "../../../src/core/value/hash.ts";
import {
  makeFunction,
  makeRecord,
  makeSet,
  makeTuple,
  modelValue,
  setOfSorted,
  type Value,
} from "../../../src/core/value/index.ts";
import { stableHash } from "../../../src/core/value/stable-hash.ts";
import { SeededValues } from "../../../src/engines/shared/states/seeded-values.ts";
import { generateGroup } from "../../../src/engines/shared/symmetry/generate-group.ts";
import { SymmetricHash } from "../../../src/engines/shared/symmetry/symmetric-hash.ts";
import { isLong } from "../../long-checks.ts";
import { anomalies, bits, count, type Hash } from "./birthday-bound.ts";

/** `hashValue` returns the first 32-bit word, and leaves the second to be fetched. */
const hashOf = (value: Value): Hash => [hashValue(value), secondWord()];
const words = new Int32Array(2);

function fingerprintOf(state: readonly Value[], symmetry?: SymmetricHash): Hash {
  if (symmetry === undefined) fingerprint(state, words, 0);
  else symmetry.fingerprint(state, words);
  return [words[0], words[1]];
}

// Builders for the families of values. Each maps an index i to a value that differs from the others in few bits.
const tail: readonly number[] = Array(isLong ? 64 : 256).fill(0);
const beforeTail = (head: Value): Value => makeTuple([head].concat(tail));
const highNumbers = tail.map((_, i) => count + i);
const halvesOf = (i: number): readonly [number, number] => [i % 2 ** (bits / 2), i >> (bits / 2)];
const positions = Array.from({ length: bits }, (_, bit) => bit);
const subset = (i: number): Value => setOfSorted(positions.filter((bit) => (i >> bit) & 1));
const nodes = ["h1", "h2", "h3", "h4"].map(modelValue);
const byNode = (values: readonly Value[]): Value => makeFunction(nodes.map((node, i) => [node, values[i]]));
const nested = (depth: number, leaf: Value): Value => (depth === 0 ? leaf : makeTuple([nested(depth - 1, leaf)]));

const rotation = new Map(nodes.map((node, i) => [node, nodes[(i + 1) % nodes.length]]));
const swap = new Map([nodes.slice(0, 2), nodes.slice(0, 2).reverse()].map(([from, to]) => [from, to]));
const symmetry = new SymmetricHash([new Map(), ...generateGroup([rotation, swap]).elements]);

/** The hash of a tuple minus that of its reverse: the sum cancels whatever the mixing leaves linear. */
function swapDifference(a: Value, b: Value): Hash {
  const [x, y] = [hashOf(makeTuple([a, b])), hashOf(makeTuple([b, a]))];
  return [(x[0] - y[0]) | 0, (x[1] - y[1]) | 0];
}

test.each<[family: string, hashAt: (i: number) => Hash]>([
  ["integers", (i) => hashOf(i - 1000)],
  ["multiples of 2^30", (i) => hashOf((i - 1000) * 2 ** 30)],
  ["strings with a common tail", (i) => hashOf(`${i}${"-".repeat(100)}`)],
  ["sequences with a common tail", (i) => hashOf(beforeTail(i))],
  ["sets with a common tail", (i) => hashOf(setOfSorted([i].concat(highNumbers)))],
  ["states with a common tail", (i) => fingerprintOf([i].concat(tail))],
  ["deeply nested tuples", (i) => hashOf(nested(16, i))],
  ["pairs of counters", (i) => fingerprintOf(halvesOf(i))],
  ["functions of one argument", (i) => hashOf(makeFunction([halvesOf(i)]))],
  ["functions from sets to sets", (i) => hashOf(makeFunction([[subset(halvesOf(i)[0]), subset(halvesOf(i)[1])]]))],
  ["swapped elements", (i) => swapDifference(i, -1)],
  ["subsets", (i) => fingerprintOf([subset(i)])],
  ["bit matrices", (i) => fingerprintOf([makeTuple(halvesOf(i).map((row) => makeTuple(bitsOf(row))))])],
  ["sets of messages", (i) => fingerprintOf([makeSet(halvesOf(i).map((n, to) => message(n, nodes[to])))])],
  ["symmetric states", (i) => fingerprintOf([byNode([-1, -2, halvesOf(i)[0], count + halvesOf(i)[1]])], symmetry)],
  ["symmetric states with a common tail", (i) => fingerprintOf([beforeTail(message(i, nodes[0]))], symmetry)],
])("%s collide as often as random bits", (_, hashAt) => {
  expect(anomalies(hashAt)).toEqual([]);
});

function bitsOf(row: number): readonly boolean[] {
  return positions.slice(0, bits / 2).map((bit) => ((row >> bit) & 1) === 1);
}

function message(term: number, to: Value): Value {
  return makeRecord([
    ["term", term],
    ["to", to],
  ]);
}

test("the statistics detect a weak hash", () => {
  expect(anomalies((i) => [stableHash(beforeTail(i)), stableHash(makeTuple([beforeTail(i)]))])).not.toEqual([]);
});

test("a seed changes the difference of two hashes at every depth, so that a collision does not recur", () => {
  const differences = [1, 2, 3].map((seed) => {
    const { of } = new SeededValues(seed);
    const [a, b] = [subset(5), subset(6)].map((set) => of(set));
    const inner = (pair: Value): Value => (typeof pair === "object" && pair.kind === "tuple" ? pair.elements[1] : pair);
    return (hashValue(inner(a)) - hashValue(inner(b))) | 0;
  });
  expect(new Set(differences).size).toBe(3);
});

test("a function's hash can be updated by subtracting the old entry's hash and adding the new one", () => {
  const [before, after] = [7, "new"].map((value) => hashOf(byNode([1, value, 1, subset(5)])));
  const [lost, gained] = [7, "new"].map(
    (value): Hash => [hashEntry(...hashOf(nodes[1]), ...hashOf(value)), secondWord()],
  );
  expect(before.map((word, i) => (word - lost[i] + gained[i]) | 0)).toEqual(after);
});

test("similar values of different kinds have different hashes", () => {
  const sets = [[], [1], [true], ["h1"], [makeSet([])]].map((elements) => makeSet(elements));
  const tuples = [[], [1], [true], [makeTuple([])], [makeSet([])]].map((elements) => makeTuple(elements));
  const scalars = [true, false, 0, 1, 2 ** 32, 2n ** 64n, String(2n ** 64n), "", "\0", "\0\0", "h1", nodes[0]];
  const values = [...sets, ...tuples, ...scalars, makeRecord([["h1", true]]), makeFunction([[nodes[0], true]])];
  expect(new Set(values.map((value) => hashOf(value).join())).size).toBe(values.length);
});
