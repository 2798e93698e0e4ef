// Messages say what the user needs and no more than is true, and their advice helps.
import { expect, test } from "vitest";
import { GoalTable } from "../../../src/analysis/goals/index.ts";
import { invariant } from "../../../src/base/invariant.ts";
import { nextCommand } from "../../../src/apps/cli/next-command.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import { type Checked, exitCodeOf, leadSentence } from "../../../src/commands/answer/index.ts";
import { check, explore } from "../../../src/commands/api/index.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { actionReport } from "../../../src/commands/stages/goals/action-report.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const textOf = (answer: Checked, verbose = false): string => toText(answer, { color: false, width: 120, verbose });

const counter = (config: string, ...lines: readonly string[]) =>
  modelOfLines(
    [
      "VARIABLE x",
      "Init == x = 0  Next == x' = (x + 1) % 9  Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
      "Low == x < 3  Lower == x < 2  Slow == x' < 3  Rises == [][x' < 3]_x",
      ...lines,
    ],
    `SPECIFICATION Spec ${config}`,
  );

test.each([
  ["CONSTRAINT Low INVARIANT Low", "State 4 is outside CONSTRAINT Low.", true],
  ["CONSTRAINT Low PROPERTY Rises", "State 4 is outside CONSTRAINT Low.", false],
  ["ACTION_CONSTRAINT Slow INVARIANT Low", "The step to state 4 is outside ACTION_CONSTRAINT Slow.", false],
  ["CONSTRAINT Low INVARIANT Lower", undefined, false],
])("a violation under %s", async (config, sentence, hasAdvice) => {
  const text = textOf(await explore(counter(config), { workers: 1 }));
  expect([/.* is outside .*/.exec(text)?.[0], text.includes("check Low => Low instead")]).toEqual([
    sentence,
    hasAdvice,
  ]);
});

test.each([
  ["CONSTRAINT Low INVARIANT P", "Low => x < 3"],
  ["PROPERTY P", "[]<><<Next>>_x"],
  ["PROPERTY P", "<>[][Next]_x"],
  ["PROPERTY P", "\\A n \\in 0..8 : [](n \\in 0..x => <>(x = n))"],
])("the advised form passes: %s == %s", async (config, formula) => {
  expect(exitCodeOf(await explore(counter(config, `P == ${formula}`), { workers: 1 }))).toBe(0);
});

test.each([
  ["[]<<Next>>_x", "E405", "[]<><<A>>_v"],
  ["<>[Next]_x", "E406", "<>[][A]_v"],
])("the hint for %s adds the missing operator", async (formula, code, form) => {
  const { warnings } = await explore(counter("PROPERTY P", `P == ${formula}`));
  expect(warnings).toMatchObject([{ code, hint: expect.stringContaining(form) }]);
});

test.each([
  ["\\A n \\in 0..x : <>(x = n)", "quantify over a constant set"],
  ["Low -+-> Low", "rewrite it"],
])("the advice for %s", async (formula, advice) => {
  const answer = await explore(counter("PROPERTY P", `P == ${formula}`), { workers: 1 });
  expect(nextCommand(answer, { out: null, options: {} })).toContain(advice);
});

test.each([
  ["bounded", "bounded search"],
  ["explore", "explicit search"],
  ["walks", "guided search"],
  ["chained", "chained layers"],
  ["diagrams", "decision diagrams"],
] as const)("--verbose names the engine %s after its counterexample", async (engine, name) => {
  const answer = await check(counter("INVARIANT Low"), { engines: ["explore", "bounded"], workers: 1 });
  const alone = await check(counter("INVARIANT Low"), { engines: [engine], workers: 1 });
  const found = { ...answer, engine: alone.engine };
  expect(textOf(found, true)).toContain(`Found by: ${name} (--engine ${engine}).`);
  expect(textOf(found)).not.toContain("Found by");
});

test("--workers auto is the default", () => {
  expect(readOptions("check", {}, { workers: "auto" })).toEqual(readOptions("check", {}, {}));
});

test.each([
  ["Lower", /✓ P +holds in the initial states/],
  ["Lower /\\ [][x' < 9]_x", /≤ P +holds up to 4 steps/],
])("the row of the property %s", async (formula, row) => {
  const answer = await check(counter("PROPERTY P", `P == ${formula}`), { engines: ["bounded"], length: 4 });
  expect(textOf(answer)).toMatch(row);
});

test("an undecided answer says that a state predicate holds initially", async () => {
  const answer = await explore(counter("PROPERTY Lower P", "P == Low -+-> Low"), { workers: 1 });
  expect(leadSentence(answer)).toContain("Lower holds in the initial states");
});

const optional = (definition: string, call: string, isOn = false) =>
  modelOfLines(
    [
      "CONSTANTS On, Faulty, Max  VARIABLE x",
      `Init == x = 0  Flip == x' = 1 - x  Crash(n) == ${definition} /\\ x' = x`,
      `Next == Flip \\/ ${call}`,
    ],
    `INIT Init NEXT Next CONSTANTS ${isOn ? "On = TRUE Faulty = {1} Max = 1" : "On = FALSE Faulty = {} Max = 0"}`,
  );

test("W603 says if it covers fewer steps than the answer", async () => {
  const lines = ["VARIABLE x", "Init == x = 0  Up == x' = x + 1  Late == x < 0 /\\ x' = 0  Next == Up \\/ Late"];
  const answer = await explore(modelOfLines(lines, "INIT Init NEXT Next"), { workers: 1, depth: 40 });
  const { problem } = answer;
  invariant(problem !== null, "the model is valid");
  const messagesAfter = (steps: number): readonly string[] => {
    const untaken = answer.details.untaken?.map((action) => ({ ...action, steps }));
    const given = { ...answer, warnings: [], details: { untaken } };
    const { goals, addTo } = actionReport({ answer: given, problem, depth: 40, listsAll: false });
    return addTo(given, new GoalTable(problem, goals)).warnings.map(({ message }) => message);
  };
  expect([...messagesAfter(40), ...messagesAfter(10)]).toEqual([
    "the action Late cannot be taken within 40 steps",
    "the action Late cannot be taken within 10 steps, and a limited search has not reached it later",
  ]);
});

const deadActions = ({ warnings }: Checked): readonly string[] =>
  warnings.filter(({ code }) => code === "W603" || code === "N620").map(({ code }) => code);

test.each([
  ["On", "Crash(1)"],
  ["LET Both == On /\\ x = 0 IN Both", "Crash(1)"],
  ["n", "Crash(On)"],
  ["x = 0", "(On /\\ Crash(1))"],
  ["x = 0", "IF On THEN Crash(1) ELSE Flip"],
  ["x = 0", "\\E n \\in Faulty : Crash(n)"],
  ["n \\in Faulty", "\\E n \\in 1..2 : Crash(n)"],
  ["x < Max", "Crash(1)"],
])("constants switch off the guard %s in %s", async (guard, call) => {
  expect(deadActions(await explore(optional(guard, call), { workers: 1 }))).toEqual(["N620"]);
  expect(deadActions(await explore(optional(guard, call, true), { workers: 1 }))).toEqual([]);
});

test.each([
  ["(On \\/ x = 7)", "Crash(1)"],
  ["x = 7", "(On /\\ Crash(1)) \\/ Crash(2)"],
  ["x = 7", "IF On THEN Flip ELSE Crash(1)"],
  ["x = 7 /\\ \\A m \\in Faulty : On", "Crash(1)"],
  ["FALSE", "Crash(1)"],
])("constants do not explain the guard %s in %s", async (guard, call) => {
  expect(deadActions(await explore(optional(guard, call), { workers: 1 }))).toEqual(["W603"]);
});
