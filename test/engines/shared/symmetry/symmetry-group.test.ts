// Permutation groups, and fingerprints that are invariant under them.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  makeFunction,
  makeRecord,
  makeSet,
  makeTuple,
  modelValue,
  printValue,
} from "../../../../src/core/value/index.ts";
import type { Value } from "../../../../src/core/value/value.ts";
import { ticksPerSecond, ticksSpent } from "../../../../src/runtime/work.ts";
import { generateGroup } from "../../../../src/engines/shared/symmetry/generate-group.ts";
import { SymmetricHash } from "../../../../src/engines/shared/symmetry/symmetric-hash.ts";
import { type Permutation, permute, symmetryGroup } from "../../../../src/engines/shared/symmetry/symmetry.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import "../../../random-seed.ts";

const points = ["g1", "g2", "g3", "g4", "g5"].map(modelValue);
const anyPermutation = fc
  .shuffledSubarray(points, { minLength: 1 })
  .map((cycle): Permutation => new Map(cycle.map((point, i) => [point, cycle[(i + 1) % cycle.length]])));
const anyGenerators = fc.array(anyPermutation, { maxLength: 3 });
const identity: Permutation = new Map();

/** Returns the texts of all values that the permutations reach from `value`. */
function orbitOf(value: Value, permutations: readonly Permutation[]): readonly string[] {
  const found = new Map([[printValue(value), value]]);
  for (const known of found.values())
    for (const image of permutations.map((p) => permute(known, p))) found.set(printValue(image), image);
  return [...found.keys()].sort();
}

test("a group has each product of its generators once", async () => {
  await fc.assert(
    fc.property(anyGenerators, (given) => {
      const { elements, generators } = generateGroup(given);
      const all = makeTuple(points);
      expect([identity, ...elements].map((p) => printValue(permute(all, p))).sort()).toEqual(orbitOf(all, given));
      expect(orbitOf(all, generators)).toEqual(orbitOf(all, given));
    }),
  );
});

const { value: anyValue } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<Value>(...points, 1, "text"),
    fc.array(tie("value"), { maxLength: 3 }).map((elements) => makeSet(elements)),
    fc.array(tie("value"), { maxLength: 3 }).map((elements) => makeTuple(elements)),
    tie("value").map((value) => makeRecord([["field", value]])),
    fc.array(fc.tuple(tie("value"), tie("value")), { maxLength: 3 }).map((pairs) => makeFunction(pairs)),
  ),
}));

test("two states have one fingerprint exactly if the group maps one to the other", async () => {
  await fc.assert(
    fc.property(anyGenerators, anyValue, anyValue, anyPermutation, (given, a, b, permutation) => {
      const hash = new SymmetricHash([identity, ...generateGroup(given).elements]);
      const other = [a, b].map((value) => permute(value, permutation));
      const fingerprintOf = (state: readonly Value[]): string => {
        const words = new Int32Array(2);
        hash.fingerprint(state, words);
        return words.join();
      };
      const isInOrbit = orbitOf(makeTuple([a, b]), given).includes(printValue(makeTuple(other)));
      expect(fingerprintOf([a, b]) === fingerprintOf(other)).toBe(isInOrbit);
    }),
    { numRuns: 300 },
  );
});

/** Returns the ticks of counted work that `run` spends. */
function workOf(run: () => void): number {
  const before = ticksSpent();
  run();
  return ticksSpent() - before;
}

test("the group of 8 values takes less than a work second, and all work on it is counted", () => {
  const problem = problemOf(
    "---- MODULE Case ----\nEXTENDS TLC\nCONSTANT N\nVARIABLE x\nInit == x \\in N\nNext == x' = x\nSym == Permutations(N)\n====",
    "CONSTANT N = {g1, g2, g3, g4, g5, g6, g7, g8}\nINIT Init\nNEXT Next\nSYMMETRY Sym",
  );
  let group: readonly Permutation[] = [];
  const building = workOf(() => {
    group = [identity, ...symmetryGroup(problem).elements];
  });
  expect(group.length).toBe(40_320); // 8!
  expect(building).toBeGreaterThan(8 * group.length);
  expect(building).toBeLessThan(ticksPerSecond);
  const hash = new SymmetricHash(group);
  const words = new Int32Array(2);
  hash.fingerprint(points, words); // hashes the model values themselves
  expect(workOf(() => hash.fingerprint([makeSet(points)], words))).toBeGreaterThan(points.length * group.length);
});
