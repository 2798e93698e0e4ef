import { expect, test } from "vitest";
import { exchangesOf } from "../../../../src/engines/shared/symmetry/exchanges-of.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { boundedVerdict } from "../../../soundness/search-verdicts.ts";

// Columns: an invariant, the values that are symmetric, and the verdict.
test.each([
  ["open \\subseteq Door", ["d1 d2 d3 d4"], "holds"],
  ["d4 \\notin open", ["d1 d2 d3"], "violated"],
  ["open \\subseteq Front", ["d1 d2", "d3 d4"], "violated"],
])("symmetry is found behind `Door <- All`: %s", async (invariant, groups, verdict) => {
  const problem = problemOf(
    String.raw`---- MODULE Doors ----
EXTENDS Naturals
CONSTANTS Door, d1, d2, d3, d4
VARIABLE open
Front == {d1, d2}
Unused == {1 \div 0, SUBSET (1..100)}
All == {d1, d2, d3, d4}
Init == open = {}
Next == \E d \in Door : open' = open \cup {d}
Inv == ${invariant}
====`,
    "CONSTANTS d1 = d1 d2 = d2 d3 = d3 d4 = d4 Door <- All INIT Init NEXT Next INVARIANT Inv",
  );
  expect(exchangesOf(problem).map(({ values }) => values.map(({ name }) => name).join(" "))).toEqual(groups);
  expect(await boundedVerdict(problem, 1)).toBe(verdict);
});
