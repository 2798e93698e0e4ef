// TLC evaluates all parts of these formulas, although the result does not depend on the one that fails.
import { expect, test } from "vitest";
import { check, explore, prove } from "../../src/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const inner = String.raw`---- MODULE Inner ----
EXTENDS Integers
VARIABLE y
LOCAL Quotient == 6 \div (1 - y)
view == <<y, Quotient>>
====`;

const modelWith = (property: string, fairness = "TRUE") =>
  modelOfLines(
    [
      "VARIABLE x",
      "I == INSTANCE Inner WITH y <- x",
      "view == I!view",
      "Odd(i) == 6 \\div (i - 7 - x) < 9",
      "Up == x < 1 /\\ x' = x + 1",
      `Spec == x = 0 /\\ [][Up]_x /\\ ${fairness}`,
      `P == ${property}`,
    ],
    "SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE",
    { "Inner.tla": inner },
  );

const options = { workers: 1, crossCheck: false };

test.each([
  "[](0 \\in {i \\in 0..100 : Odd(i)})",
  "[](\\E j \\in {i \\in 0..1100 : Odd(i)} : j = 0)",
  "[](0 \\in {i \\in (0..100) \\ {3} : Odd(i)})",
  "[](0 \\in {i \\in {200} \\cup (0..100) : Odd(i)})",
  "[](0 \\in {i \\in Nat \\cap (0..100) : Odd(i)})",
  "[](0 \\notin {0, 7} \\ {i \\in Nat : Odd(i)})",
  "[](0 \\in {i \\in Nat : Odd(i)} \\cap (0..100))",
  "[][~UNCHANGED <<x, 6 \\div (1 - x)>>]_x",
  "[][<<Up>>_<<<<x, 1>>, view>>]_x",
])("both evaluators report the error in %s", async (property) => {
  const model = modelWith(property);
  expect((await explore(model, options)).verdict.kind).toBe("evaluation-error");
  expect((await check(model, { ...options, engines: ["bounded"] })).verdict.kind).toBe("evaluation-error");
});

test.each([
  ["WF_<<x, 6 \\div (1 - x)>>(Up)", "<>(x = 1)"],
  ["SF_<<x, view>>(Up)", "<>(x = 1)"],
  ["WF_x(6 \\div x = 1 /\\ Up)", "<>[]TRUE"],
])("no engine succeeds with the fairness %s and the property %s", async (fairness, property) => {
  const model = modelWith(property, fairness);
  expect((await explore(model, options)).verdict.kind).toBe("evaluation-error");
  expect((await check(model, { ...options, engines: ["bounded"] })).verdict.kind).toBe("unknown");
  const asInCheck = { ...options, besideOthers: true };
  expect((await prove(model, asInCheck)).verdict.kind).toBe("unknown");
});
