// The commands know the same actions, however Next wraps them.
import { assert, expect, test } from "vitest";
import { actionText } from "../../../src/core/trace/index.ts";
import { check, exitCodeOf, step, tests, toJson, toText } from "../../../src/index.ts";
import { suiteOf } from "../../analysis/test-generation/suite-of.ts";
import { validate } from "../../analysis/trace-validation/validate.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const explicit = { engines: ["explore"], workers: 1 } as const;
const plain = { color: false, width: 100 };

const actions = "Up == x < 2 /\\ x' = x + 1  Back == x = 2 /\\ x' = 0  Dead == x = 9 /\\ x' = 1";
const inner = `---- MODULE Inner ----\nEXTENDS Naturals\nCONSTANT K\n${actions}\nAll == x < K /\\ (Up \\/ Back \\/ Dead)\n====`;
const bodyOf = (text: string): string => `VARIABLE x\nInit == x = 0\n${text}`;
const modelOf = (text: string, config = "") =>
  modelOfLines([bodyOf(text)], `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`);

const wrappers: Record<string, string | undefined> = {
  "a wrapper": "Logged",
  "an operator argument": "Some",
  "an instance": "I!All",
  "an instance with a parameter": "I!All",
};

// Each Next takes Up and Back, and never Dead.
test.each([
  ["a guard", "Next == x < 5 /\\ (Up \\/ Back \\/ Dead)"],
  ["IF and CASE", "Next == IF x < 2 THEN Up ELSE CASE x = 2 -> Back [] OTHER -> Dead"],
  ["a wrapper", "Logged(A, n) == A /\\ x' # n  Next == Logged(Up, 7) \\/ Logged(Back, 7) \\/ Logged(Dead, 7)"],
  ["a wrapper under a guard", "On(A) == A /\\ x' # 7  Next == x < 5 /\\ On(On(Up \\/ Back) \\/ Dead)"],
  [
    "a LET operator within itself",
    "Next == LET k == 7  On(n, A) == x # k + n /\\ A IN On(1, On(2, Up \\/ Back) \\/ Dead)",
  ],
  [
    "an operator argument",
    "Some(F(_)) == \\E i \\in 1..2 : i > 1 /\\ F(i)  Next == Some(LAMBDA i : Up \\/ Back \\/ Dead)",
  ],
  ["a subscript", "Next == <<Up \\/ Back \\/ Dead>>_x"],
  [
    "an override",
    "Step == FALSE /\\ x' = x  Other == Up \\/ Back \\/ Dead  Next == x < 5 /\\ Step",
    "CONSTANT Step <- Other",
  ],
  ["an instance", `${inner}\nI == INSTANCE Inner WITH K <- 5  Next == I!All`],
  ["an instance with a parameter", `${inner}\nI(k) == INSTANCE Inner WITH K <- k  Next == \\E k \\in {5} : I(k)!All`],
])("the actions behind %s", async (title, text, config = "") => {
  const wrapper = wrappers[title];
  const lines = text.startsWith("----") ? text : `${actions}\n${text}`;
  const [up, back, dead] = ["Up", "Back", "Dead"].map((name) => (text.includes("I(k)") ? `I!${name}` : name));
  const model = modelOf(lines, config);
  const answer = await check(model, { ...explicit, coverage: true });
  expect(answer.details.goals).toMatchObject([
    ...(wrapper === undefined ? [] : [{ name: wrapper, status: "reached", depth: 1 }]),
    { name: up, status: "reached", depth: 1 },
    { name: back, status: "reached", depth: 3 },
    { name: dead, status: "unreachable" },
  ]);
  expect(answer.warnings.filter(({ code }) => code === "W603")).toMatchObject([
    { message: expect.stringMatching(dead) },
  ]);
  expect(await tests(model)).toMatchObject({
    report: {
      behaviours: [{ paths: [up, up, back].map((name) => ({ action: { name } })) }],
      missing: [{ name: dead }],
    },
  });
  expect(await step(model, { steps: [up, up, back] })).toMatchObject({ stop: null });
  expect(await step(model, { steps: [back] })).toMatchObject({ stop: { kind: "disabled", guards: [{ name: back }] } });
  const outcomeOf = async (...names: readonly string[]) =>
    (await validate(bodyOf(lines), [names.map((action) => ({ action }))], { config })).outcome;
  expect([await outcomeOf(up, "Next", back), await outcomeOf(up, back)]).toEqual(["0", "21"]);
});

test.each([
  ["Turn == Up \\/ (x = 2 /\\ x' = 0)  Next == Turn", ["Turn", "Up"]],
  ["Next == Up \\/ (x = 2 /\\ UNCHANGED x)", ["Up"]],
  ["Next == x < 5 /\\ (Up \\/ x' = 0)", ["Next", "Up"]],
  ["Both == x' < 2 /\\ x' \\in 0..2  Next == Up /\\ Both", ["Next"]],
  ["RECURSIVE R(_)  R(n) == n < 2 /\\ (Up \\/ R(n + 1))  Next == Back \\/ R(0)", ["Back", "R"]],
])("%s lists %j", async (text, names) => {
  const { details } = await check(modelOf(`${actions}  ${text}`), { ...explicit, coverage: true });
  expect(details.goals?.map(({ name, status }) => [name, status])).toEqual(names.map((name) => [name, "reached"]));
});

test("a dead wrapper has one warning, and its action is unreachable", async () => {
  const model = modelOf(`${actions}  Never == IF x > 5 THEN Back ELSE FALSE  Next == Up \\/ Never`);
  const { warnings, details } = await check(model, { ...explicit, coverage: true });
  expect(warnings.filter(({ code }) => code === "W603")).toMatchObject([
    { message: "the action Never cannot be taken in any reachable state" },
  ]);
  expect(details.goals?.at(2)).toMatchObject({ name: "Back", status: "unreachable" });
});

const nested = "Under(n, A) == x < n /\\ A  Next == x = 0 /\\ Under(7, Under(8, x' = 1))";
const sends = `Send(p, n) == x' = n  Pick == \\E m \\in 3..4 : x' = m
Next == x < 9 /\\ (Pick \\/ \\E p \\in {"a", "b"} : \\E n \\in 1..2 : (p = "a" \\/ n = 1) /\\ Send(p, n))`;
const wide = (argument: string): string =>
  `Put(n) == x' = n % 2  Next == x = 0 /\\ \\E i \\in 1..5000 : Put(${argument})`;
const composed = "To(n) == x' = n  Next == To(1) \\cdot To(2)";
const some = "To(n) == x' = n  Some == \\E m \\in 1..2 : To(m)  Next == x = 0 /\\ Some";

test.each([
  [wide("i"), { action: "Put", arguments: [4321] }, "0"],
  [wide("i"), { action: "Put", arguments: { n: 4321 }, x: 0 }, "21"],
  [wide("i"), { action: "Put", arguments: [5001] }, "21"],
  [wide("IF i = 77 THEN 7 ELSE 0"), { action: "Put", arguments: [7], x: 1 }, "0"],
  [wide("IF i = 77 THEN 7 ELSE 0"), { action: "Put", arguments: [9], x: 1 }, "21"],
  [composed, { action: "To", arguments: [2] }, "20"],
  [composed, { action: "To", arguments: [2], x: 3 }, "21"],
  ["RECURSIVE R(_)  R(n) == n < 3 /\\ (x' = n \\/ R(n + 1))  Next == R(0)", { action: "R", arguments: [0] }, "20"],
  [some, { action: ["Some", "To"], arguments: { m: 1 } }, "0"],
  [sends, { action: "Send", arguments: ["b", 1] }, "0"],
  [sends, { action: "Send", arguments: { n: 2 }, process: "a" }, "0"],
  [sends, { action: "Send", arguments: { n: 2 }, process: "b" }, "21"],
  [sends, { action: "Send", arguments: ["a", 1], x: 2 }, "21"],
  [nested, { action: "Under", arguments: [7] }, "0"],
  [nested, { action: "Under", arguments: [8] }, "0"],
  [nested, { action: "Under", arguments: [9] }, "21"],
  [sends, { action: "Pick", arguments: { m: 4 }, x: 4 }, "0"],
  [sends, { action: "Pick", arguments: { m: 3 }, x: 4 }, "21"],
  [`${actions}  Next == Up \\cdot (Up \\/ Dead)`, { action: "Up", x: 2 }, "0"],
  [`${actions}  Next == Up \\cdot (Up \\/ Dead)`, { action: "Dead" }, "21"],
  [`${actions}  RECURSIVE R(_)  R(n) == n < 2 /\\ (Up \\/ R(n + 1))  Next == R(0)`, { action: "R" }, "0"],
  [`${actions}  RECURSIVE R(_)  R(n) == n < 2 /\\ (Up \\/ R(n + 1))  Next == R(0)`, { action: "Up" }, "20"],
])("in %s, the line %j gives %s", async (text, line, outcome) => {
  expect((await validate(bodyOf(text), [[line]])).outcome.split(" ")[0]).toBe(outcome);
});

test("a log is not rejected after a line that may have had unseen steps", async () => {
  const next = "RECURSIVE R(_)  R(n) == IF n = 0 THEN To(2) ELSE R(n - 1)  Next == To(1) \\/ R(1) \\/ Back";
  const body = bodyOf(`${actions}  To(n) == x' = n  ${next}`);
  expect((await validate(body, [[{ action: "To" }, { action: "Back" }]])).outcome).toBe("20");
  expect((await validate(body, [[{ action: "Back" }]])).outcome).toBe("21");
});

test("a line may name an inner action after unlogged steps, and a rejection shows its guard", async () => {
  const body = bodyOf(`${actions}  Next == x < 5 /\\ (Up \\/ Back)`);
  expect((await validate(body, [[{ action: "Back" }]], { unlogged: 3 })).outcome).toBe("0");
  expect((await validate(body, [[{ action: "Back", x: 1 }]])).text).toMatch(/Back is not enabled[^]*x = 2[^]*Up/);
});

test("a generated test keeps a label that drivers dispatch on, and adds the path", async () => {
  const { steps, answer } = await suiteOf(`${actions}  Move == x < 5 /\\ (Up \\/ Back)  Next == Move`, {});
  expect(steps).toEqual(["0 Move 1", "1 Move 2", "2 Move 0"]);
  expect(toText(answer, plain)).toContain("  Move > Up\n  Move > Back\n");
  const meta = { action: "Move", innerAction: "Back", path: ["Next", "Move", "Back"] };
  expect(toJson(answer)).toMatchObject({ tests: [{ trace: { states: [{}, {}, {}, { "#meta": meta }] } }] });
});

test.each(["actions", "all"] as const)("%s: two inner actions with one successor get a step each", async (goal) => {
  const { steps, missing } = await suiteOf("A == x' = 1  B == x' = 1  Next == x = 0 /\\ (A \\/ B)", { goal });
  expect(steps).toEqual(expect.arrayContaining(["0 A 1", "0 B 1"]));
  expect(missing.filter((one) => one.startsWith("action"))).toEqual([]);
});

test("two wrappers of one action are both tested", async () => {
  const wrappers = "Low == x = 0 /\\ (Up \\/ FALSE)  High == x = 1 /\\ (Up \\/ FALSE)  Next == Low \\/ High";
  const lines = ["VARIABLES x, y", "Init == x = 0 /\\ y = 0  Up == x' = x + 1 /\\ y' = y", wrappers];
  const covers = [{ name: "Up" }, { name: "Low" }, { name: "High" }];
  const answer = await tests(modelOfLines(lines, "INIT Init NEXT Next"));
  expect(answer).toMatchObject({ report: { behaviours: [{ covers }], missing: [] } });
});

test("pairs are of inner actions", async () => {
  const { answer } = await suiteOf(`${actions}  Next == x < 5 /\\ (Up \\/ Back)`, { goal: "pairs" });
  expect(answer.report.missing).toMatchObject([{ after: "Back", name: "Back" }]);
  const [{ trace }] = answer.report.behaviours;
  expect(trace.states.flatMap(({ action }) => (action ? actionText(action) : []))).toEqual(["Up", "Up", "Back", "Up"]);
});

const endless = "Inc == x' = x + 1  Dead == x < 0 /\\ x' = 0";

test.each([
  ["beyond the states", `${endless}  Next == x >= 0 /\\ (Inc \\/ Dead)`, { depth: 3 }, 0],
  [
    "under a label that no test takes",
    `${endless}  Never == IF x < 0 THEN Dead ELSE FALSE  Next == Inc \\/ Never`,
    { depth: 3 },
    20,
  ],
  [
    "for lack of steps",
    "Inc == x' = x + 1  Dead == x = 2 /\\ x' = 0  Move == x < 3 /\\ (Inc \\/ Dead)  Stay == x = 0 /\\ x' = 9  Next == Move \\/ Stay",
    { totalSteps: 3 },
    0,
  ],
])("an inner action that is missing %s", async (_, text, options, exitCode) => {
  const suite = await suiteOf(text, options);
  expect(suite).toMatchObject({ missing: ["action Dead", ...(exitCode === 0 ? [] : ["action Never"])], exitCode });
  expect(toText(suite.answer, plain)).not.toContain("Unreachable");
});

test("an error of the spec fails gen-tests, even if only an inner action is missing by then", async () => {
  const answer = await tests(modelOf(`${endless}  Next == 6 \\div (3 - x) > 0 /\\ (Inc \\/ Dead)`));
  expect(exitCodeOf(answer)).toBe(exitCodeOf(await tests(modelOf("Next == x' = 6 \\div x"))));
  expect(exitCodeOf(answer)).not.toBe(0);
});

test("coverage and generated tests list a wrapper beside its actions", async () => {
  const model = modelOf(
    `${actions}  Move == x < 5 /\\ (Up \\/ Back)  Never == x > 5 /\\ (Dead \\/ FALSE)  Next == Move \\/ Never`,
  );
  const { details } = await check(model, { ...explicit, coverage: true });
  expect(details.goals?.map(({ name, status }) => `${name} ${status}`).join()).toBe(
    "Move reached,Up reached,Back reached,Never unreachable,Dead unreachable",
  );
  expect(toJson(await tests(model))).toMatchObject({
    tests: [{ covers: ["Up", "Move", "Back"] }],
    uncovered: [{ goal: "Dead" }, { goal: "Never" }],
  });
  const covers = expect.arrayContaining(["Move, Move", "Up, Back"]);
  expect(toJson(await tests(model, { goal: "pairs" }))).toMatchObject({
    tests: expect.arrayContaining([expect.objectContaining({ covers })]),
  });
});

test.each([
  ["Dead", true],
  ["To(1)", true],
  ["(To(1))", false],
  ["Up", false],
  ["Grows", false],
])("the witness %s names an action that Next never calls: %s", async (witness, isUncalled) => {
  const model = modelOf(`${actions}  To(n) == x' = n  Grows == x' > x  Next == Up`);
  const answer = await check(model, { ...explicit, witnesses: [witness] });
  expect(answer.warnings.some(({ code }) => code === "W616")).toBe(isUncalled);
  expect(toText(answer, plain).includes(`Witness ${witness}, read as a formula, is`)).toBe(isUncalled);
  expect(exitCodeOf(answer)).toBe(witness === "Dead" ? 10 : 0);
});

test("a witness may have the printed name of an instance's action, which the root module defines too", async () => {
  const module = "---- MODULE Inner ----\nPut(n) == x' = n\n====";
  const model = modelOf(`${module}\nI == INSTANCE Inner  Put(n) == x' = n + 1  Next == x = 0 /\\ I!Put(1)`);
  const { details } = await check(model, { ...explicit, witnesses: ["Put", "Put(1)"] });
  assert(details.witnesses !== undefined);
  expect(details.witnesses.map(({ status }) => status)).toEqual(["reached", "reached"]);
});
