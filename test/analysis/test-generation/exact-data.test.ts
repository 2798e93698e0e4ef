// Branches, outcomes and calls that no walk finds, since they need one value among a billion.
import { expect, test } from "vitest";
import { suiteOf } from "./suite-of.ts";

const specOf = (action: string, more = "") => `Is(k) == 3 * k = 370368
Pick(k) == IF Is(k) THEN 1 ELSE 0
Set(v) == x' = v
Do(k) == ${action}
Also(k) == x' = 2 * Pick(k + 1)
Low == x < 2
Next == \\E k \\in 1..1000000000 : Do(k) ${more}`;
const call = (text: string) => expect.stringContaining(` ${text} `);

test.each([
  "IF Is(k) THEN x' = 1 ELSE x' = 0",
  "x' = CASE Is(k) -> 0 [] OTHER -> 0",
  "x = 0 /\\ Set(Pick(k))",
  "LET v == Pick(k)  A(n) == x' = n + v IN A(0)",
  "(~Is(k) \\/ k > 9) /\\ x' = 0",
  "x' = IF x = 2 /\\ Is(k) THEN 0 ELSE (x + 1) % 3",
])("the branches of %s", async (action) => {
  const { steps, missing } = await suiteOf(specOf(action), { goal: "branches" });
  expect(missing).toEqual([]);
  expect(steps).toContainEqual(call("Do(123456)"));
});

test("a shared operator has branches in each action, within the constraints", async () => {
  const text = specOf("x' = Pick(k)", "\\/ Also(k)");
  expect((await suiteOf(text, { goal: "branches" })).steps).toContainEqual(call("Also(123455)"));
  expect((await suiteOf(text, { goal: "branches" }, "CONSTRAINT Low")).missing).toEqual(["branch Also"]);
});

test("a branch whose path condition has no value hides no other", async () => {
  const text = specOf("x' = Pick(k) + [i \\in Nat |-> IF i = 1 THEN 7 ELSE 0][0]");
  expect((await suiteOf(text, { goal: "branches" })).steps).toContainEqual(call("Do(123456)"));
});

test.each([
  ["3 * k >= 370368 /\\ x' = 1", "Do(123456)"],
  ["x' = IF 3 * k < 370368 THEN 0 ELSE 1", "Do(123456)"],
  ["x' = IF k < 9 \\/ Is(k) THEN 0 ELSE 1", "Do(123456)"],
  ["x' = Cardinality({5, 370368} \\ {3 * k})", "Do(123456)"],
  ["IF x = 0 THEN x' = Pick(k) ELSE 7 * k > 700006 /\\ x' = 0", "Do(100001)"],
])("the outcomes of %s", async (action, wanted) => {
  const { steps, exitCode } = await suiteOf(specOf(action), { goal: "all", totalSteps: 40 });
  expect(steps).toContainEqual(call(wanted));
  expect(exitCode).toBe(0);
});

test("a witness whose argument leaves no mark in the state", async () => {
  expect((await suiteOf(specOf("x' = 1"), { witnesses: ["Do(424242)"] })).steps).toEqual(["0 Do(424242) 1"]);
});

const inner = `---- MODULE Inner ----
EXTENDS Integers
CONSTANTS Key, Amounts
VARIABLE y
Set(v) == y' = v
Try(k) == Set(IF 3 * k = Key THEN 1 ELSE 0)
Pay(k) == Set(IF 7 * k > 700006 THEN 1 ELSE 0)
Step == \\E k \\in Amounts : Try(k) \\/ Pay(k)
====`;
const instance = (key: string) => `INSTANCE Inner WITH y <- x, Amounts <- 1..1000000000, Key <- ${key}`;

test.each([
  ["a named instance", `I == ${instance("370368")}  Next == I!Step`, ""],
  ["an instance with a parameter", `I(c) == ${instance("c")}  Next == I(370368)!Step`, ""],
  [
    "overrides, as the Toolbox writes them",
    `CONSTANT C  ${instance("C")}  const_1 == 370368  Old == x' = x  def_ov_2 == Step  Next == Old`,
    "CONSTANTS C <- const_1 Old <- def_ov_2",
  ],
  [
    "VIEW, SYMMETRY and an action constraint",
    `CONSTANT P  ${instance("370368")}  Next == \\E p \\in P : Step  V == 0  S == Permutations(P)  Moves == x' # x`,
    "CONSTANT P = {a, b} VIEW V SYMMETRY S ACTION_CONSTRAINT Moves",
  ],
])("exact data behind %s", async (_, text, config) => {
  const { steps, missing } = await suiteOf(text, { goal: "all", totalSteps: 40 }, config, { "Inner.tla": inner });
  expect(missing).toEqual([]);
  for (const wanted of [/Try\(.*123456\)/, /Pay\(.*100001\)/])
    expect(steps).toContainEqual(expect.stringMatching(wanted));
});
