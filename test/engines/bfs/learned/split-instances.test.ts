// Learned steps split Next and the checks into instances that are cached separately. The splitting must keep both the
// number of generated states and the evaluation errors.
import { expect, test } from "vitest";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { expectSameSearch } from "./observe-search.ts";

const inner = `---- MODULE Inner ----
EXTENDS Integers
VARIABLE cells
LOCAL Probe == IF cells = <<2, 2>> THEN {"a"} ELSE {3}
Outside(S) == \\A p \\in {1, 2} : Probe \\notin S
====`;

/** Compares the searches of a model whose `Next` is `Set \/ Extra`. */
async function searchWith(lines: readonly string[], config = "") {
  const text = [
    "---- MODULE Spec ----",
    "EXTENDS Integers",
    "VARIABLE f",
    "P == {1, 2}",
    "I == INSTANCE Inner WITH cells <- f",
    "Init == f = <<0, 0>>",
    "Set == \\E p \\in P, d \\in 0..2 : f' = [f EXCEPT ![p] = d]",
    ...lines,
    "Next == Set \\/ Extra",
    "====",
  ].join("\n");
  const { seen, learned } = await expectSameSearch(
    problemOf(text, `INIT Init NEXT Next ${config}`, {}, { "Inner.tla": inner }),
  );
  expect(learned).toBeGreaterThan(0);
  return seen;
}

// The guard is true in two ways, each of which TLC counts as a step. Columns: the case, the body of Extra, and its
// number of steps from each state.
test.each([
  ["a quantifier", "Guarded(\\E k \\in P : k > 0)", 4],
  ["a disjunction", "\\E q \\in P : Guarded(q = 1 \\/ q < 3)", 6],
])("a constant guard that is passed to an action branches: %s", async (_, call, steps) => {
  const { counts } = await searchWith(["Guarded(b) == \\E p \\in P : b /\\ f' = <<p, 0>>", `Extra == ${call}`]);
  // the initial state, and from each of the 9 states the 6 steps of Set and those of Extra
  expect(counts.generated).toBe(1 + 9 * (6 + steps));
});

test.each([
  ["an invariant", "I!Outside(SUBSET P)", "INVARIANT Check"],
  ["a constraint", "I!Outside(SUBSET P)", "CONSTRAINT Check"],
  ["an override", "Replaced(SUBSET P)", "INVARIANT Check CONSTANT Replaced <- Replacement"],
  ["a range that depends on the state", 'f \\in [P -> {0, 1, 2, IF f = <<2, 2>> THEN "a" ELSE 0}]', "INVARIANT Check"],
])("splitting keeps the error of a comparison of different kinds: %s", async (_, check, config) => {
  const lines = ["Extra == FALSE", "Replaced(S) == TRUE", "Replacement(S) == I!Outside(S)", `Check == ${check}`];
  expect((await searchWith(lines, config)).verdict.kind).toBe("evaluation-error");
});
