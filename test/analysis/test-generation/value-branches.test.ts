// Branch coverage includes IF and CASE inside expressions that compute a value.
import { expect, test } from "vitest";
import { tests } from "../../../src/commands/api/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

/** Returns the lengths of the generated tests, then the uncovered branches. `conjunct` is part of an action that counts
 *  `n` from 0 to 4. */
async function check(conjunct: string): Promise<string> {
  const spec = `---- MODULE M ----
EXTENDS Integers
VARIABLES n, x
Init == n = 0 /\\ x = 0
Min(a, b) == IF a < b THEN a ELSE b
RECURSIVE Down(_)
Down(k) == IF k > 3 THEN Down(k - 1) ELSE IF k = 3 THEN 7 ELSE 8
Set(v) == x' = v
Step == n' = (n + 1) % 5 /\\ ${conjunct}
Next == Step
====`;
  const answer = await tests(readModel({ spec: "M.tla" }, memoryHost({ "M.tla": spec })), { goal: "branches" });
  if (answer.kind === "checked") throw new Error(answer.warnings[0].message);
  const { behaviours, missing } = answer.report;
  const word = answer.sampled === undefined ? "never" : "undecided";
  return [
    ...behaviours.map(({ trace }) => trace.states.length - 1),
    ...missing.map(({ span }) => `${word} ${spec.slice(span.start, span.end)}`),
  ].join(", ");
}

// For example, "2, never 7" means that one test of 2 steps is generated, and that the arm `7` is unreachable.
test.each<[conjunct: string, expected: string]>([
  ["x' = IF n > 0 THEN x ELSE x + 1", "2"],
  ["x' = IF n = 2 THEN 0 ELSE 0", "3"],
  ["x' = 1 + (IF n' = 2 THEN (IF n = 0 THEN 7 ELSE 8) ELSE 9)", "2, never 7"],
  ["x' = CASE n < 2 -> 7 [] n = 1 -> 8 [] OTHER -> 9", "3, never 8"],
  ["CASE n < 2 -> x' = 7 [] OTHER -> x' = 9", "3"],
  ["x' \\in IF n = 1 THEN {7} ELSE {8}", "2"],
  ["x' = [<<n>> EXCEPT ![1] = @ + 1, ![1] = IF @ = 3 THEN 7 ELSE 8][1]", "3"],
  ["\\E f \\in {[i \\in 2..3 |-> IF i = n THEN 7 ELSE 8]} : x' = f[2]", "3"],
  ["x' = Min(n, 3)", "4"],
  ["x' = Down(n)", "5"],
  ["Set(IF n = 2 THEN 7 ELSE 8)", "3"],
  ["LET v == IF n = 0 THEN 7 ELSE 8 IN IF n = 0 THEN x' = 0 ELSE x' = v /\\ v > 0", "2, never 7"],
  ["LET F(k) == IF k = 2 THEN 7 ELSE 8 IN x' = F(n)", "3"],
  ["x' = IF n > 0 /\\ (IF 4 \\div n = 2 THEN TRUE ELSE FALSE) THEN 7 ELSE 8", "3"],
  ["x' = (IF n = 1 THEN 7 ELSE 8) /\\ n = 0", "1, never 7"],
  ["x' = [i \\in Nat |-> IF i = 1 THEN 7 ELSE 8][n]", "1, undecided 7, undecided 8"],
])("the branches of %s", async (conjunct, expected) => expect(await check(conjunct)).toBe(expected));
