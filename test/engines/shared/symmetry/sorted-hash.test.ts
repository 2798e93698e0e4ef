// Sorting by signatures must give exactly the classes that trying all permutations gives.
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
import type { ModelValue, Value } from "../../../../src/core/value/value.ts";
import { ticksSpent } from "../../../../src/runtime/work.ts";
import { generateGroup } from "../../../../src/engines/shared/symmetry/generate-group.ts";
import { SortedHash, sortableOrbits } from "../../../../src/engines/shared/symmetry/sorted-hash.ts";
import { permute } from "../../../../src/engines/shared/symmetry/symmetry.ts";

const points = ["h1", "h2", "h3", "h4", "h5", "h6"].map(modelValue);
const [a, b, c, d, e, f] = points;
const cycles = (...lists: ModelValue[][]) =>
  new Map(lists.flatMap((list) => list.map((point, i) => [point, list[(i + 1) % list.length]] as const)));

function fingerprintOf(hash: SortedHash, state: readonly Value[]) {
  const words = new Int32Array(2);
  hash.fingerprint(state, words);
  return words.join();
}

test.each([
  ["two full groups", [cycles([e, d]), cycles([c, a]), cycles([a, b, c])], "h1 h2 h3, h4 h5"],
  ["a rotation", [cycles([a, b, c, d])], undefined],
  ["the even permutations", [cycles([a, b, c]), cycles([b, c, d])], undefined],
  ["two sets that move together", [cycles([a, b], [d, e]), cycles([a, b, c], [d, e, f])], undefined],
])("only a group with all permutations of its orbits is sorted: %s", (_, generators, orbits) => {
  const found = sortableOrbits(generateGroup(generators).elements);
  expect(found?.map((orbit) => orbit.map(({ name }) => name).join(" ")).join(", ")).toBe(orbits);
});

// The counts of unlabelled graphs are OEIS A000088. In a regular graph, all signatures tie.
test.each([
  [4, 11],
  [5, 34],
  [6, 156],
])("the graphs on %i nodes have %i fingerprints", (size, count) => {
  const nodes = points.slice(0, size);
  const edges = nodes.flatMap((from, i) => nodes.slice(0, i).map((to) => makeSet([from, to])));
  const graphs = Array.from({ length: 2 ** edges.length }, (_, bits) => edges.filter((_, i) => (bits >> i) & 1));
  const hash = new SortedHash([nodes]);
  expect(new Set(graphs.map((graph) => fingerprintOf(hash, [makeSet(graph)]))).size).toBe(count);
});

const { value: anyValue } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<Value>(...points, 1, 2n ** 70n, "text", true),
    fc.array(tie("value"), { maxLength: 3 }).map((elements) => makeSet(elements)),
    fc.array(tie("value"), { maxLength: 3 }).map((elements) => makeTuple(elements)),
    tie("value").map((value) => makeRecord([["field", value]])),
    fc.array(fc.tuple(tie("value"), tie("value")), { maxLength: 3 }).map((pairs) => makeFunction(pairs)),
  ),
}));

test("states that share parts have one fingerprint exactly if they are symmetric", async () => {
  const group = [new Map(), ...generateGroup([cycles([a, b]), cycles([a, b, c]), cycles([d, e])]).elements];
  const hash = new SortedHash([points.slice(0, 3), [d, e]]);
  const classOf = (state: Value[]) => group.map((p) => printValue(permute(makeTuple(state), p))).sort()[0];
  const partition = (keys: string[]) => keys.map((key) => keys.indexOf(key));
  const permutations = [...group, cycles([a, d]), cycles([e, f])];
  await fc.assert(
    fc.property(anyValue, anyValue, anyValue, (x, y, z) => {
      const states = permutations.flatMap((p) => [x, z, permute(x, p)].map((first) => [first, permute(y, p)]));
      expect(partition(states.map((state) => fingerprintOf(hash, state)))).toEqual(partition(states.map(classOf)));
    }),
  );
});

test("values that a state treats alike are not tried in every order", () => {
  const before = ticksSpent();
  fingerprintOf(new SortedHash([points]), [makeSet(points)]);
  expect(ticksSpent() - before).toBeLessThan(720); // 6!
});
