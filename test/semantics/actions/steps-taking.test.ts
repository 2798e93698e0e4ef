// The actions of Next, and the steps that take them.
import { assert, expect, test } from "vitest";
import { check, tests } from "../../../src/commands/api/index.ts";
import { literal } from "../../../src/core/ir/build.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { takenAction } from "../../../src/semantics/actions/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const common = [
  "VARIABLE x",
  "---- MODULE Inner ----\nVARIABLE v\nPut(n) == v' = n\nStep == v = 1 /\\ Put(2)\n====",
  "I == INSTANCE Inner WITH v <- x",
  "Init == x = 0  Low == x < 1  Zero == x' = 0  To(n) == x' = n  Up == x < 2 /\\ x' = x + 1",
  "When(c, A) == c /\\ A  Each(Op(_)) == \\E i \\in 0..2 : Op(i)",
];
const modelOf = (text: string) => modelOfLines([...common, text], "INIT Init NEXT Next CHECK_DEADLOCK FALSE");

/** Returns the steps within 0..2 that take the action: "01" is the step from 0 to 1. */
function stepsOf(text: string, name: string, args: readonly number[]): string | null {
  const { problem } = pose(modelOf(text));
  assert(problem !== null);
  const taken = takenAction(problem, name, args.map(literal));
  if (taken === null) return null;
  const evaluator = createEvaluator(problem.program);
  const steps = [0, 1, 2].flatMap((from) =>
    [0, 1, 2].filter((to) => evaluator.step(taken.expr, [from], [to])).map((to) => `${from}${to}`),
  );
  return [...steps, ...(taken.isPartial ? ["and more"] : [])].join(" ");
}

test.each([
  ["Next == To(0) \\/ (x = 2 /\\ Zero)", "Zero", [], "20"],
  ["Next == Zero /\\ x = 1", "Zero", [], "10"],
  ["Turn == Up \\/ (x = 2 /\\ x' = 0)  Next == Turn", "Turn", [], "01 12 20"],
  ["Next == IF Low THEN Up ELSE Zero", "Zero", [], "10 20"],
  ["Next == CASE Low -> Up [] x < 2 -> Zero", "Zero", [], "10"],
  ["Next == LET a == Zero  b(n) == x = n /\\ a IN b(1) \\/ Up", "Zero", [], "10"],
  ["Next == When(x > 0, When(x < 2, Zero))", "Zero", [], "10"],
  ["Next == Each(LAMBDA a : Each(LAMBDA b : x = a /\\ a < b /\\ To(b)))", "To", [2], "02 12"],
  ["At(n, F(_)) == F(x = n /\\ Zero)  Next == At(1, LAMBDA a : At(2, LAMBDA b : a))", "Zero", [], "10"],
  ["Next == (Low => Zero) /\\ x' \\in 0..2", "Zero", [], "00"],
  ["Next == x' \\in 0..2 /\\ \\A n \\in 1..x : To(n)", "To", [], "11"],
  ["Next == <<Zero>>_x", "Zero", [], "10 20"],
  ["Next == [Up]_x", "Up", [], "01 12"],
  ["Next == Up \\cdot (Up \\/ Zero)", "Zero", [], "00 10"],
  ["Next == x > 0 /\\ To(2 \\div x)", "To", [1], "21"],
  ["Pick == \\E a, b \\in 0..2 : x = a /\\ x' = b  Next == Pick", "Pick", [2, 1], "21"],
  ["Next == I!Step", "I!Put", [], "12"],
  ["Next == I!Step", "Put", [2], "12"],
  ["Step == Up  Next == Step \\/ I!Step", "Step", [], "01 12"],
  ["RECURSIVE R(_)  R(n) == n < 2 /\\ (To(n) \\/ R(n + 1))  Next == R(0) \\/ (Low /\\ To(2))", "To", [], "02 and more"],
  ["Next == To(1)", "To", [1, 2], null],
  ["Next == Low /\\ Up", "Low", [], null],
  ["Can == ENABLED Up  Next == Can /\\ Zero", "Can", [], null],
  ["Next == ENABLED Up /\\ Zero /\\ ~Up", "Up", [], null],
])("in %s, the steps of %s %j", (text, name, args, expected) => {
  expect(stepsOf(text, name, args)).toBe(expected);
});

test.each([
  "Act(n) == LET m == n IN x = m /\\ x' = 0",
  "Act(n) == IF x = n THEN Zero ELSE FALSE",
  "Act(n) == CASE x = n -> Zero [] OTHER -> FALSE",
  "Act(n) == \\A m \\in {n} : x = m /\\ x' = 0",
  "Act(n) == (x = n /\\ x' = 0) \\/ (x = n /\\ x' = 1)",
  "Act(n) == LET go(m) == x = m /\\ x' = 0 IN go(n)",
])("%s is an action", async (text) => {
  for (const [n, dead] of [
    [2, []],
    [7, ["Act"]],
  ] as const) {
    const model = modelOf(`${text}  Next == LET act == Act(${n}) IN Up \\/ act`);
    for (const engine of ["explore", "diagrams"] as const) {
      const { details } = await check(model, { engines: [engine], workers: 1 });
      expect(details.untaken).toMatchObject(dead.map((name) => ({ name, steps: null })));
    }
    const goals = (text.includes("Zero") ? ["Zero", "Act"] : ["Act"]).map((name) => ({ name }));
    const missing = dead.length > 0 ? goals : [];
    const behaviours = [{ covers: { length: 1 + goals.length - missing.length } }];
    expect(await tests(model)).toMatchObject({ report: { behaviours, missing } });
  }
});

test.each([
  ["Next == Up \\/ At(7) \\/ (Low /\\ At(1))", ["At"]],
  ["Outer == Low /\\ At(0)  Next == Up \\/ At(7) \\/ Outer", []],
  ["Turn == Up \\/ (x = 7 /\\ x' = 0)  Next == Turn", []],
  ["Outer == /\\ Up\nNext == Outer", []],
])("in %s, the dead actions are %j", async (text, dead) => {
  const { details } = await check(modelOf(`At(n) == x = n /\\ x' = 0  ${text}`), { engines: ["explore"], workers: 1 });
  expect(details.untaken).toMatchObject(dead.map((name) => ({ name, steps: null })));
});
