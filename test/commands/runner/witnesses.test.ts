// `--witness` and _POSSIBLE are one mechanism, and a witness may name an action as a trace prints it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { check, explore, prove, simulate } from "../../../src/commands/api/index.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { writingHost } from "../../../src/frontend/model/writing-host.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { toText } from "../../../src/commands/report/index.ts";

/** Returns the steps of each trace, or else the status. */
const outcomes = ({ details: { witnesses = [] } }: Checked) =>
  witnesses.map((witness) => (witness.status === "reached" ? witness.trace.states.length - 1 : witness.status));

const explicit = { engines: ["explore"], workers: 1 } as const;
const withoutShortSearch = <T>(run: () => Promise<T>) => withTuning({ "goals.witnesses.work": 0 }, run);

const poll = `---- MODULE Poll ----
CONSTANT Voter, Banned
VARIABLES listed, voted
LOCAL Enrol(v) == listed' = listed \\union {v} /\\ UNCHANGED voted
Vote(v) == LET all == voted \\union {v} IN voted' = all /\\ UNCHANGED listed
Clear == listed' = {} /\\ voted' = {}
Recount == listed' = {} /\\ voted' = {}
Annul == listed' = {} /\\ voted' = {}
Turn(v) == Enrol(v) \\/ (v \\in listed \\ Banned /\\ Vote(v))
Init == listed = {} /\\ voted = {}
Next == Clear \\/ (voted # {} /\\ Recount) \\/ (voted = Voter /\\ Annul) \\/ \\E v \\in Voter : Turn(v)
====`;

const booth = (config = "", lines: readonly string[] = []) =>
  modelOfLines(
    [
      "CONSTANT Voter, Banned  VARIABLES listed, voted",
      "P == INSTANCE Poll",
      "Init == P!Init  Next == P!Next",
      ...lines,
    ],
    `INIT Init NEXT Next CONSTANTS Voter = {ann, bo} Banned = {bo} ${config}`,
    { "Poll.tla": poll },
  );

const expected = {
  Vote: 2,
  "P!Vote(ann)": 2,
  "Vote(bo)": "unreachable",
  "Enrol(bo)": 1,
  "Turn(bo)": 1,
  Recount: 3, // Clear has the same successor
  Annul: "unreachable",
  "(P!Annul)": 1, // a step of Clear satisfies the formula
  "P!Vote(ann) /\\ P!Vote(ann)": 2,
  "bo \\in voted": "unreachable",
};
const witnesses = Object.keys(expected);

test.each<[string, () => Promise<Checked>]>([
  ["the short search", () => check(booth(), { witnesses, ...explicit })],
  [
    "workers",
    () => withoutShortSearch(() => check(booth(), { witnesses, engines: ["bounded", "diagrams"], workers: 8 })),
  ],
  [
    "threads",
    () => withoutShortSearch(() => check(booth(), { witnesses, ...explicit, workers: 3, eagerThreads: true })),
  ],
  ["the provers", () => withoutShortSearch(() => prove(booth(), { witnesses, workers: 1 }))],
])("a witness that names an action means that Next takes it, for %s", async (_, run) => {
  expect(outcomes(await run())).toEqual(Object.values(expected));
});

test("a trace says so if its last step has the label of another action", async () => {
  const answer = await check(booth(), { witnesses: ["Recount", "Vote", "Vote(ann)"], ...explicit });
  const notes = toText(answer, { color: false, width: 100 }).match(/The last step.*/g);
  expect(notes).toEqual(["The last step is also a step of Recount."]);
});

const counter = (text: string, config = "") =>
  modelOfLines(["VARIABLE x", "Init == x = 0", text], `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`, {
    "Set.tla": "---- MODULE Set ----\nCONSTANT K  VARIABLE x\nLOCAL To(n) == x' = n\nB == x # K /\\ To(K)\n====",
  });

test.each([
  ["A", "A == x' = 1  B == x' = 2  Next == (x = 9 /\\ A) \\/ x' = 2", "CONSTANT A <- B", "unreachable"],
  ["I(1)!B", "I(K) == INSTANCE Set  Next == x' = 1 \\/ I(2)!B \\/ (x = 9 /\\ I(1)!B)", "", "unreachable"],
  ["I(2)!B", "I(K) == INSTANCE Set  Next == x' = 1 \\/ I(2)!B", "", 1],
  ["B", "I == INSTANCE Set WITH K <- 1  B == x = 77  Next == I!B", "", "unreachable"],
  ['A("ab")', 'A(v) == x\' = Len(ToString(v))  Next == A(1) \\/ A("ab")', "", 1],
  ["A(2)", "A(v) == x' = (IF x = 0 THEN 1 ELSE v)  Next == A(2 \\div x)", "", 2],
  ["A(7)", "A(v) == x' = (IF x = 0 THEN 1 ELSE v)  Next == A(2 \\div x)", "", "not reached"],
  ["A((1 + 1) * (0 + 1))", "A(v) == x' = v  Next == x' \\in 1..2 /\\ A(x')", "", 1],
  ["x = 2", 'Next == TLCGet("config").mode = "bfs" /\\ x\' = 1', "", "unreachable"],
])("the witness %s of %s", async (witness, text, config, outcome) => {
  const answer = await check(counter(text, config), { witnesses: [witness], ...explicit });
  const exitCode = { unreachable: 10, "not reached": 20 }[outcome] ?? 0;
  expect([exitCodeOf(answer), outcomes(answer)]).toEqual([exitCode, [outcome]]);
});

test("a lemma may name a model value", async () => {
  expect(
    exitCodeOf(await prove(booth(), { lemmas: ["bo \\notin voted"], strategies: ["houdini", "ic3"], workers: 1 })),
  ).toBe(0);
});

test("_POSSIBLE is about the formula of an action, also beside a witness of that name", async () => {
  const answer = await check(counter("A == x' = 1  Next == x' = 1 \\/ (x = 9 /\\ A)", "_POSSIBLE A"), {
    witnesses: ["A"],
    ...explicit,
  });
  expect([exitCodeOf(answer), outcomes(answer)]).toEqual([10, ["unreachable", 1]]);
});

test.each([
  ["Vote(ann, bo)", "E736"],
  ["Vote(cy)", "E220"],
  ["Veto", "E702"],
])("the witness %s is rejected with %s", async (witness, code) => {
  const { verdict } = await check(booth(), { witnesses: [witness], ...explicit });
  expect(verdict).toMatchObject({ kind: "error", diagnostics: [{ code }] });
});

test.each([
  ["ann \\notin voted", [], 12],
  ["bo \\notin voted", [], 0],
  ["ann = 1", ["ann == 1"], 0],
  ["\\A ann \\in Banned : ann = bo", [], 0],
])("%s may name model values, unless a definition has that name", async (invariant, lines, exitCode) => {
  const { request, host } = booth("", lines);
  const model = readModel({ ...request, invariants: [invariant] }, host);
  expect(exitCodeOf(await prove(model, { workers: 1, findVacuous: false }))).toBe(exitCode);
});

test("a register that nothing reads is no obstacle", async () => {
  const lines = ["VARIABLE x", "Init == x = 0  Next == x' = (x + 1) % 4", "Inv == TLCSet(1, x)  Two == x = 2"];
  const answer = await check(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv"), {
    witnesses: ["Two"],
    ...explicit,
  });
  expect([exitCodeOf(answer), outcomes(answer)]).toEqual([0, [2]]);
});

test("_POSSIBLE turns off no engine, and does not keep a proof from ending the run", async () => {
  const lines = ["VARIABLE x", "Init == x = 0  Next == x' = x + 1", "Inv == x >= 0  Far == x = 300"];
  const answer = await check(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv _POSSIBLE Far"), { workers: 2 });
  expect([answer.verdict.kind, outcomes(answer)]).toEqual(["proved", [300]]);
  expect(answer.details.engines?.map(({ engine }) => engine)).toContain("diagrams");
});

test.each<[string, (model: Checked["model"], onNote: (note: string) => void) => Promise<Checked>]>([
  ["premises", (model, onNote) => explore(model, { workers: 1, onNote })],
  ["witnesses", (model, onNote) => simulate(model, { workers: 1, walks: 2, witnesses: ["x < 0"], onNote })],
])("the search for %s neither writes nor prints", async (_, run) => {
  const log = join(temporaryFolder(), "log.csv");
  const folder = temporaryFolder({
    "Ring.cfg": "INIT Init NEXT Next INVARIANT Inv",
    "Ring.tla": `---- MODULE Ring ----
EXTENDS Integers, TLC, CSV
VARIABLE x
ASSUME CSVWrite("%1$s", <<1>>, ${JSON.stringify(log)}) /\\ PrintT(77)
Init == x = 0  Next == x' = (x + 1) % 20000  Inv == x < 0 => x > 0
====`,
  });
  const notes: string[] = [];
  const model = readModel({ spec: join(folder, "Ring.tla") }, writingHost(diskHost(), [join(log, "..")]));
  await withoutShortSearch(() => run(model, (note) => notes.push(note)));
  expect([readFileSync(log, "utf8"), notes.filter((note) => note === "77")]).toEqual(["1\n", ["77"]]);
});
