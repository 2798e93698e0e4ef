import { expect, test } from "vitest";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { hashValue } from "../../src/core/value/hash.ts";
import { abandonAfter, giveUp, muteWork, spend, ticksPerSecond, workwatch } from "../../src/runtime/index.ts";
import { problemOf } from "../fuzz/problem-of.ts";

function work(seconds: number): "done" {
  for (let i = 0; i < 1000; i++) spend((seconds * ticksPerSecond) / 1000);
  return "done";
}

test("a computation ends at its limit, also while its work is muted", () => {
  expect([abandonAfter(1, () => work(1)), abandonAfter(1, () => work(1.01))]).toEqual(["done", undefined]);
  const unmute = muteWork();
  const result = abandonAfter(1, () => work(2));
  unmute();
  expect(result).toBeUndefined();
});

test("work that was counted in advance is charged up to the limit, and does not end the outer computation", () => {
  const worked = workwatch();
  expect(abandonAfter(2, () => [abandonAfter(1, () => spend(20 * ticksPerSecond)), work(0.5)])).toEqual([
    undefined,
    "done",
  ]);
  expect(worked()).toBeCloseTo(1.5);
});

test("an outer limit ends the inner computation too, and giveUp only the innermost", () => {
  expect(abandonAfter(1, () => [abandonAfter(5, () => work(2))])).toBeUndefined();
  expect(abandonAfter(1, () => [abandonAfter(5, giveUp)])).toEqual([undefined]);
});

test("a limit of bytes ends a computation that counts that many, or that V8 refuses", () => {
  expect(abandonAfter({ seconds: 10, bytes: 1e6 }, () => work(1))).toBeUndefined();
  expect(abandonAfter({ seconds: 10, bytes: Infinity }, () => "x".repeat(2 ** 31))).toBeUndefined();
});

test.each([
  ["joining strings", '"ab"', String.raw`v \o v`, 19],
  ["a power", "3", "v ^ 500000", 1],
  ["a sum of large integers", "2 ^ 1000", "v + v", 200],
  ["ToString", '"ab"', "ToString(<<v, v>>)", 11],
])("%s counts by its size", (_, first, next, times) => {
  const text = `---- MODULE Spec ----
EXTENDS Integers, Sequences, TLC
VARIABLE x
RECURSIVE Repeat(_, _)
Repeat(v, n) == IF n = 0 THEN v ELSE LET w == ${next} IN IF w = w THEN Repeat(w, n - 1) ELSE w
Init == x = Repeat(${first}, ${times})
Next == x' = x
====`;
  const { program, init } = problemOf(text, "INIT Init NEXT Next");
  const worked = workwatch();
  if (init !== null) createEvaluator(program).visitInitial(init, () => {});
  expect(worked() * ticksPerSecond).toBeGreaterThan(100_000);
});

test.each([["x".repeat(2 ** 20)], [2n ** 500_000n]])("hashing counts by the size of a scalar (%#)", (value) => {
  expect(abandonAfter(0.001, () => hashValue(value))).toBeUndefined();
});
