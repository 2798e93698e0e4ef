// The system properties of `talus tlc`. The expected exit codes and counts are those of TLC.
import { expect, test } from "vitest";
import { readTlcArguments } from "../../../src/apps/tlc/arguments.ts";
import { check, explore, memoryHost, readModel, toJson } from "../../../src/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { module } from "../cli/talus.ts";
import { enterFolder, type Files } from "../in-folder.ts";
import { tlc } from "./run-line.ts";

const deque = "-Dtlc2.tool.queue.IStateQueue=StateDeque";

/** A log of `lines` arrivals that does not say who has arrived, among `guests` guests. */
const arrivals = (guests: number, lines: number, config: string): Files => ({
  "Door.cfg": `SPECIFICATION ${/Ends|Full/.test(config) ? "Fair" : "Spec"} CHECK_DEADLOCK FALSE ${config}`,
  "Door.tla": module(
    "Door",
    "EXTENDS Naturals, TLC",
    "VARIABLES inside, line",
    `Next == line < ${lines} /\\ line' = line + 1 /\\ \\E g \\in (1..${guests}) \\ inside : inside' = inside \\cup {g}`,
    "Spec == inside = {} /\\ line = 0 /\\ [][Next]_<<inside, line>>",
    "Fair == Spec /\\ WF_line(Next)",
    `Stop == line = ${lines} => TLCSet("exit", TRUE)`,
    `Accepted == TLCGet("stats").diameter > ${lines}`,
    `Matched == [](line < ${lines} => [](TLCGet("queue") > 0 \\/ line = ${lines}))`,
    "Few == line < 3",
    "Ends == <>(line = 3)",
    "Full == <>(4 \\in inside)",
    "Count == line",
    "Stays == <>[](line > 0)",
    'Shallow == TLCGet("level") < 4',
  ),
});

test.each<[guests: number, lines: number, config: string, exitCode: number, output: string | RegExp]>([
  [30, 30, "CONSTRAINT Stop POSTCONDITION Accepted", 0, "466 states generated, 466 distinct states found, 436 states"],
  [4, 5, "CONSTRAINT Stop POSTCONDITION Accepted", 10, "33 states generated, 16 distinct states found, 0 states"],
  [4, 5, "POSTCONDITION Accepted", 10, "Accepted at line 8, col 13 to line 8, col 40 of module Door is false."],
  [4, 3, "", 0, /No error has been found.\n29 states generated, 15 distinct.*\n.*search is 4/],
  [4, 3, "VIEW Count", 0, "10 states generated, 4 distinct"],
  [30, 30, "INVARIANT Few", 12, /inside = \{30\}.*inside = \{29, 30\}.*inside = \{1, 29, 30\}/s],
  [4, 3, "PROPERTY Ends", 0, "29 states generated, 15 distinct"],
  [4, 3, "PROPERTY Full", 13, "Temporal properties were violated"],
  [30, 30, "CONSTRAINT Stop PROPERTY Matched", 0, "466 distinct states found, 436 states"],
  [30, 30, "CONSTRAINT Stop PROPERTY Stays", 13, "Temporal properties were violated"],
  [4, 3, "CONSTRAINT Shallow", 0, 'depends on TLCGet("level")'],
  [4, 3, "PROPERTY Matched", 12, "inside = {1}\n"],
])("StateDeque: %i guests, %i lines, %s", async (guests, lines, config, exitCode, text) => {
  enterFolder(arrivals(guests, lines, config));
  const { code, output } = await tlc(`${deque} -workers 2 Door`);
  expect(output).toMatch(text);
  expect(code).toBe(exitCode);
});

test("a depth-first search that is stopped claims no depth, and saves no checkpoint", async () => {
  enterFolder(arrivals(30, 31, ""));
  const { code, output } = await tlc(`${deque} -checkpoint 1 Door`, "Finished computing initial states");
  expect([code, output]).toEqual([20, expect.stringMatching(/is not saved.*\nUnknown: interrupted/s)]);
  expect(output).not.toMatch(/no error up to|Checkpointing/);
});

test.each<[options: string, isDepthFirst: boolean, note: string | null]>([
  [deque, true, null],
  [`${deque} -Dtlc2.tool.ModelChecker.BAQueue=true`, false, null],
  [`${deque} -simulate`, false, null],
  ["-Dtlc2.tool.queue.IStateQueue=MemStateQueue", false, null],
  ["-Dtlc2.tool.queue.IStateQueue=Stack", false, "Stack is not a known queue"],
  ["-Dtlc2.tool.fp.FPSet.impl=tlc2.tool.fp.OffHeapDiskFPSet -Dtlc2.tool.impl.Tool.cdot=true", false, null],
  ["-Djava.io.tmpdir=t -Dtlc2.TLC.progressInterval=5 -Dtlc2.output.MP.warning2error=false", false, null],
  ["-Dtlc2.output.MP.warning2error=true", false, "is ignored: a warning does not fail the run."],
  ["-Dtlc2.tool.impl.Tool.probabilistic=true", false, "is ignored: all successors"],
  ["-Dtlc2.Future.option=1", false, "-Dtlc2.Future.option is ignored."],
])("%s", (options, isDepthFirst, note) => {
  const skipped = note === null ? [] : [expect.stringContaining(note)];
  expect(readTlcArguments([...options.split(" "), "A"], {})).toMatchObject({ isDepthFirst, skipped });
});

/** A counter from 0 to 3, whose invariant is violated if `condition` holds. */
const counter = (condition: string, effect = "TRUE"): Files => ({
  "P.cfg": "INIT Init NEXT Next INVARIANT Inv",
  "Mode.tla": module("Mode", "LOCAL INSTANCE TLC", 'LOCAL Own == TLCGet("-Dmode")', "Mode == Own"),
  "P.tla": module(
    "P",
    "EXTENDS Naturals, Sequences, TLC",
    "VARIABLE x",
    "M == INSTANCE Mode",
    "Init == x = 0",
    `Next == x' = (x + 1) % 4 /\\ ${effect}`,
    `Inv == (${condition}) => x < 3`,
  ),
});

test.each<[options: string, condition: string, code: number, effect?: string]>([
  ["-Dtlc2.TLC.stopAfter=0", "TRUE", 12],
  ["-Dtlc2.TLC.stopAfter=-5", "TRUE", 12],
  ["-Dmode=strict", 'TLCGet("-Dmode") = "strict"', 12],
  ["-Dmode=lax", 'TLCGet("-Dmode") = "strict"', 0],
  ["-Dmode=lax -Dmode=a=b", 'M!Mode = "a=b"', 12],
  ["-Dmode", 'M!Mode = ""', 12],
  ["-Dother=1", 'M!Mode = "-Dmode"', 12],
  ["-Dm3=on", 'TLCGet("-Dm" \\o ToString(x)) = "on"', 12],
  ["-Dos.name=Plan9", 'TLCGet("-Dos.name") = "Plan9"', 12],
  ["-Dmode=strict", 'M!Mode = "strict"', 12, 'TLCSet("-Dother", 1)'],
  // TLC has an answer for these, which depends on its machine or on the order of its search
  ["-Dother=1", 'TLCGet("-Dos.name") = "Linux"', 20],
  ["-Dmode=strict", 'M!Mode = "1"', 20, 'TLCSet("-Dmode", 1)'],
  ["-Dmode=strict", 'M!Mode = "1"', 20, 'TLCSet("-D" \\o "mode", 1)'],
])("with %s, the condition %s gives the exit code %i", async (options, condition, code, effect) => {
  enterFolder(counter(condition, effect));
  expect((await tlc(`${options} P`)).code).toBe(code);
});

test.each([["bounded"], ["explore", "walks"]] as const)("the engine %s reads a property", async (...engines) => {
  const host = memoryHost(counter('M!Mode = "strict" /\\ \\A i \\in 1..9999 : i > x - 9'));
  const model = await readModel({ spec: "P.tla", systemProperties: ["mode=strict"] }, host);
  const answer = await withTuning({ "check.trial": 0.001 }, () => check(model, { engines, workers: 2 }));
  expect(answer.verdict.kind).toBe("violated");
});

test("a checkpoint depends on the properties that the spec reads, and on no others", async () => {
  const model = async (...systemProperties: string[]) =>
    readModel({ spec: "P.tla", systemProperties }, memoryHost(counter('M!Mode = "strict"')));
  const options = { workers: 1, checkpointFolder: temporaryFolder({}) };
  await explore(await model("mode=lax", "other=1"), { ...options, depth: 1 });
  const changed = await explore(await model("mode=strict"), { ...options, resume: true });
  expect(JSON.stringify(toJson(changed))).toContain("the property -Dmode");
  expect((await explore(await model("mode=lax"), options)).stats.resumedStates).toBeGreaterThan(0);
});
