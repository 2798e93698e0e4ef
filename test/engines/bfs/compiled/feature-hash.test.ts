// Fingerprints must collide as rarely as 64 random bits do, also under a group of many independent swaps.
import { describe, expect, test } from "vitest";
import { hashValue, secondWord } from "../../../../src/core/value/hash.ts";
import { modelValue } from "../../../../src/core/value/index.ts";
import { exactDifference, fingerprintOf, wordsOf } from "../../../../src/engines/bfs/compiled/feature-hash.ts";
import { featureTools } from "../../../../src/engines/bfs/compiled/feature-tools.ts";
import { searchTools } from "../../../../src/engines/shared/states/search-tools.ts";
import { SharedSearch } from "../../../../src/engines/shared/states/shared-search.ts";
import { MixedSum } from "../../../../src/engines/shared/symmetry/image-hashes.ts";
import { symmetryGroup } from "../../../../src/engines/shared/symmetry/symmetry.ts";
import { anomalies, bits, count, type Hash } from "../../../core/value/birthday-bound.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { compiledSearch, expectSameSearch } from "./same-search.ts";

/** A variable for each of several pairs of symmetric values, and three gauges. */
function mirrors(swaps: number) {
  const pairs = Array.from({ length: swaps }, (_, i) => i + 1);
  const each = (text: (i: number) => string, separator: string): string => pairs.map(text).join(separator);
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers, TLC
${each((i) => `CONSTANTS a${i}, b${i} VARIABLE p${i}`, "\n")}
VARIABLES x, y, z
Swaps == UNION {${each((i) => `Permutations({a${i}, b${i}})`, ", ")}}
Init == x = 0 /\ y = 0 /\ z = 0 ${each((i) => String.raw`/\ p${i} = a${i}`, " ")}
Next == FALSE
====`;
  const constants = each((i) => `CONSTANTS a${i} = a${i} b${i} = b${i}`, " ");
  return problemOf(spec, `${constants} INIT Init NEXT Next ${swaps > 0 ? "SYMMETRY Swaps" : ""}`);
}

/** Returns a family of states that are not symmetric to each other, with the tools of both searches. */
function family(swaps: number) {
  const problem = mirrors(swaps);
  const symmetry = symmetryGroup(problem).elements;
  const tools = searchTools(problem, { mode: "bfs", seed: 1, shared: new SharedSearch(1), symmetry });
  const { features, hash } = featureTools(tools);
  const third = Math.ceil(bits / 3);
  const stateAt = (i: number) => [
    ...Array.from({ length: swaps }, (_, pair) => modelValue(`${(i >> pair) & 1 ? "a" : "b"}${pair + 1}`)),
    ...[0, 1, 2].map((gauge) => (i >> (gauge * third)) % 2 ** third),
  ];
  return { tools, stateAt, rowAt: (i: number) => features.rowOf(stateAt(i)), hash };
}

describe.each([0, 3, 5])("with %i swaps", (swaps) => {
  const { tools, stateAt, rowAt, hash } = family(swaps);
  test.each<[string, (i: number) => Hash]>([
    ["the compiled search", (i) => fingerprintOf(hash.of(rowAt(i)))],
    ["interpreted invariants", (i) => wordsOf(exactDifference(rowAt(i)))],
    [
      "the interpreter",
      (i) => {
        tools.identity.of(stateAt(i));
        return [tools.identity.words[0], tools.identity.words[1]];
      },
    ],
  ])("the truncated hashes of %s collide as often as random bits", (_, hashAt) => {
    expect(anomalies(hashAt)).toEqual([]);
  });
});

// The last mixing hides from a truncated fingerprint that its input had too few bits. So the following tests truncate the
// hashes of the images instead, to 11 bits a word, and count the collisions of whole fingerprints.
const narrowed = (hashes: Int32Array): Int32Array => hashes.map((word) => word << 21);
const states = Math.min(count, 2 ** 14);

/** Returns the number of collisions, as a multiple of the birthday bound. */
function collisionRate(hashAt: (i: number) => Hash): number {
  const distinct = new Set(Array.from({ length: states }, (_, i) => hashAt(i).join()));
  return (states - distinct.size) / (states ** 2 / 2 / 2 ** 22);
}

test("independent swaps cost the compiled search no bits", () => {
  const { rowAt, hash } = family(6);
  expect(collisionRate((i) => fingerprintOf(narrowed(hash.of(rowAt(i)))))).toBeLessThan(1.75);
});

test("independent swaps cost a sum of mixed hashes no bits", () => {
  const wordsOfValue = (value: string | number): Hash => [hashValue(value) << 21, secondWord() << 21];
  const terms = Array.from({ length: 8 }, (_, pair) => wordsOfValue(`swap ${pair}`));
  const offsets = terms.reduce<readonly Hash[]>(
    (sums, [a, b]) =>
      sums.flatMap(([c, d]): Hash[] => [
        [c, d],
        [a + c, b + d],
      ]),
    [[0, 0]],
  );
  const rateOf = (images: MixedSum): number =>
    collisionRate((i) => {
      const [[first, second], words] = [wordsOfValue(i), new Int32Array(2)];
      images.clear();
      for (const [a, b] of offsets) images.add((first + a) | 0, (second + b) | 0);
      images.write(words);
      return [words[0], words[1]];
    });
  expect(rateOf(new MixedSum())).toBeLessThan(1.75);
});

test("a state with many equal images keeps the low bits of its fingerprint", () => {
  const lows = Array.from({ length: 64 }, (_, i) => fingerprintOf(new Int32Array(1024).fill(i))[0] % 8);
  expect(new Set(lows.map(Math.abs)).size).toBe(8);
});

test("nine swaps lose no state", async () => {
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers, TLC
CONSTANTS a1, b1, a2, b2, a3, b3, a4, b4, a5, b5, a6, b6, a7, b7, a8, b8, a9, b9
VARIABLES primary, x, y, z
Pair == <<{a1, b1}, {a2, b2}, {a3, b3}, {a4, b4}, {a5, b5}, {a6, b6}, {a7, b7}, {a8, b8}, {a9, b9}>>
Swaps == UNION {Permutations(Pair[i]) : i \in 1..9}
Init == primary = <<a1, a2, a3, a4, a5, a6, a7, a8, a9>> /\ x = 32 /\ y = 110 /\ z = 197
Next == x' \in {x, 102} /\ y' \in {y, 236} /\ z' \in {z, 247} /\ UNCHANGED primary
====`;
  const constants = [..."123456789"].map((i) => `a${i} = a${i} b${i} = b${i}`).join(" ");
  const { stats } = await compiledSearch(problemOf(spec, `CONSTANTS ${constants} INIT Init NEXT Next SYMMETRY Swaps`));
  expect([stats.distinct, stats.compiledStates]).toEqual([8, 8]);
});

test("the kernel agrees with the interpreter under a group of an odd size", async () => {
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers, TLC
CONSTANTS a, b, c
VARIABLE f
Rotation == {a :> b @@ b :> c @@ c :> a}
Init == f = [n \in {a, b, c} |-> 0]
Next == \E n \in {a, b, c} : f' = [f EXCEPT ![n] = (@ + 1) % 3]
====`;
  const problem = problemOf(spec, "CONSTANTS a = a b = b c = c INIT Init NEXT Next SYMMETRY Rotation");
  expect(await expectSameSearch(problem)).toBe(11);
});
