import * as fc from "fast-check";
import { expect, test } from "vitest";
import { hittingSet } from "../../../src/proofs/circuits/sample-guided/hitting-set.ts";

const elements = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const instances = fc.record({
  sets: fc.array(fc.subarray(elements, { minLength: 1 }), { maxLength: 70, size: "max" }),
  costs: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: elements.length, maxLength: elements.length }),
});
const subsets = Array.from({ length: 2 ** elements.length }, (_, n) => elements.filter((i) => (n >> i) & 1));
const hitsAll = (chosen: readonly number[], sets: number[][]) => sets.every((s) => s.some((i) => chosen.includes(i)));

test("with enough nodes, no hitting set is cheaper", async () => {
  await fc.assert(
    fc.property(instances, ({ sets, costs }) => {
      const costOf = (chosen: readonly number[]) => chosen.reduce((sum, i) => sum + costs[i], 0);
      const found = hittingSet(sets, costs, Infinity);
      expect(hitsAll(found, sets)).toBe(true);
      expect(costOf(found)).toBe(Math.min(...subsets.filter((chosen) => hitsAll(chosen, sets)).map(costOf)));
    }),
  );
});

test("with none, the result still hits all sets, and needs each of its elements", async () => {
  await fc.assert(
    fc.property(instances, ({ sets, costs }) => {
      const found = hittingSet(sets, costs, 0);
      expect(hitsAll(found, sets)).toBe(true);
      expect(found.filter((_, i) => hitsAll(found.toSpliced(i, 1), sets))).toEqual([]);
    }),
  );
});
