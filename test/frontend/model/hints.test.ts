// The hints for common mistakes in a model.
import { expect, test } from "vitest";
import { readExpectations } from "../../../src/commands/suite/read-expectations.ts";
import { check } from "../../../src/index.ts";
import { behaviour, modelOf, run } from "./project.ts";

const start = ["EXTENDS Naturals", "VARIABLE x", "Init == x = 0", "Step == x < 2 /\\ x' = x + 1"];
const noValue = "NoVal == CHOOSE v : v \\notin {1}";
const inner = ["VARIABLE y", noValue, "Start == y = 0", "Move == y' = 1", "Clear == y' = NoVal"];

test.each<[lines: readonly string[], hint: string]>([
  [[...start, "Next == IF Step THEN TRUE ELSE UNCHANGED x"], "test ENABLED A"],
  [[...start, "Next == CASE Step -> TRUE [] OTHER -> UNCHANGED x"], "test ENABLED A"],
  [[...start, "Next == ~Step /\\ UNCHANGED x"], "test ENABLED A"],
  [[...start, "Next == x' > 0 /\\ Step"], "assign the variable first"],
  [[...start, "Grows == x' > x", "Next == (IF Grows THEN TRUE ELSE FALSE) /\\ Step"], "assign the variable first"],
  [[...start, "I == INSTANCE Inner WITH y <- x + 1", "Next == I!Move"], "an expression for the variable 'I!y'"],
  [
    ["VARIABLE x", "INSTANCE Inner WITH y <- x.a", "Init == Start", "Next == Move"],
    "an expression for the variable 'y'",
  ],
  [
    [...start, "I(n) == INSTANCE Inner WITH y <- <<x>>[n]", "Next == I(1)!Move"],
    "an expression for the variable 'I!y'",
  ],
  [[...start, noValue, "Next == x' = NoVal"], "CONSTANT NoVal = NoVal"],
  [[...start, "I == INSTANCE Inner WITH y <- x", "Next == I!Clear"], "CONSTANT NoVal = [Inner] NoVal"],
  [[...start, "Next == x' = CHOOSE v : v > x"], "bound the variable with a set"],
])("the evaluation error in %j has a hint", async (lines, hint) => {
  const project = { "M.tla": lines, "Inner.tla": inner };
  expect((await run(project)).diagnostics[0].hint).toContain(hint);
  const { verdict } = await check(await modelOf(project), { workers: 1 });
  // `check` reports an unbounded CHOOSE as `unknown`, with the hint in its detail
  const isLimit = /^(CONSTANT|bound)/.test(hint);
  expect(verdict).toHaveProperty(isLimit ? "detail" : "diagnostic.hint", expect.stringContaining(hint));
  // a hint that is a configuration entry must solve the problem
  if (hint.startsWith("CONSTANT"))
    expect((await run({ ...project, "M.cfg": `${behaviour} ${hint}` })).summary).toBe("0");
});

test.each<[line: string, hint: string]>([
  ["SYMMETRY Permutations(S)", "define Symmetry == Permutations(S) in the spec, and write SYMMETRY Symmetry"],
  ["VIEW <<x>>", "define Formula == <<x>> in the spec, and write VIEW Formula"],
  ["CONSTRAINT x < 3\n  Init", "define Formula == x < 3 in the spec, and write CONSTRAINT Formula"],
])("an expression in the configuration gets a hint: %j", async (line, hint) => {
  const { diagnostics } = await run({ "M.tla": [...start, "Next == Step"], "M.cfg": `${line}\n${behaviour}` });
  expect(diagnostics).toMatchObject([{ code: "E342", hint }]);
});

// `^` marks where the error must be reported.
test.each([
  '{\n "models": {\n  "A.cfg": {},\n ^}\n}',
  '{\n "models": {\n  "A.cfg": {}\n  ^"B.cfg": {} } }',
  '{\n "models": { "A.cfg": { "verdict": ^holds } } }',
  '{\r\n "models": { "A.cfg": { "actions": ["A",\r\n ^] } } }',
  '{\n ^// comment\n "models": {} }',
  '{\n "models":^\n',
])("the syntax error of talus.json %j", (marked) => {
  const { diagnostics } = readExpectations("talus.json", marked.replace("^", ""));
  expect(diagnostics).toMatchObject([{ code: "E741", span: { start: marked.indexOf("^") } }]);
});

test.each(["WF(Step)", "SF(x, Step)"])("%s lacks a subscript", async (fairness) => {
  const { diagnostics } = await run({ "M.tla": [...start, `Spec == Init /\\ [][Step]_x /\\ ${fairness}`] });
  expect(diagnostics.map(({ message }) => message)).toEqual([expect.stringContaining("F has no subscript")]);
});
