// An action that reaches a temporal operator through a parameter escapes the level check, so a formula may tell apart
// behaviours that differ only in stuttering steps.
import { describe, expect, test } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { check } from "../../../src/commands/api/index.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { modelOf } from "../../frontend/model/project.ts";

const operators = String.raw`---- MODULE Operators ----
Often(a) == []<>a
Finally(a) == <>[]a
Box(a) == []a
Respond(a, F) == [](a => F)
Either(a, F) == a \/ F
====`;

const ring = (fairness: string, property: string, names = "P") =>
  modelOf({
    "Operators.tla": operators,
    "M.tla": String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLE x
T == INSTANCE Operators
Inc == x' = (x + 1) % 3
Spec == x = 0 /\ [][Inc]_x /\ ${fairness}
P == ${property}
====`,
    "M.cfg": `SPECIFICATION Spec PROPERTY ${names}`,
  });

describe.each(["explore", "bounded", "diagrams", "proof"] as const)("%s", (engine) => {
  const alone = async (fairness: string, property: string) =>
    runRow(strategies[engine], await ring(fairness, property), { workers: 1, length: 4, crossCheck: false });

  test.each([
    ["T!Often(Inc)", "[]<>(x = 2)", 0],
    ["T!Often(Inc)", "<>[](x = 2)", 13],
    ["T!Often(~ENABLED <<Inc>>_x \\/ <<Inc>>_x)", "[]<>(x = 2)", 0],
    ["WF_x(Inc)", "T!Finally(x' = x)", 13],
    ["WF_x(Inc)", "T!Box([Inc]_x /\\ [x' < 3]_x)", 0],
    ["TRUE", "T!Finally(x' # x)", 13],
  ])("under %s, %s has the exit code %i", async (fairness, property, code) => {
    expect(exitCodeOf(await alone(fairness, property))).toBe(code);
  });

  test.each([
    ["WF_x(Inc)", "T!Finally(x' # x)"],
    ["WF_x(Inc)", "T!Box(x' # x)"],
    ["WF_x(Inc)", "T!Finally(<<Inc>>_x)"],
    ["WF_x(Inc)", "T!Respond(x' = x, [](x = 0))"],
    ["WF_x(Inc)", "T!Either(x' # x, [](x = 0))"],
    ["WF_x(Inc) /\\ T!Often(x' = x)", "<>[](x = 0)"],
  ])("under %s, only a stuttering step violates %s, which is unknown", async (fairness, property) => {
    expect((await alone(fairness, property)).verdict.kind).toBe("unknown");
  });
});

test.each([
  ["WF_x(Inc)", "T!Respond(x' = x, <>(x = 7))", 20],
  // the bounded search cannot tell that these conditions exclude each other
  ["T!Finally(Inc)", "T!Finally(x' # x)", 0],
])("under %s, plain check of %s ends with %i, and does not blame the size", async (fairness, property, code) => {
  const vetoes: unknown[] = [];
  const model = await ring(fairness, property);
  await runRow(strategies.proof, model, { workers: 1, onProgress: (p) => void vetoes.push(p.isErrorReachable) });
  expect(vetoes).not.toContain(true);
  const answer = await check(model, { workers: 1 });
  expect(exitCodeOf(answer)).toBe(code);
  expect(answer.details.diagnosis).toBeUndefined();
});

test("with keepGoing, the depth of the other checks is no claim about shorter counterexamples", async () => {
  const model = await ring("WF_x(Inc)", "T!Box(x' # x)\nQ == <>(x = 7)", "P Q");
  const answer = await check(model, { workers: 1, keepGoing: true });
  const text = toText({ ...answer, details: { ...answer.details, isShortest: false } }, { color: false, width: 120 });
  expect(text).toContain("A shorter counterexample may exist.");
});
