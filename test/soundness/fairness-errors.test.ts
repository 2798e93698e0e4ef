// The explicit search reports an evaluation error in a fairness condition or a temporal property, as TLC does, even
// if the verdict does not depend on that value.
import { expect, test } from "vitest";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { Translator } from "../../src/semantics/temporal/translate.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { explore } from "../../src/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const counter = String.raw`---- MODULE Counter ----
EXTENDS Integers
VARIABLE y
LOCAL Quotient(n) == 6 \div n
Step(n) == y < 3 /\ Quotient(n) > 0 /\ y' = y + 1
====`;

const modelWith = (fairness: string, property = "<>(x = 1)") =>
  modelOfLines(
    [
      "VARIABLE x",
      "C == INSTANCE Counter WITH y <- x",
      "Up(n) == x < 3 /\\ 6 \\div n > 0 /\\ x' = x + 1",
      "Next == \\E n \\in 1..2 : Up(n) \\/ C!Step(n)",
      `Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next) /\\ ${fairness}`,
      `P == ${property}`,
    ],
    "SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE",
    { "Counter.tla": counter },
  );

test.each([
  ["WF_x(1 \\div x = 1 /\\ Next)", undefined],
  ["SF_x(1 \\div x = 1 /\\ Next)", undefined],
  ["WF_x(x' = x + 1 /\\ x < 3 /\\ 1 \\div (x' - 2) < 5)", undefined],
  ["WF_<<x, 1 \\div x>>(Next)", undefined],
  ["\\A n \\in 0..2 : WF_x(Up(n))", undefined],
  ["\\A n \\in 0..2 : SF_x(C!Step(n))", undefined],
  ["WF_x(\\E n \\in 0..2 : Up(n))", undefined],
  ["TRUE", "<>[](6 \\div x = 2)"],
])("an error is reported with the fairness %s and the property %s", async (fairness, property) => {
  expect((await explore(modelWith(fairness, property), { workers: 1 })).verdict.kind).toBe("evaluation-error");
});

test("an error is reported if the search finds a lasso without meeting it, but its replay does", async () => {
  const lines = [
    "VARIABLES x, y",
    "vars == <<x, y>>",
    "Jump == ~y /\\ x' \\in 0..2 /\\ y' = TRUE",
    "Turn == x' = (x + 1) % 3 /\\ y' = y",
    "Spec == x \\in 0..1 /\\ y = FALSE /\\ [][Jump \\/ Turn]_vars /\\ WF_vars(Jump) /\\ WF_vars(Turn)",
    "P == <>[](2 \\div (2 - x) = 1)",
  ];
  const { verdict } = await explore(modelOfLines(lines, "SPECIFICATION Spec PROPERTY P"), { workers: 1 });
  expect(verdict).toMatchObject({ kind: "evaluation-error", property: "P" });
});

test.each([
  ["\\A n \\in 1..2 : WF_x(Up(n))", true],
  ["SF_x(Up(1) \\/ C!Step(1 + 1))", true],
  ["WF_x(\\E n \\in {2} : C!Step(n))", true],
  ["WF_x(Up(3))", false],
  ["WF_x(x > 0 /\\ 1 \\div x >= 0 /\\ Next)", false],
])("%s has no error, and is known not to have one: %s", async (fairness, isKnown) => {
  const model = modelWith(fairness);
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe("holds");
  const problem = pose(model).problem ?? expect.unreachable();
  const translator = new Translator(problem.program, createEvaluator(problem.program), problem.next);
  for (const f of problem.fairness) translator.translate(f, true);
  expect(translator.evaluable.size === translator.atoms.length).toBe(isKnown);
});
