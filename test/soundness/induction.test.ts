// The induction check covers every state of its candidate.
import { expect, test } from "vitest";
import { induct } from "../../src/commands/api/induct.ts";
import { modelOfLines } from "./model-of-lines.ts";

/** Returns the verdict of `induct` for the candidate `y \in 0..2 /\ candidate`. */
async function check(init: string, next: string, candidate: string): Promise<string> {
  const lines = ["VARIABLES x, y", `Init == ${init}`, `Next == ${next}`, `Ind == y \\in 0..2 /\\ ${candidate}`];
  return (await induct(modelOfLines(lines, "INIT Init NEXT Next"), { candidate: ["Ind"], workers: 1 })).verdict.kind;
}

// y leaves its range once x has two elements, so no candidate is an invariant. An encoding that cut x too short would
// prove it.
test.each([
  ["Len(x) <= 2", "violated"],
  ["Len(x) \\in 0..2", "violated"],
  ["\\A i \\in {1} : Len(x) <= 2", "violated"],
  ["Len(x) \\in Nat", "violated"],
  ["Len(x) \\in 0..y", "violated"],
  ["Len(x) \\in 0..y /\\ Len(x) <= 2", "violated"],
  ["\\A i \\in {} : Len(x) <= 1", "violated"],
  ["\\A i \\in y..1 : Len(x) <= 1", "violated"],
])("the length bound %s loses no state: %s", async (bound, expected) => {
  const next = "IF Len(x) < 2 THEN x' = Append(x, 1) /\\ y' = 2 ELSE x' = x /\\ y' = 3";
  expect(await check("x = <<>> /\\ y = 2", next, `x \\in Seq({1}) /\\ ${bound}`)).toBe(expected);
});

test.each([
  ["\\A i \\in 1..2 : Len(x[i][i]) = 0", "violated"],
  ["\\A i, j \\in 1..2 : Len(x[i][j]) <= 1", "violated"],
])("the length bound %s loses no state of a matrix: %s", async (bound, expected) => {
  const init = "x = [i \\in 1..2 |-> [j \\in 1..2 |-> <<>>]] /\\ y = 0";
  const next = "x' = [x EXCEPT ![1][2] = <<1>>] /\\ y' = 3 * Len(x[1][2])";
  expect(await check(init, next, `x \\in [1..2 -> [1..2 -> Seq({1})]] /\\ ${bound}`)).toBe(expected);
});

// Columns: a value of x from which y leaves its range, a type of x that includes it, and the verdict. No row may be
// proved.
test.each([
  ['"a"', "x \\in STRING", "violated"],
  ['"a"', "x \\in IF y = 0 THEN STRING ELSE {}", "violated"],
  ['"a"', 'x \\in {"b"} \\union STRING', "violated"],
  ['"a"', 'IF y = 0 THEN x \\in STRING ELSE x = "b"', "violated"],
  ["{1}", "x \\subseteq Nat", "violated"],
  ["{1}", "x \\in {{}} \\union SUBSET Nat", "violated"],
  ["{[n |-> 1]}", "x \\subseteq [n : Nat]", "violated"],
  ["{1}", "x \\subseteq 0..3 /\\ x \\subseteq Nat", "violated"],
  ["1", "x \\in {n + 1 : n \\in 0..3}", "violated"],
  ["<<1>>", "(x = <<>> \\/ x \\in Seq({1}))", "violated"],
  ["1", "x \\in {n \\in 0..3 : 6 \\div n > 1}", "evaluation-error"],
])("the state x = %s is not lost from %s: %s", async (value, type, expected) => {
  const next = `x' = x /\\ y' = IF x = ${value} THEN 3 ELSE y`;
  expect(await check(`x = ${value} /\\ y = 0`, next, type)).toBe(expected);
});

test.each([
  ["y \\in 0..1 /\\ x = 1 \\div y", "evaluation-error"],
  ["y \\in 0..1 /\\ (y = 1 \\/ x = 1)", "evaluation-error"],
  ['y = 0 /\\ x = 0 /\\ Assert(y = 1, "no")', "assert"],
  ["y \\in 0..1 /\\ y > 0 /\\ x = 1 \\div y", "proved"],
])("the initial predicate %s gives %s", async (init, expected) => {
  expect(await check(init, "UNCHANGED <<x, y>>", "x \\in 0..2")).toBe(expected);
});

test("k-induction checks a first step that violates an action constraint", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = 5", "Kept == x' # 5", "Ind == x = 0", "Safe == x < 5"];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe ACTION_CONSTRAINT Kept");
  expect((await induct(model, { candidate: ["Ind"], length: 2, workers: 1 })).verdict.kind).toBe("violated");
});

test("an invariant in the candidate must hold after a step outside an action constraint", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = x + 1", "Kept == x' < 2", "Safe == x \\in 0..1"];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe ACTION_CONSTRAINT Kept");
  const results = [];
  for (const safety of [undefined, ["TRUE"]]) {
    const { verdict, obligations } = await induct(model, { candidate: ["Safe"], safety, workers: 1 });
    const invariant = obligations?.find(({ kind, name }) => kind === "invariant" && name === "Safe");
    results.push(`${verdict.kind} ${invariant?.result.status}`);
  }
  expect(results).toEqual(["violated violated", "proved unchecked"]);
});

test("a step that only long sequences allow is not overlooked", async () => {
  const next = "Len(x) > 6 /\\ x' = x /\\ y' = 3";
  expect(await check("x = <<1, 1, 1, 1, 1, 1, 1>> /\\ y = 0", next, "x \\in Seq({1})")).toBe("unknown");
});
