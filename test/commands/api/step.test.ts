// `step`, and `evaluate` along a trace.
import { expect, test } from "vitest";
import { printValue } from "../../../src/core/value/index.ts";
import {
  type Answer,
  evaluate,
  exitCodeOf,
  explore,
  filesOf,
  memoryHost,
  type ModelRequest,
  readModel,
  replay,
  step,
  type Stepped,
  toJson,
  toText,
} from "../../../src/index.ts";
import { module } from "../../apps/cli/talus.ts";

const mail = module(
  "Mail",
  "EXTENDS Naturals, TLC",
  "CONSTANT Node",
  "VARIABLES sent, mood",
  "Init == sent = {} /\\ mood = 0",
  "Many == sent = {} /\\ mood \\in 0..2",
  "Send(p, q) == p # q /\\ sent' = sent \\union {[from |-> p, to |-> q]} /\\ UNCHANGED mood",
  "Read(m) == sent' = sent \\ {m} /\\ UNCHANGED mood",
  "Swing == sent # {} /\\ mood' \\in 1..3 /\\ UNCHANGED sent",
  "Work(p) == \\E q \\in Node : Send(p, q)",
  "Next == Swing \\/ (\\E p \\in Node : Work(p)) \\/ \\E m \\in sent : Read(m)",
  "Mixed(p) == Work(p) \\/ (mood = 5 /\\ UNCHANGED <<sent, mood>>)",
  "Mixes == \\E p \\in Node : Mixed(p)",
  "Wrapped == mood < 9 /\\ Next",
  "Jump == mood' = 7 /\\ UNCHANGED sent",
  'Brittle == Assert(mood = 0, "moody") /\\ Jump',
  "Dice == mood' = RandomElement(1..2) /\\ UNCHANGED sent",
  'Deep == TLCGet("level") < 3 /\\ mood\' = TLCGet("level") /\\ UNCHANGED sent',
  "Flip == mood' = 1 - mood /\\ UNCHANGED sent",
  "First == CHOOSE p \\in Node : TRUE",
  "LOCAL Twice == 2 * mood",
  "Calm == mood < 2",
  "Pair == Node = {1, 2}",
  "Spec == Init /\\ [][Flip]_mood /\\ WF_mood(Flip)",
);
const plain = "INIT Init NEXT Next CONSTANT Node = {a, b}";
const files = {
  "Mail.tla": mail,
  "Mail.cfg": plain,
  "Bounded.cfg": `${plain} CONSTRAINT Calm`,
  "Override.cfg": `${plain} Swing <- Jump`,
  "Open.cfg": "INIT Init NEXT Next",
  "Lasso.cfg": "SPECIFICATION Spec CONSTANT Node = {a, b}",
  "Outer.tla": module("Outer", "VARIABLES s, m", "I == INSTANCE Mail WITH Node <- {1, 2}, sent <- s, mood <- m"),
  "Assumed.tla": module("Assumed", "EXTENDS Mail", "ASSUME \\A n \\in Nat : n >= 0", "ASSUME Node = {}"),
  "Bell.tla": module(
    "Bell",
    "(* --algorithm bell { variable up = FALSE;",
    "process (Ringer \\in {1, 2}) { Pull: up := TRUE; Rest: await ~up } } *)",
  ),
};

const modelOf = (request: Partial<ModelRequest> = {}, more: Readonly<Record<string, string>> = {}) =>
  readModel({ spec: "Mail.tla", ...request }, memoryHost({ ...files, ...more }));
const textOf = (answer: Answer): string => toText(answer, { color: false, width: 100 });

async function stepped(steps: readonly string[], request: Partial<ModelRequest> = {}): Promise<Stepped> {
  const answer = await step(await modelOf(request), { steps });
  if (answer.kind !== "stepped") throw new Error(answer.warnings.map(({ message }) => message).join("\n"));
  return answer;
}

const lastState = ({ trace }: Stepped): string => trace.states.at(-1)?.values.map(printValue).join(" ") ?? "";
const ab = "{[from |-> a, to |-> b]}";
const outer = { spec: "Outer.tla", init: "I!Init", next: "I!Next" };

test.each<[steps: string[], state: string, request?: Partial<ModelRequest>]>([
  [[], "{} 0"],
  [["Init"], "{} 0"],
  [["Send(a,b)"], `${ab} 0`],
  [["1"], `${ab} 0`],
  [["Send#1"], `${ab} 0`],
  [["Mixed#1"], `${ab} 0`, { next: "Mixes" }],
  [["Mixed(a)"], `${ab} 0`, { next: "Mixes" }],
  [["Work(a)"], `${ab} 0`],
  [["Send(First, b)"], `${ab} 0`],
  [["Send(a, b)", "Read"], "{} 0"],
  [["Send(a, b)", "Read([to |-> b, from |-> a])"], "{} 0"],
  [["Send(a, b)", "Swing#2"], `${ab} 2`],
  [["Send(a, b)", "Swing /\\ mood' = 3"], `${ab} 3`],
  [["Send(a, b)", "Swing /\\ mood' > 1 /\\ mood'#2"], `${ab} 3`],
  [["Send(a, b)", "Twice' = 4"], `${ab} 2`],
  [["Init#3", "Send(a, b)"], `${ab} 2`, { init: "Many" }],
  [["2"], "{} 1", { init: "Many" }],
  [["mood = 2"], "{} 2", { init: "Many" }],
  [["Send(a, b)"], `${ab} 0`, { next: "Wrapped" }],
  [["Swing"], "{} 7", { config: "Override.cfg" }],
  [["mood' = 2"], "{} 2", { next: "Dice" }],
  [["mood' = 1"], "{} 1", { next: "Dice" }],
  [["Deep", "Deep"], "{} 2", { next: "Deep" }],
  [["I!Send(2, 1)", "I!Swing#1"], "{[from |-> 2, to |-> 1]} 1", outer],
  [["I!Work(2)"], "{[from |-> 2, to |-> 1]} 0", outer],
  [["Work(1)"], "{[from |-> 1, to |-> 2]} 0 {1, 2}", { config: "Open.cfg", constantInit: "Pair" }],
  [["Ringer(2)", "Pull(1)"], '<<"Rest", "Rest">> TRUE', { spec: "Bell.tla" }],
])("the steps %j lead to %s", async (steps, state, request) => {
  const answer = await stepped(steps, request);
  expect([lastState(answer), exitCodeOf(answer), answer.replay.kind]).toEqual([state, 0, "accepted"]);
});

test.each<[steps: string[], code: number, message: RegExp, request?: Partial<ModelRequest>]>([
  [["Swing"], 21, /^Swing is not enabled in state 1\.\n.*\n +fails +sent # \{\}/],
  [["Send(a, a)"], 21, /fails +a # a/],
  [["Read"], 21, /^Read is not enabled[^]*sent = \{\}\n[^]*State 1/],
  [["Send(a, a)"], 21, /fails +a # a/, { next: "Wrapped" }],
  [["I!Swing"], 21, /fails +s(ent)? # \{\}/, outer],
  [["Pull(1)", "Rest(1)"], 21, /up = TRUE/, { spec: "Bell.tla" }],
  [["1"], 10, /^An assumption is false/, { spec: "Assumed.tla", config: "Mail.cfg" }],
  [["Jump"], 21, /^No step of the spec from state 1 satisfies Jump/],
  [["mood = 5"], 21, /^No initial state satisfies mood = 5/, { init: "Many" }],
  [["Swing"], 21, /^No state satisfies the initial/, { init: "Init /\\ FALSE" }],
  [["Send"], 64, /^Send fits 2 steps.*'Send\(a, b\)'[^]*Fitting steps\n +1 +Send\(a, b\).*\n +2 +Send\(b, a\).*\n$/],
  [["Swing"], 64, /^There are 3 initial states[^]*3 +Init#3 +mood = 2\n$/, { init: "Many" }],
  [["Sned(a, b)"], 64, /unknown name 'Sned'/],
  [["Send(a, c)"], 64, /unknown name 'c'/],
  [["Send#3"], 64, /there are 2/],
  [["0"], 64, /numbered from 1/],
  [[""], 64, /names no action/],
  [["1", "Calm"], 64, /is not an action/],
  [["mood' + 1"], 64, /is not a Boolean formula/],
  [["Spec"], 64, /temporal formula/],
  [["Brittle", "Brittle"], 14, /^The steps from state 2 cannot be computed[^]*moody/, { next: "Brittle" }],
  [[], 75, /^The steps from state 1 cannot/, { next: "mood' = mood.x /\\ UNCHANGED sent" }],
  [[], 75, /^The initial states cannot/, { init: "sent = {} /\\ mood = sent.x" }],
  [[], 20, /^The steps from state 1 cannot/, { next: 'TLCGet("distinct") > 0 /\\ Flip' }],
])("the steps %j end with the exit code %i", async (steps, code, message, request) => {
  const answer = await stepped(steps, request);
  expect([textOf(answer), ...answer.warnings.map((warning) => warning.message)].join("")).toMatch(message);
  expect(exitCodeOf(answer)).toBe(code);
  expect(toJson(answer).verdict).toBe({ 21: "rejected", 20: "unknown" }[code] ?? "error");
});

test("the name and the number of each listed step select it", async () => {
  const { enabled, disabled } = await stepped(["Send(a, b)"]);
  const names = ["Swing#1", "Swing#2", "Swing#3", "Send(a, b)", "Send(b, a)", "Read([from |-> a, to |-> b])"];
  expect([enabled.map((choice) => choice.step), disabled]).toEqual([names, []]);
  for (const [i, { step: name, state }] of enabled.entries())
    for (const text of [name, `${i + 1}`])
      expect(lastState(await stepped(["Send(a, b)", text]))).toBe(state.values.map(printValue).join(" "));
});

test("an action is disabled only if none of its arguments has a step", async () => {
  const { disabled } = await stepped([]);
  expect(disabled.map(({ name }) => name)).toEqual(["Swing", "Read"]);
});

test("violated invariants and constraints are reported, and do not end the behaviour", async () => {
  const request = { config: "Bounded.cfg", invariants: ["Calm"] };
  expect(textOf(await stepped(["Send(a, b)"], request))).toMatch(/Swing#1 +mood.*\n.*Swing#2 \(outside Calm\)/);
  const answer = await stepped(["Send(a, b)", "Swing#3", "Swing#1"], request);
  expect(textOf(answer)).toMatch(/Invariant Calm is violated in state 3\.[^]*The behaviour leaves the model/);
  expect(toJson(answer)).toMatchObject({ verdict: "accepted", replayed: null, violations: [{ property: "Calm" }] });
});

/** Returns a model whose host has the behaviour of these steps as `t.json`. */
async function withSaved(steps: readonly string[], request: Partial<ModelRequest> = {}, now = request) {
  const [{ name, text }] = filesOf(await stepped(steps, request), new Date(0), new Date(0));
  expect(name).toBe("Mail_Steps.itf.json");
  return modelOf(now, { "t.json": text });
}

const threeSteps = ["Send(a, b)", "Swing#2", "Read"];

test("a saved behaviour replays, and can be continued from any of its states", async () => {
  const model = await withSaved(threeSteps);
  expect(toJson(await replay(model, { trace: "t.json" }))).toMatchObject({ verdict: "accepted", depth: 3 });
  expect(textOf(await step(model, { trace: "t.json" }))).toContain("State 4: <Read([from |-> a, to |-> b])>");
  const branch = await step(model, { trace: "t.json", state: 2, steps: ["Swing#3"] });
  expect(textOf(branch)).toMatch(/State 3: <Swing>\n.*\n\* \/\\ mood = 3/);
});

test("only the states up to the start must be allowed by the spec", async () => {
  const model = await withSaved(threeSteps, {}, { config: "Override.cfg" });
  expect(exitCodeOf(await step(model, { trace: "t.json" }))).toBe(21);
  expect(exitCodeOf(await step(model, { trace: "t.json", state: 2 }))).toBe(0);
});

test.each<[options: { trace?: string; state?: number }, code: string]>([
  [{ trace: "t.json", state: 5 }, "E785"],
  [{ trace: "t.json", state: 0 }, "E785"],
  [{ trace: "t.json", state: 1.5 }, "E785"],
  [{ trace: "empty.json" }, "E785"],
  [{ state: 1 }, "E786"],
  [{ trace: "gone.json" }, "E707"],
])("%j is an error of both functions", async (options, code) => {
  const { host } = await withSaved(threeSteps);
  const empty = { "empty.json": '{"vars": ["sent", "mood"], "states": []}' };
  const model = await readModel({ spec: "Mail.tla" }, memoryHost(empty, host));
  for (const answer of [await step(model, options), await evaluate(model, "mood", options)])
    expect([answer.warnings.at(-1)?.code, exitCodeOf(answer)]).toEqual([code, 64]);
});

test.each<[expression: string, values: string, state?: number]>([
  ["mood", "0 0 2 2"],
  ["Twice", "0 0 4 4"],
  ["[from |-> a, to |-> b] \\in sent", "FALSE TRUE TRUE FALSE"],
  ["\\E a \\in sent : a.from = First", "FALSE TRUE TRUE FALSE"],
  ["mood' - mood", "0 2 0"],
  ["ENABLED Swing", "FALSE TRUE TRUE FALSE"],
  ['TLCGet("level")', "1 2 3 4"],
  ["4 \\div mood", "E E 2 2"],
  ["mood", "2", 3],
  ["Swing", "TRUE", 2],
])("%s has the values %s", async (expression, values, state) => {
  const answer = await evaluate(await withSaved(threeSteps), expression, { trace: "t.json", state });
  const found = (answer.along?.rows ?? [answer]).map(({ value }) => (value === null ? "E" : printValue(value)));
  expect([found.join(" "), exitCodeOf(answer)]).toEqual([values, 0]);
});

test.each<[expression: string, code: number, diagnostic: RegExp, state?: number]>([
  ["mood.x", 75, /^E5/],
  ["4 \\div mood", 75, /^E5/, 1],
  ["mood'", 64, /E789/, 4],
  ["<>Calm", 64, /E788/],
  ["moood", 150, /E220/],
])("%s has no value, with the exit code %i", async (expression, code, diagnostic, state) => {
  const answer = await evaluate(await withSaved(threeSteps), expression, { trace: "t.json", state });
  expect([answer.value, exitCodeOf(answer), answer.warnings.at(-1)?.code]).toEqual([
    null,
    code,
    expect.stringMatching(diagnostic),
  ]);
});

test("the trace of an answer can be used, and a lasso has a closing step", async () => {
  const model = await modelOf({ config: "Lasso.cfg", properties: ["<>[](mood = 0)"] });
  const { verdict } = await explore(model, { workers: 1 });
  if (verdict.kind !== "violated") throw new Error("expected a lasso");
  expect(textOf(await evaluate(model, "mood'", { trace: verdict.trace }))).toBe("1 -> 2  Flip  1\n2 -> 1  Flip  0\n");
  const longer = await step(model, { trace: verdict.trace, steps: ["Flip"] });
  expect(longer).toMatchObject({ stop: null, trace: { states: { length: 3 } } });
  expect(longer).not.toHaveProperty("trace.loop");
});

test("an action is not disabled while an action inside it has a step", async () => {
  expect((await stepped([], { next: "Mixes" })).disabled).toEqual([]);
});

test("many steps fit one screen, with a row for each action", async () => {
  const text = textOf(await stepped(["1"], { constants: ["Node = {a, b, c, d, e, f, g}"] }));
  expect(text.split("\n").length).toBeLessThan(26);
  expect(text).toMatch(/Swing#3[^]*Send[^]*Read.*\n +and 30 more/);
});
