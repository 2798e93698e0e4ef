// Which evaluation error an action meets depends on the order in which it visits a set. The symbolic evaluator must use
// TLC's ascending order, also for elements that are symbolic.
import { expect, test } from "vitest";
import { problemOf } from "../fuzz/problem-of.ts";
import { boundedVerdict, explicitVerdict } from "./search-verdicts.ts";

const r = String.raw;

// x and y are symbolic integers, so the encoding of {x, y} is not sorted. Only the element y divides by zero, and x
// ends the evaluation if it comes first. Each pair of Next and an invariant runs with both orders.
test.each(
  [
    ["UNCHANGED <<x, y>>", r`ENABLED (\E k \in {x, y} : 1 \div (k - y) < 2 /\ x' = k)`],
    ["UNCHANGED <<x, y>>", r`ENABLED (x' \in {x, y} /\ 1 \div (x' - y) < 2)`],
    ["UNCHANGED <<x, y>>", r`~ENABLED (\A k \in {x, y} : 1 \div (k - y) > 2 /\ x' = k)`],
    [r`\A k \in {x, y} : 1 \div (k - y) > 2 /\ x' = k /\ y' = k`, "TRUE"],
  ].flatMap(([next, invariant]) => [
    [next, invariant, "x > y", "evaluation-error"],
    [next, invariant, "x < y", "holds"],
  ]),
)("an action evaluates the least element first: %s, %s, where %s", async (next, invariant, relation, verdict) => {
  const spec = r`---- MODULE Spec ----
EXTENDS Integers
VARIABLES x, y
Init == x \in 0..400 /\ y \in 0..400 /\ x + y = 3 /\ ${relation}
Next == ${next}
Inv == ${invariant}
====`;
  const problem = problemOf(spec, "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE");
  expect([await boundedVerdict(problem), await explicitVerdict(problem)]).toEqual([verdict, verdict]);
});
