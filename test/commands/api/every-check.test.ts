// `keepGoing` answers each check, and `witnesses` each goal.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { check, type CheckOptions, prove, simulate } from "../../../src/commands/api/index.ts";
import { sweep } from "../../../src/commands/api/sweep.ts";
import type { ModelRequest } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { failedCheck } from "../../../src/semantics/verdict/verdict.ts";
import { errorsOf } from "../../../src/commands/portfolio/further-errors.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const counter = (config: string, next = "x < 9 /\\ x' \\in {x + 1, x + 2}") =>
  modelOfLines(
    [
      "VARIABLE x",
      "Init == x = 0",
      `Next == ${next}`,
      "Spec == Init /\\ [][Next]_x",
      "Small == x < 3  Medium == x < 7  InRange == x <= 10  Partial == <<TRUE, TRUE>>[x + 1]",
      "Slow == [][x' = x + 1]_x  Ends == <>(x > 8)",
      "Below == x < 5  Leap == x' = x + 2  Parity == x % 2",
      "Never == FALSE  Broken == <<TRUE>>[2]  Guarded == <<TRUE, TRUE>>[x']",
    ],
    `SPECIFICATION Spec ${config}`,
  );

const statuses = ({ obligations = [] }: Checked) =>
  Object.fromEntries(obligations.map(({ name, result }) => [name, result.status]));

const style = { color: false, width: 120 };
const only = (engine: "explore" | "diagrams" | "bounded"): CheckOptions => ({ engines: [engine], workers: 1 });
const commands: readonly [string, (model: Checked["model"], options: CheckOptions) => Promise<Checked>][] = [
  ["the explicit search", (model, options) => check(model, { ...options, ...only("explore") })],
  ["the diagrams", (model, options) => check(model, { ...options, ...only("diagrams") })],
  ["prove", (model, options) => prove(model, { ...options, workers: 1 })],
];

test.each(commands)("%s keeps going, and answers each check", async (_, command) => {
  const answer = await command(counter("INVARIANTS Medium InRange Partial Small PROPERTIES Slow Ends"), {
    keepGoing: true,
  });
  expect(statuses(answer)).toEqual({
    ...{ Small: "violated", Medium: "violated", Slow: "violated", Ends: "violated", "no deadlock": "violated" },
    ...{ InRange: "proved", Partial: "unchecked" },
  });
  expect(exitCodeOf(answer)).toBe(13);
  expect(toJson(answer).counterexamples).toHaveLength(6);
  expect(toText(answer, style)).toMatch(
    /^Property Slow is violated.*✗ Medium, [^\n]* violated\n.*✓ InRange +proved\nProperty Slow/s,
  );
});

test("an error in Next keeps the other checks from being proved", async () => {
  const model = counter("INVARIANTS Small InRange", 'Assert(x < 5, "far") /\\ x\' = x + 1');
  const answer = await check(model, { keepGoing: true, ...only("explore") });
  expect(statuses(answer)).toEqual({ Small: "violated", InRange: "unchecked", "no deadlock": "unchecked" });
  expect([exitCodeOf(answer), answer.details.furtherErrors?.[0].kind]).toEqual([12, "assert"]);
});

const stops = "INVARIANT InRange CHECK_DEADLOCK FALSE";

/** Returns the steps of the trace, or else the status. */
const outcomes = ({ details: { witnesses = [] } }: Checked) =>
  witnesses.map((witness) => (witness.status === "reached" ? witness.trace.states.length - 1 : witness.status));

test.each<[string, string, readonly string[], readonly (number | string)[]]>([
  ["states and steps", "", ["x = 0", "x = 10", "Leap"], [0, 5, 1]],
  ["an unreachable state and step", "", ["x = 11", "x' = x"], ["unreachable", "unreachable"]],
  [
    "a state or a step that a CONSTRAINT cuts off",
    "CONSTRAINT Below",
    ["x = 4", "x = 5", "x' = 5"],
    [2, "unreachable", "unreachable"],
  ],
  ["an ACTION_CONSTRAINT", "ACTION_CONSTRAINT Leap", ["x = 0", "x = 2", "x = 1"], [0, 1, "unreachable"]],
  ["a VIEW that hides the goal", "VIEW Parity", ["x = 8"], [4]],
])("witnesses of %s", async (_, config, witnesses, expected) => {
  for (const [, command] of commands) {
    const answer = await command(counter(`${stops} ${config}`), { witnesses });
    expect(outcomes(answer)).toEqual(expected);
    expect([exitCodeOf(answer), statuses(answer).InRange]).toEqual([
      expected.includes("unreachable") ? 10 : 0,
      "proved",
    ]);
  }
});

test("a SYMMETRY does not hide a goal that names an element, behind an INSTANCE", async () => {
  const files = {
    "Lock.tla":
      "---- MODULE Lock ----\nCONSTANT P VARIABLE s\nLOCAL Add(p) == s' = s \\cup {p}\nInit == s = {}\nNext == \\E p \\in P : Add(p)\nOnly(p) == s = {p}\n====",
    "M.tla":
      "---- MODULE M ----\nEXTENDS TLC\nCONSTANTS a, b VARIABLE held\nL == INSTANCE Lock WITH P <- {a, b}, s <- held\nInit == L!Init\nNext == L!Next\nSym == Permutations({a, b})\n====",
    "M.cfg": "INIT Init NEXT Next SYMMETRY Sym CONSTANTS a = a b = b",
  };
  const answer = await check(readModel({ spec: "M.tla" }, memoryHost(files)), {
    witnesses: ["L!Only(a)", "L!Only(b)"],
  });
  expect([exitCodeOf(answer), outcomes(answer)]).toEqual([0, [1, 1]]);
});

test("a bound or walks never show that a goal is unreachable", async () => {
  const options = { witnesses: ["x = 1", "x = 10"], length: 2, workers: 1 };
  const answers = [
    await check(counter(stops), { ...options, ...only("bounded") }),
    await simulate(counter(stops), { ...options, walks: 20 }),
  ];
  for (const answer of answers) expect([exitCodeOf(answer), outcomes(answer)]).toEqual([20, [1, "not reached"]]);
  expect(toText(answers[0], style)).toContain("Witness x = 10 is not reached in up to 2 steps.");
  expect(toText(answers[0], style)).toContain("Unknown: x = 10 was not reached in up to 2 steps");
});

test.each([
  ["a violation", "INVARIANT Small", "x = 11", 12],
  ["a goal that cannot be evaluated", stops, "~Partial", 76],
  ["an unknown name", stops, "Missing", 64],
  ["a temporal formula", stops, "<>(x = 1)", 64],
])("%s leads", async (_, config, witness, exitCode) => {
  expect(exitCodeOf(await check(counter(config), { witnesses: [witness], ...only("explore") }))).toBe(exitCode);
});

test("no check or goal is decided without an invariant that sets its register", async () => {
  const withRegister = (invariants: string) =>
    modelOfLines(
      [
        "VARIABLE x  ASSUME TLCSet(1, 0)",
        "Init == x = 0  Next == x < 5 /\\ x' = x + 1",
        "Sets == TLCSet(1, x)  SetsAndFails == Sets /\\ x < 2  Gets == TLCGet(1) < 4",
      ],
      `INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANTS ${invariants}`,
    );
  const kept = await check(withRegister("SetsAndFails Gets"), { keepGoing: true, ...only("explore") });
  expect(statuses(kept)).toMatchObject({ SetsAndFails: "violated", Gets: "unchecked" });
  const sought = await check(withRegister("Sets"), { witnesses: ["~Gets"], ...only("explore") });
  expect([exitCodeOf(sought), outcomes(sought)]).toEqual([20, ["not reached"]]);
});

test.each([
  ["an invariant of the same name", "INVARIANT Small", 12],
  ["a POSTCONDITION", "POSTCONDITION Never", 10],
])("witnesses are sought after the failure of %s", async (_, config, exitCode) => {
  const options = { witnesses: ["Small", "x = 11"], keepGoing: true, ...only("explore") };
  const answer = await check(counter(`${config} CHECK_DEADLOCK FALSE`), options);
  expect([exitCodeOf(answer), outcomes(answer)]).toEqual([exitCode, [0, "unreachable"]]);
  expect(toText(answer, style)).toMatch(/✗ x = 11 +unreachable$/m);
});

test("a later round reports a POSTCONDITION that cannot be evaluated", async () => {
  const model = counter("INVARIANT Small POSTCONDITION Broken CHECK_DEADLOCK FALSE");
  const answer = await check(model, { keepGoing: true, ...only("explore") });
  expect(exitCodeOf(answer)).toBe(12);
  expect(toText(answer, style)).toContain("E501");
});

test("a POSTCONDITION about the counterexample is not proved beside a violation", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % 5", "Small == x < 3"];
  const clean = "LOCAL INSTANCE TLCExt\nLOCAL Found == CounterExample.state\nClean == Found = {}";
  const model = modelOfLines(
    [...lines, "I == INSTANCE Inner", "Post == I!Clean"],
    "INIT Init NEXT Next INVARIANT Small POSTCONDITION Post",
    { "Inner.tla": `---- MODULE Inner ----\n${clean}\n====` },
  );
  for (const options of [only("explore"), { workers: 2 }]) {
    const { Small, Post } = statuses(await check(model, { keepGoing: true, ...options }));
    expect([Small, Post]).toEqual(["violated", expect.stringMatching(/violated|unchecked/)]);
  }
});

test.each([
  ["a POSTCONDITION", "", "POSTCONDITION Checked"],
  ["an ASSUME", "ASSUME Checked", ""],
])("the deadlock check is not dropped if %s reads whether it is on", async (_, line, config) => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x < 2 /\\ x' = x + 1", "Small == x < 3"];
  const model = modelOfLines(
    [...lines, 'Checked == TLCGet("config").deadlock', line],
    `INIT Init NEXT Next INVARIANT Small ${config}`,
  );
  const answer = await check(model, { keepGoing: true, ...only("explore") });
  expect([exitCodeOf(answer), answer.findings.map(({ kind }) => kind)]).toEqual([11, ["deadlock"]]);
});

test("the evaluation error of a witness is about the witness, and not about its negation", async () => {
  const text = toText(await check(counter(stops), { witnesses: ["Broken"], ...only("explore") }), style);
  expect(text).toMatch(/^Witness Broken cannot be evaluated in the initial state/m);
  expect(text).not.toMatch(/--inv|~\(/);
});

test("a CONSTRAINT guards the ACTION_CONSTRAINT in a goal too", async () => {
  const model = counter(`${stops} CONSTRAINT Small ACTION_CONSTRAINT Guarded`);
  expect(outcomes(await check(model, { witnesses: ["x = 3"], ...only("explore") }))).toEqual(["unreachable"]);
});

test("in a sweep, a violation leads before an unreachable goal", async () => {
  const model = modelOfLines(
    ["CONSTANT N VARIABLE x", "Init == x = 0  Next == x < N /\\ x' = x + 1  Small == x < 3"],
    "INIT Init NEXT Next INVARIANT Small CHECK_DEADLOCK FALSE CONSTANT N = 1",
  );
  const options = { witnesses: ["x = 2"], ...only("explore") };
  expect(exitCodeOf(await sweep(model, [["N=1"], ["N=3"]], options, check))).toBe(12);
});

test.each([
  [
    "Spec was chosen for a temporal property",
    ["Next == x = 0 /\\ x' = 1", "Spec == Init /\\ [][x < 3 /\\ x' = x + 1]_x", "Live == x = 5 /\\ <>(x = 9)"],
    "PROPERTY Live CHECK_DEADLOCK FALSE",
    ["violated", 3],
  ],
  [
    "Next reads whether deadlock is checked",
    ["Next == IF x = 0 THEN x' \\in {-1, 1} ELSE x \\in 1..2 /\\ TLCGet(\"config\").deadlock /\\ x' = x + 1"],
    "INIT Init NEXT Next",
    ["unchecked", "not reached"],
  ],
])("later searches keep the behaviours if %s", async (_, lines, config, expected) => {
  const model = modelOfLines(["VARIABLE x", "Init == x = 0", "Small == x < 3", ...lines], `${config} INVARIANT Small`);
  const answer = await check(model, { keepGoing: true, witnesses: ["x = 3"], ...only("explore") });
  expect([statuses(answer).Small, ...outcomes(answer)]).toEqual(expected);
});

test("a witness that sets a register is not searched for", async () => {
  const answer = await check(counter(stops), { witnesses: ["TLCSet(1, 1)"], ...only("explore") });
  expect([exitCodeOf(answer), outcomes(answer)]).toEqual([20, ["not reached"]]);
});

test("a witness in an initial state is not evaluated on later steps", async () => {
  const model = counter(`${stops} ACTION_CONSTRAINT Leap`);
  const answer = await check(model, { witnesses: ["Partial"], ...only("explore") });
  expect([exitCodeOf(answer), outcomes(answer)]).toEqual([0, [0]]);
});

const tower = (invariants: string, config = "") =>
  modelOfLines(
    [
      "VARIABLES x, y",
      "Init == x = 0 /\\ y = 0",
      "Next == x < 8 /\\ x' = x + 1 /\\ y' \\in 0..40",
      "Low == x < 2  Middle == x < 4  AlsoMiddle == x # 4  High == x < 6  InRange == x < 9  Both == <<x, y>>",
      "Endless == x > 2 => \\A n \\in Nat : <<n>> # <<-1>>  Flat == [][y' <= y]_y",
    ],
    `INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANTS ${invariants} ${config}`,
  );

const traceSteps = (answer: Checked) =>
  Object.fromEntries(errorsOf(answer).map((error) => [failedCheck(error), error.trace.states.length - 1]));

test.each<[string, CheckOptions, string]>([
  ["the explicit search", only("explore"), ""],
  ["the explicit search on 8 threads", { engines: ["explore"], workers: 8, eagerThreads: true }, ""],
  ["3 threads under a VIEW", { engines: ["explore"], workers: 3, eagerThreads: true }, "VIEW Both"],
  ["the bounded search", only("bounded"), ""],
])("%s visits each depth once, and finds a shortest trace of each check", async (_, options, config) => {
  const depths: number[] = [];
  const answer = await check(tower("High Middle InRange AlsoMiddle Low", `PROPERTY Flat ${config}`), {
    ...{ ...options, keepGoing: true, findVacuous: false },
    onProgress: ({ done, depth }) => done && depths.push(depth),
  });
  expect(traceSteps(answer)).toEqual({ Flat: 1, Low: 2, Middle: 4, AlsoMiddle: 4, High: 6 });
  expect(statuses(answer).InRange).toBe("proved");
  expect(depths.slice(0, 8)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
});

test.each([1, 3])("walks on %i threads go on through the states that violate other checks", async (workers) => {
  const answer = await check(tower("Low Middle High"), { engines: ["walks"], workers, keepGoing: true });
  expect(traceSteps(answer)).toEqual({ Low: 2, Middle: 4, High: 6 });
});

test.each([2, 8])("with %i workers, a proof drops the invariant that only walks can violate", async (workers) => {
  const model = modelOfLines(
    [
      "VARIABLES x, y, z",
      "Init == x = 0 /\\ y = 0 /\\ z = 0",
      "Next == x' = x + 1 /\\ y' = y + 2 /\\ \\E n \\in 0..9 : z' = z + n * x * x",
      "Deep == x < 70  Twice == y = 2 * x",
    ],
    "INIT Init NEXT Next INVARIANTS Deep Twice",
  );
  const answer = await check(model, { engines: ["walks", "proof"], workers, keepGoing: true });
  expect(statuses(answer)).toEqual({ Deep: "violated", Twice: "proved", "no deadlock": "proved" });
  expect([exitCodeOf(answer), answer.engine]).toEqual([12, "random-walks"]);
});

test("a check that exceeds a limit of the evaluator affects only itself", async () => {
  const answer = await check(tower("Endless High InRange"), { keepGoing: true, ...only("explore") });
  expect(statuses(answer)).toEqual({ Endless: "unchecked", High: "violated", InRange: "proved" });
  expect(toText(answer, style)).toMatch(/\? Endless +not checked \(the elements of Nat/m);
  const alone = await check(tower("Endless InRange"), { keepGoing: true, ...only("explore") });
  expect([exitCodeOf(alone), statuses(alone)]).toEqual([20, { Endless: "unchecked", InRange: "proved" }]);
});

test("an error beyond the bound is not an error of its check", async () => {
  const answer = await check(tower("Low High"), { keepGoing: true, length: 4, workers: 1 });
  expect([statuses(answer), traceSteps(answer)]).toEqual([{ Low: "violated", High: "holds" }, { Low: 2 }]);
});

const ring = (config: string, request: Partial<ModelRequest> = {}) => {
  const model = modelOfLines(
    [
      "VARIABLE x",
      "Init == x = 0  Next == x' = (x + 1) % 50  Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
      "RECURSIVE Climb(_)  Climb(n) == IF n < 2 THEN TRUE ELSE Climb(n + 1)",
      "Early == x < 2  Late == x < 30  InRange == x < 50  Short(history) == Len(history) < 3",
      'Divides == 6 \\div (2 - x) > 0  Runaway == Climb(x)  Young == TLCGet("level") < 3',
      "Unbounded == x < 3 \\/ \\A n \\in Nat : n < 0  Hidden == \\EE y : [](y = x)  Returns == []<>(x = 0)",
    ],
    `SPECIFICATION Spec CHECK_DEADLOCK FALSE ${config}`,
  );
  return { ...model, request: { ...model.request, ...request } };
};

test.each<[string, Checked["model"], CheckOptions, string]>([
  ["an evaluation error at the bound", ring("INVARIANTS Divides Early"), { length: 2 }, "unchecked violated"],
  ["a trace invariant", ring("", { invariants: ["Late", "InRange", "Short"] }), {}, "violated proved violated"],
  [
    "an invariant that the diagrams cannot encode",
    ring("INVARIANTS Unbounded Late InRange"),
    { engines: ["bounded", "diagrams"] },
    "violated violated proved",
  ],
  ["an invariant with a hidden input", ring("INVARIANTS Young InRange"), only("explore"), "violated proved"],
  ["an endless recursion", ring("INVARIANTS Runaway Late InRange"), only("explore"), "unchecked violated proved"],
  ["an unsupported temporal property", ring("PROPERTIES Hidden Returns"), only("explore"), "unchecked proved"],
])("%s does not affect the other checks", async (_, model, options, expected) => {
  const answer = await check(model, { workers: 2, ...options, keepGoing: true });
  expect(Object.values(statuses(answer)).join(" ")).toBe(expected);
  expect(toText(answer, style)).not.toContain("visited states");
});

test("an error beyond the bound is reported beside that of another check", async () => {
  const { warnings } = await check(ring("INVARIANTS Early Late"), { length: 5, keepGoing: true, workers: 2 });
  expect(warnings.filter(({ code }) => code === "W731")).toMatchObject([
    { message: expect.stringContaining("Late is violated") },
  ]);
});

test("a witness that reads whether deadlock is checked is not called unreachable", async () => {
  const answer = await check(ring("", { deadlock: true }), { witnesses: ['TLCGet("config").deadlock'] });
  expect(outcomes(answer)).toEqual(["not reached"]);
});

test("a sweep names the constants of a premise that other constants make true", async () => {
  const model = modelOfLines(
    ["CONSTANT N VARIABLE x", "Init == x = 0  Next == x' = N  P == x = 2 => x > 0  Q == x = 3 => x > 0"],
    "INIT Init NEXT Next INVARIANTS P Q CONSTANT N = 1",
  );
  const { warnings } = await sweep(model, [["N=1"], ["N=2"]], only("explore"), check);
  expect(warnings.map(({ message }) => message.replace(/ holds.*/, ""))).toEqual(["with N=1, P", "Q"]);
});

test("each error is announced once, while the run goes on", async () => {
  const notes: string[] = [];
  await prove(tower("Low High InRange"), { keepGoing: true, workers: 1, onNote: (note) => notes.push(note) });
  expect(notes.filter((note) => note.startsWith("Found"))).toEqual([
    "Found: Invariant Low is violated after 2 steps.",
    "Found: Invariant High is violated after 6 steps.",
  ]);
});
