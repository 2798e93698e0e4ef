// `check` accepts a log whose lines allow many steps by trying depth first, where the order cannot change the answer.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf, headline } from "../../../src/commands/answer/index.ts";
import { check, type CheckOptions, explore } from "../../../src/commands/api/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { asksIfLogMatches } from "../../../src/engines/shared/states/asks-if-log-matches.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

interface Log {
  readonly guests?: number;
  readonly lines?: number;
  readonly next?: string;
  readonly stop?: string;
  readonly accepted?: string;
  readonly more?: string;
  readonly config?: string;
}

/** A log of arrivals that does not say who has arrived. */
function logModel({ guests = 4, lines = 3, next = "Match", more = "", config = "", ...log }: Log) {
  const { stop = "line = Lines => Exit", accepted = 'TLCGet("stats").diameter = Lines + 1' } = log;
  return modelOfLines(
    [
      "VARIABLES inside, line",
      'ASSUME PrintT("begun") /\\ TLCSet(0, 0)',
      `Lines == ${lines}`,
      'Exit == TLCSet("exit", TRUE)',
      "Init == inside = {} /\\ line = 0",
      `Arrive == \\E g \\in (1..${guests}) \\ inside : inside' = inside \\cup {g}`,
      "Advance(l) == l < Lines /\\ l' = l + 1",
      "Match == Advance(line) /\\ Arrive",
      "Silent == line' = line /\\ Arrive",
      "Raise(l) == l > TLCGet(0) => TLCSet(0, l)",
      more,
      `Next == ${next}`,
      `Stop == ${stop}`,
      `Accepted == ${accepted}`,
    ],
    `INIT Init NEXT Next CONSTRAINT Stop POSTCONDITION Accepted CHECK_DEADLOCK FALSE ${config}`,
  );
}

const short = { "check.untilExit.breadthFirst": 0.01, "policy.grace.long.min": 1, "policy.grace.long.max": 1 };

const checkLog = (log: Log, options: CheckOptions = {}): Promise<Checked> =>
  withTuning(short, () => check(logModel(log), { engines: ["explore"], workers: 1, ...options }));

const wide = { guests: 30, lines: 30 };
const marked = { accepted: "TLCGet(0) = Lines" };
const atEnd = "IF line = Lines THEN Exit /\\ UNCHANGED <<inside, line>> ELSE Match";

test.each<[string, Log]>([
  ["the diameter", {}],
  [
    "a diameter that is printed",
    { accepted: 'LET d == TLCGet("diameter") IN d > Lines \\/ Print(TLCGet("stats"), FALSE)' },
  ],
  ["an exit in Next", { next: atEnd, stop: "TRUE" }],
  ["a VIEW with the position", { more: "View == <<inside, line>>", config: "VIEW View" }],
  ["a register that steps raise", { ...marked, next: "Silent \\/ (Match /\\ Raise(line'))" }],
  [
    "a register that a constraint raises",
    { ...marked, next: "Silent \\/ Match", stop: "Raise(line) /\\ (line = Lines => Exit)" },
  ],
])("%s says whether the log was matched, in either order", async (_, log) => {
  const model = logModel(log);
  expect(asksIfLogMatches(pose(model, { checks: ["POSTCONDITION"] }).problem ?? expect.unreachable())).toBe(true);
  for (const depthFirst of [false, true]) expect(exitCodeOf(await explore(model, { depthFirst, workers: 1 }))).toBe(0);
});

test.each<[string, Log]>([
  ["a count of states", { accepted: 'TLCGet("stats").distinct > 5' }],
  ["the diameter, with silent steps", { next: "Silent \\/ Match" }],
  ["the diameter, with steps back", { next: "Match \\/ (line > 0 /\\ line' = line - 1 /\\ Arrive)" }],
  ["the diameter, with steps past the exit", { stop: "line = 2 => Exit" }],
  ["an exit that depends on the state", { stop: "(line = Lines /\\ 1 \\in inside) => Exit" }],
  ["a state that exits and may be cut off", { stop: "(line = Lines => Exit) /\\ 1 \\in inside" }],
  ["a VIEW without the position", { more: "View == inside", config: "VIEW View" }],
  ["a register that counts", { ...marked, next: "Match /\\ TLCSet(0, TLCGet(0) + 1)" }],
  ["a register that is overwritten", { ...marked, next: "Match /\\ TLCSet(0, line')" }],
  ["a register that some steps do not raise", { ...marked, next: "Match \\/ (Match /\\ Raise(line'))" }],
  ["a register that is raised before the guard", { ...marked, next: "line' = line + 1 /\\ Raise(line') /\\ Match" }],
  ["a step that reads a register", { next: "Match /\\ TLCGet(0) < 5" }],
])("%s is not decided depth first", (_, log) => {
  const { problem } = pose(logModel(log), { checks: ["POSTCONDITION"] });
  expect(asksIfLogMatches(problem ?? expect.unreachable())).toBe(false);
});

test("a log with 2^30 readings is accepted, the answer names the order, and its output is printed once", async () => {
  const notes: string[] = [];
  const answer = await checkLog(wide, { onNote: (text) => notes.push(text) });
  expect([exitCodeOf(answer), answer.stats.distinct, notes]).toEqual([0, 466, ['"begun"']]);
  expect(headline(answer.verdict)).toContain("a depth-first search");
});

test("the portfolio accepts it too", async () => {
  expect(exitCodeOf(await checkLog(wide, { engines: undefined }))).toBe(0);
});

test("a log that no behaviour matches is rejected after all states", async () => {
  const answer = await checkLog({ guests: 12, lines: 13 });
  expect([exitCodeOf(answer), answer.stats.distinct]).toEqual([10, 2 ** 12]);
});

test("a postcondition that holds only depth first is false", async () => {
  const lines = [
    "VARIABLES a, b",
    "Near(v) == {v - 1, v + 1} \\cap 0..80",
    "Init == a = 0 /\\ b = 0",
    "Move == (a' \\in Near(a) /\\ b' = b) \\/ (b' \\in Near(b) /\\ a' = a)",
    'Next == IF a = 60 /\\ b = 60 THEN TLCSet("exit", TRUE) /\\ UNCHANGED <<a, b>> ELSE Move',
    'NoShortCut == TLCGet("stats").diameter > 130',
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next POSTCONDITION NoShortCut CHECK_DEADLOCK FALSE");
  expect(exitCodeOf(await withTuning(short, () => check(model, { engines: ["explore"], workers: 1 })))).toBe(10);
});

const clash = "inside # {1, 3, 5, 7, 9, 11, 13}";

test.each<[string, Log, number]>([
  ["an Assert", { next: `Assert(${clash}, "clash") /\\ Match` }, 14],
  ["an invariant", { more: `Inv == ${clash}`, config: "INVARIANT Inv" }, 12],
  ["an action property", { more: `P == [][${clash}]_line`, config: "PROPERTY P" }, 13],
])("%s that fails off the depth-first path is found", async (_, log, exitCode) => {
  expect(exitCodeOf(await checkLog({ guests: 14, lines: 14, ...log }))).toBe(exitCode);
});

test.each<[string, CheckOptions["engines"], number]>([
  ["a proof settles it", ["explore", "proof"], 0],
  ["a bound does not", ["bounded", "explore"], 20],
])("beside a matched log, an invariant stays with the other searches: %s", async (_, engines, exitCode) => {
  const log = { ...wide, more: "Inv == line <= Lines", config: "INVARIANT Inv" };
  expect(exitCodeOf(await checkLog(log, { engines, length: 2, beyondLength: true }))).toBe(exitCode);
});
