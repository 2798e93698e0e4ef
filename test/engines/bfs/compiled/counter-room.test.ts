// A counter that walks do not follow gets room in advance, so that it does not cost a circuit for each value.
import { expect, test } from "vitest";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { compiledSearch, expectSameSearch } from "./same-search.ts";

/** A client bumps its counter after six steps in a row, any of which it may abandon. */
function counters(first: string, config = "") {
  const text = String.raw`---- MODULE Counters ----
EXTENDS Integers, TLC
CONSTANT Client
VARIABLES count, stage
Init == count = [c \in Client |-> ${first}] /\ stage = [c \in Client |-> "a"]
After == [a |-> "b", b |-> "c", c |-> "d", d |-> "e", e |-> "f", f |-> "a"]
IsAlone(c) == \A other \in Client \ {c} : stage[other] = "a" /\ count[other] = ${first}
Work(c) == /\ IsAlone(c) /\ count[c] < ${first} + 30
           /\ stage' = [stage EXCEPT ![c] = After[@]]
           /\ count' = [count EXCEPT ![c] = IF stage[c] = "f" THEN @ + 1 ELSE @]
Abandon(c) == stage' = [stage EXCEPT ![c] = "a"] /\ UNCHANGED count
Next == \E c \in Client : Work(c) \/ Abandon(c)
Bounded == \A c \in Client : count[c] <= ${first} + 30
Swaps == Permutations(Client)
====`;
  return problemOf(text, `CONSTANT Client = {a, b} INIT Init NEXT Next INVARIANT Bounded ${config}`);
}

const withoutWalks = { "compiled.walks.maxSteps": 1 };

test("30 values need few circuits", async () => {
  const { stats } = await compiledSearch(counters("0"), {}, withoutWalks);
  expect(stats.circuits).toBeLessThan(20);
});

test.each([
  ["0", ""],
  ["-12", "SYMMETRY Swaps"],
  ["2^53 - 20", ""],
])("the values that are never reached change no result: from %s %s", async (first, config) => {
  expect(await expectSameSearch(counters(`(${first})`, config), {}, "", withoutWalks)).toBeGreaterThan(0);
});
