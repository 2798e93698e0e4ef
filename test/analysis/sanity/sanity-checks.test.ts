// Warnings about fairness that Next does not allow (W621), and about shadowed arms of a CASE (W622).
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { check, explore, prove } from "../../../src/commands/api/index.ts";
import { shadowedArms } from "../../../src/analysis/sanity/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { Budget, workwatch } from "../../../src/runtime/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

/** Returns the text at which each warning with this code points. */
const marked = ({ warnings, model }: Checked, wanted: string): readonly (string | undefined)[] =>
  warnings
    .filter(({ code }) => code === wanted)
    .map(({ span }) => model.sources.get(span.file)?.slice(span.start, span.end));

const inner = `---- MODULE Inner ----
EXTENDS Naturals
CONSTANT Top
VARIABLE v
Skip == v = Top /\\ v' = 1
Fair == WF_v(Skip)
Pick == CASE v >= Top -> v' = 0 [] v = 2 -> v' = 1 [] OTHER -> v' = v + 1
====`;

const lift = (next: string, fairness: string, config = "PROPERTY Live") =>
  modelOfLines(
    [
      "VARIABLE x",
      "I(n) == INSTANCE Inner WITH v <- x, Top <- n",
      "Up == x < 3 /\\ x' = x + 1  Down == x > 0 /\\ x' = 0  Jump(n) == x = 3 /\\ x' = n  Wide == x' \\in 0..9",
      `Next == Up \\/ Down \\/ ${next}`,
      `Spec == x = 0 /\\ [][Next]_x /\\ ${fairness}`,
      "Live == <>(x = 0)  Low == x < 3  Settles == <>[]Low",
    ],
    `SPECIFICATION Spec ${config}`,
    { "Inner.tla": inner },
  );

test.each([
  ["missing from Next", "FALSE", "SF_x(Jump(1))", ["SF_x(Jump(1))"]],
  ["missing for some arguments", "Jump(1)", "\\A n \\in 0..2 : WF_x(Jump(n))", ["WF_x(Jump(n))"]],
  ["under a further guard", "(x = 7 /\\ Jump(1))", "WF_x(Up) /\\ LET A == Jump(1) IN WF_x(A)", ["WF_x(A)"]],
  ["of an instance", "FALSE", "I(3)!Fair", ["WF_v(Skip)"]],
  ["in Next", "Jump(1)", "SF_x(Jump(1))", []],
  ["under a guard that it implies", "(x > 0 /\\ Jump(1))", "SF_x(Jump(1))", []],
  ["with the steps of another action", "FALSE", "WF_x(Jump(0))", []],
  ["with more steps than Next", "FALSE", "WF_x(Wide)", []],
  ["never enabled", "FALSE", "I(9)!Fair", []],
])("a fair action that is %s", async (_, next, fairness, expected) => {
  const answer = await explore(lift(next, fairness), { workers: 1 });
  expect([exitCodeOf(answer), marked(answer, "W621")]).toEqual([0, expected]);
});

test.each([
  ["no temporal property rests on it", "SF_x(Jump(1))", ""],
  ["a constraint has cut off its step", "WF_x(x = 2 /\\ x' = 3)", "PROPERTY Live CONSTRAINT Low"],
])("fairness gets no warning if %s", async (_, fairness, config) => {
  const answer = await explore(lift("FALSE", fairness, config), { workers: 1 });
  expect([exitCodeOf(answer), marked(answer, "W621")]).toEqual([0, []]);
});

test("the fair actions that are parts of Next take none of the work for a stray one", async () => {
  const model = modelOfLines(
    [
      "VARIABLE x",
      "Step(n) == x < 1000 /\\ x % 100 = n /\\ x' = x + 1  Back == x = 1000 /\\ x' = 0  Stray == x = 1000 /\\ x' = 1",
      "Next == Back \\/ \\E n \\in 0..99 : Step(n)",
      "Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Stray) /\\ \\A n \\in 0..99 : WF_x(Step(n))  Live == <>(x = 0)",
    ],
    "SPECIFICATION Spec PROPERTY Live",
  );
  expect(marked(await explore(model, { workers: 1 }), "W621")).toEqual(["WF_x(Stray)"]);
});

test.each([check, prove])("adding the stray action to Next shows that the property is false (%#)", async (run) => {
  const before = await run(lift("FALSE", "SF_x(Jump(1))", "PROPERTY Settles"), { workers: 1 });
  expect(before.warnings.find(({ code }) => code === "W621")?.message).toContain("Jump(1) is enabled after 3 steps");
  const after = await run(lift("Jump(1)", "SF_x(Jump(1))", "PROPERTY Settles"), { workers: 1 });
  expect([before, after].map(exitCodeOf)).toEqual([0, 13]);
});

const counter = (next: string, config = "") =>
  modelOfLines(
    [
      "VARIABLE x",
      "I(n) == INSTANCE Inner WITH v <- x, Top <- n",
      `Init == x = 0  Low == x < 2  Even == x % 2 = 0  Next == ${next}`,
    ],
    `INIT Init NEXT Next ${config}`,
    { "Inner.tla": inner },
  );

test.each([
  ["a repeated guard", "CASE x = 0 -> x' = 2 [] x = 0 -> x' = 1 [] OTHER -> x' = 0", ["x = 0"]],
  ["a stronger guard", "CASE x < 4 -> x' = x + 1 [] x = 2 -> x' = 9 [] OTHER -> x' = 0", ["x = 2"]],
  ["a value", "x' = CASE x < 2 -> x + 1 [] x = 2 -> 0 [] x \\in {1, 2} -> 7", ["x \\in {1, 2}"]],
  ["parameters", "LET F(n) == CASE n > 0 -> n [] n > 1 -> 9 IN \\E d \\in 1..2 : x' = F(d)", ["n > 1"]],
  ["a primed guard", "x' \\in 0..1 /\\ CASE x' >= 0 -> TRUE [] x' = 1 -> FALSE", ["x' = 1"]],
  ["an instance", "I(2)!Pick", ["v = 2"]],
  ["an instance that takes the arm", "I(2)!Pick \\/ I(3)!Pick", []],
  ["priorities", "CASE x = 2 -> x' = 0 [] x < 3 -> x' = x + 1", []],
  ["a default that is never needed", "CASE x = 0 -> x' = 1 [] x = 1 -> x' = 0 [] x > 5 -> x' = 0", []],
  ["a guard that needs the earlier one", "CASE x = 0 -> x' = 0 [] 4 \\div x = 2 -> x' = 1", []],
])("the shadowed arms of a CASE with %s", async (_, next, expected) => {
  const answer = await explore(counter(next), { workers: 1 });
  expect([exitCodeOf(answer), marked(answer, "W622")]).toEqual([0, expected]);
});

test.each([
  ["x < 10^9 -> x' = x + 1 [] x >= 0 -> x' = 0", []],
  ["x >= 0 -> x' = x + 1 [] x >= 0 -> x' = 0", ["x >= 0"]],
])("without all states, only a repeated guard is reported: %s", async (arms, expected) => {
  const answer = await withTuning({ "goals.min.search": 0.01 }, () => explore(counter(`CASE ${arms}`), { depth: 3 }));
  expect(marked(answer, "W622")).toEqual(expected);
});

test("the warning names the constraint beyond which the arm may be taken", async () => {
  const model = counter("CASE x < 5 -> x' = x + 1 [] x > 0 -> x' = 0", "CONSTRAINT Low");
  const { warnings } = await explore(model, { workers: 1 });
  expect(warnings.find(({ code }) => code === "W622")?.message).toMatch(/under CONSTRAINT Low$/);
});

test("a disjunction takes the outcome that the CASE has hidden", async () => {
  const codes: number[] = [];
  for (const next of ["CASE TRUE -> x' = 2 [] TRUE -> x' = 1", "x' = 2 \\/ x' = 1"])
    codes.push(exitCodeOf(await explore(counter(next, "INVARIANT Even"), { workers: 1 })));
  expect(codes).toEqual([0, 12]);
});

test("the search for a shadowed arm is left out if all states are out of reach", () => {
  const { problem } = pose(counter("CASE x < 10^9 -> x' = x + 1 [] x >= 0 -> x' = 0"));
  const workOf = (generated: number): number => {
    const worked = workwatch();
    if (problem !== null) shadowedArms(problem, { budget: new Budget(), workSeconds: 0.05 }, generated);
    return worked();
  };
  expect(workOf(10 ** 9)).toBeLessThan(workOf(0) / 10);
});
