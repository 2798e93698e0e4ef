// `talus tlc`: the command line, output and files of TLC.
import { existsSync, readdirSync, symlinkSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { explore } from "../../../src/commands/api/explore.ts";
import { readTlcArguments } from "../../../src/apps/tlc/arguments.ts";
import { endingOf } from "../../../src/apps/tlc/ending.ts";
import { replaceTool } from "../../../src/apps/tlc/other-tools.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { module, talus } from "../cli/talus.ts";
import { enterFolder, type Files, read } from "../in-folder.ts";
import { tlc } from "./run-line.ts";

/** A model in which `x` climbs from 0 to 2 and is reset. `more` adds definitions. Unless `config` has INIT and NEXT, it
 *  is added to `SPECIFICATION Spec`. */
const ring = (config: string, ...more: readonly string[]): Files => ({
  "Ring.cfg": config.includes("NEXT") ? config : `SPECIFICATION Spec ${config}`,
  "Ring.tla": module(
    "Ring",
    "EXTENDS Integers, TLC, Json, CSV, IOUtils",
    "VARIABLES x, y",
    'Init == x = 0 /\\ y = "a"',
    "Up(d) == x + d < 3 /\\ x' = x + d /\\ UNCHANGED y",
    "Reset == x = 2 /\\ x' = 0 /\\ UNCHANGED y",
    "Climb == \\E d \\in 1..2 : Up(d)",
    "Next == Climb \\/ Reset",
    "Spec == Init /\\ [][Next]_<<x, y>> /\\ WF_x(Next)",
    ...more,
  ),
});

const success = "Model checking completed. No error has been found.";

// TLC's exit codes: 10 assumption, 11 deadlock, 12 invariant, 13 temporal or action property, 76 evaluation of an
// invariant (75 in an initial state), 150 spec, 151 configuration, 255 any other error. Talus adds 20 for `unknown`.
test.each<[line: string, config: string, definitions: string, exitCode: number, output: string | RegExp]>([
  ["Ring", "", "", 0, `${success}\n5 states generated, 3 distinct states found, 0 states left on queue.`],
  ["-Xmx1g -ea -cp a.jar tlc2.TLC -workers auto -fp 3 Ring.tla -note -config Ring", "", "", 0, success],
  ["-deadlock Ring", "INIT Init NEXT Climb", "", 0, success],
  ["Ring", "INIT Init NEXT Climb", "", 11, "Error: Deadlock reached."],
  ["Ring", "INVARIANT P", "P == x > 0", 12, "Error: Invariant P is violated by the initial state:\n/\\ x = 0"],
  ["-inv x<2 -difftrace Ring", "", "", 12, "of module Ring>\n/\\ x = 2\n\n"],
  ["-inv x<9 Ring", "INVARIANT P", "P == x < 2", 12, "Error: Invariant P is violated."],
  ["-continue Ring", "INVARIANT P", "P == x = 0", 12, /(Invariant P is violated.*){2}3 distinct states found, 0 /s],
  ["Ring", "PROPERTY P", "P == [][x' > x]_x", 13, "Error: Action property P is violated."],
  ["Ring", "PROPERTY P", "P == <>[](x = 0)", 13, /Temporal properties were violated.*\nBack to state 1: <Reset/s],
  ["Ring", "", "ASSUME 1 = 2", 10, "Error: Assumption line 10, col 8 to line 10, col 12 of module Ring is false."],
  ["Ring", "INVARIANT P", "P == <<TRUE>>[x + 1]", 76, "Error: Evaluating invariant P failed."],
  ["Ring", "INVARIANT P", "P == <<TRUE>>[x]", 75, "Error: Evaluating invariant P failed."],
  ["Ring", "", "P == z", 150, "Error: Parsing or semantic analysis failed."],
  ["Ring", "INVARIANT Q", "", 151, "E320"],
  ["-tool Ring", "INVARIENT Q", "", 151, "STARTMSG 5006:1"],
  ["-tool Ring", "SPECIFICATION Spec", "", 151, "STARTMSG 5004:1"],
  ["-tool Ring", "VIEW", "", 151, "STARTMSG 5003:1"],
  ["-tool Ring", "(* open", "", 151, "STARTMSG 5007:1"],
  [
    "-tool Ring",
    "_POSSIBLE P",
    "P == x = 7",
    10,
    /STARTMSG 2780:1 .*\nThe _POSSIBLE predicate P at line 10, .* never witnessed/,
  ],
  ["-config None Ring", "", "", 255, /'None.cfg': there is no such file\nFinished/],
  ["Ring", "_PERIODIC P", "P == FALSE", 0, "No error has been found"],
  [
    "Ring",
    "_PERIODIC P CONSTRAINT Q",
    "ASSUME TLCSet(1, 9) P == TLCSet(1, 0) Q == x < TLCGet(1)",
    20,
    "P was not checked",
  ],
  ["Ring", "_PERIODIC P CONSTANT P <- Q", "P == TRUE Q == TRUE", 0, /^(?!.*W340)/s],
  ["Ring", "PROPERTY P", "Box(a) == []a P == Box(x' # x)", 20, "through a parameter"],
  ["Ring", "PROPERTY P", "Finally(a) == <>[]a P == Finally(x' # x)", 20, "through a parameter"],
  ["Ring", "PROPERTY P", "Often(a) == []<>a P == Often(<<x' = 9>>_x)", 13, "violated"],
  ["-simulate num=2 Ring", "_PERIODIC P", "P == FALSE", 0, "2 traces generated"],
  [
    "-Dtlc2.TLC.progressInterval=1 -simulate Ring",
    "_PERIODIC P",
    'P == TLCSet("exit", TLCGet("duration") > 1 /\\ TLCGet("stats").traces > 0)',
    0,
    "not a proof",
  ],
  [
    "-Dtlc2.TLC.progressInterval=1 -simulate -depth -1 Ring",
    "_PERIODIC P",
    "P == 1 = 2",
    0,
    /Assumption line 10, col 6 to line 10, col 10 of module Ring is false.*not a proof/s,
  ],
  ["-Dtlc2.TLC.progressInterval=1 -simulate Ring", "_PERIODIC P", "P == x = 0", 10, "Evaluating assumption"],
  ["Ring", "", "P == z", 150, "*** Errors: 1\n\nline 10, col 6 to line 10, col 6 of module Ring\n\nE"],
  ["Ring", "", "P == )", 150, '\nEncountered ")" at line 10, column 6'],
  ["Ring", "", "INSTANCE Gone", 150, "\nCannot find source file for module Gone imported in module Ring."],
  ["-dump Ring.tla/all Ring", "", "", 255, "Error: cannot write"],
  ["-simulate num=3 -workers 2 -seed -5 Ring", "PROPERTY P", "P == []<>(x = 0)", 0, "6 traces generated"],
  ["-simulate num=1 Ring", "PROPERTY P", "P == x = 1", 13, "TLC's simulation does not check the initial condition"],
  ["-simulate num=1 Ring", "PROPERTY P", "P == x = 0", 0, "not a proof"],
  ["-simulate num=1 --skip-initial Ring", "PROPERTY P", "P == x = 1", 0, "W762"],
  ["-simulate -seed 1 Ring", "PROPERTY P", "P == <>[](x = 0)", 13, "Back to state"],
  ["-simulate num=2 -continue Ring", "INVARIANT P", "P == x < 2", 12, /(Invariant P is violated.*){2}/s],
  ["Ring", "CONSTRAINT P", 'P == TLCSet("exit", x = 1)', 0, /not a proof.*2 states left/s],
  ["Ring", "CONSTRAINT P PROPERTY Q", 'P == TLCSet("exit", x = 1) Q == []<>(x = 0)', 20, "ended the search"],
  [
    "Ring",
    "CONSTRAINT P POSTCONDITION Q",
    'P == TLCSet("exit", x = 1) Q == TLCGet("queue") = 0',
    10,
    "Postcondition Q",
  ],
  ["Ring", "CONSTRAINT P _PERIODIC Q", 'P == TLCSet("exit", x = 1) Q == TRUE', 0, "not a proof"],
  ["-simulate Ring", "CONSTRAINT P", 'P == TLCSet("exit", x = 2)', 0, " 1 traces generated"],
  [
    "-generate num=4 Ring",
    "POSTCONDITION P",
    'P == TLCGet("config").traces # TLCGet("stats").traces',
    10,
    "Postcondition P",
  ],
  ["-simulate num=1 Ring", "_POSSIBLE P", "P == x = 7", 20, "do not check P"],
])("tlc %s with %s %s", async (line, config, definition, code, text) => {
  enterFolder(ring(config, definition));
  const run = await tlc(line);
  expect(run.output).toMatch(text);
  expect(run.code).toBe(code);
  // a simulation, or a search that the spec has ended, must not claim TLC's success
  const isExhaustive = !/-simulate|"exit"/.test(line + definition);
  expect(run.output.includes("No error has been found")).toBe(code === 0 && isExhaustive);
});

test("a success that comes with an omission is not reported", async () => {
  const answer = await explore(readModel({ spec: "Ring.tla" }, memoryHost(ring(""))), { workers: 1 });
  expect(endingOf(answer, false).code).toBe(0);
  const { code, messages } = endingOf({ ...answer, omissions: [{ reason: "states", detail: "some are lost" }] }, false);
  expect([code, ...messages.map(({ text }) => text)]).toEqual([20, expect.stringContaining("some are lost")]);
});

test.each<[line: string, message: string]>([
  ["-dfid 5 A", "-dfid is not supported"],
  ["-dump class,Mine A", "-dump class is not supported"],
  ["-dumpTrace tlcTESpec t A", "-dumpTrace tlcTESpec is not supported"],
  ["-cp t.jar tla2tex.TLA A", "tla2tex.TLA is not supported"],
  ["-checkAllInvariants A", "unrecognized option: -checkAllInvariants"],
  ["-workers many A", "-workers takes an integer of at least 1, not 'many'"],
  ["A -config", "-config needs a value"],
  ["A B", "A and B"],
])("tlc %s is rejected", (line, message) => expect(() => readTlcArguments(line.split(" "), {})).toThrow(message));

test.each<[goldenFile: string, config: string, definitions: string]>([
  ["success", "", ""],
  ["invariant", "INVARIANT P", "P == x < 2"],
  ["deadlock", "INIT Init NEXT Climb", ""],
  ["lasso", "PROPERTY P", "P == <>[](x = 0)"],
])("-tool: %s", async (name, config, definition) => {
  enterFolder(ring(config, definition));
  const { output } = await tlc("Ring.tla -tool -modelcheck -coverage 1 -dumptrace tlc t.tlc");
  const timeless = output.replaceAll(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d|\d+(?=ms)|(?<=of Talus ).*/g, "...");
  await expect(timeless.replace(process.cwd(), "")).toMatchFileSnapshot(`golden/tool-${name}.txt`);
});

test("modules come from TLA-Library, the class path and the working directory", async () => {
  const empty = { "a/A.tla": module("A"), "b/B.tla": module("B"), "C.tla": module("C") };
  enterFolder({ ...empty, "m/M.tla": module("M", "EXTENDS A, B, C"), "m/Other.cfg": "" });
  expect((await tlc("-DTLA-Library=a -cp t.jar:b tlc2.TLC -config Other m/M")).code).toBe(0);
  expect((await tlc("-cp t.jar:b tlc2.TLC -config Other m/M")).code).toBe(150);
});

test("-dump has the states and steps within the constraints", async () => {
  enterFolder(ring("CONSTRAINT P", "P == x # 1"));
  await tlc("-dump all Ring");
  expect(read("all.dump")).toBe('State 1:\n/\\ x = 0\n/\\ y = "a"\n\nState 2:\n/\\ x = 2\n/\\ y = "a"\n\n');
  await tlc("-dump dot,actionlabels,colorize,constrained all.dot Ring");
  // the golden file has small numbers in place of fingerprints
  const ids = [...new Set(read("all.dot").match(/-?\d{9,}/g))];
  await expect(read("all.dot").replaceAll(/-?\d{9,}/g, (id) => `${ids.indexOf(id)}`)).toMatchFileSnapshot(
    "golden/graph.txt",
  );
});

test("-dump has one state for each orbit", async () => {
  const more = ["CONSTANT S", "Start == x \\in S /\\ y \\in S", "Swap == x' = y /\\ y' = x", "P == Permutations(S)"];
  enterFolder(ring("INIT Start NEXT Swap CONSTANT S = {a, b} SYMMETRY P", ...more));
  await tlc("-dump all Ring");
  expect(read("all.dump").match(/State/g)).toHaveLength(2);
});

test("traces, walks and printed values go to their files", async () => {
  enterFolder(ring("INVARIANT P", "P == PrintT(x)"));
  await tlc(
    "-inv x<2 -dumpTrace json t.json -dumpTrace tlcplain T.tla -dumpTrace tla U.tla -dumpTrace dot t.dot -userFile u Ring",
  );
  expect(JSON.parse(read("t.json")).counterexample.state[1]).toEqual([2, { x: 2, y: "a" }]);
  expect(read("T.tla")).toContain('<<[x |-> 0, y |-> "a"], [x |-> 2, y |-> "a"]>>');
  expect(read("U.tla")).toContain("context |-> [d |-> 2]");
  expect(read("t.dot")).toContain('1 -> 2 [label="Up"]');
  expect(read("u")).toBe("0\n1\n2\n");
  await tlc("-simulate file=walks/w,num=2 -depth 3 Ring");
  expect(readdirSync("walks")).toEqual(["w_0_0", "w_0_1"]);
  expect(read("walks/w_0_1").match(/STATE_\d/g)).toHaveLength(4);
});

test("a walk chooses an action first, then one of its successors", async () => {
  const more = ["Spread == x' \\in 1..1000 /\\ y' = y", "Down == x' = -1 /\\ y' = x", "Both == Spread \\/ Down"];
  enterFolder(ring("INIT Init NEXT Both", ...more));
  await tlc("-simulate file=w,num=1 -depth 20 -seed 1 Ring");
  // Down takes about half of the 20 steps; a uniform choice among all successors would take it once in 1,001
  expect(read("w_0_0").match(/<Down/g)?.length).toBeGreaterThan(4);
});

test("an interrupted search is unknown, and -recover finishes it", async () => {
  enterFolder(ring("INIT Init NEXT Grow", "Grow == \\E d \\in 0..9 : x' = (10 * x + d) % 100000 /\\ y' = y"));
  const stopped = await tlc("-metadir meta Ring", "Finished computing initial states");
  expect(stopped).toEqual({ code: 20, output: expect.stringContaining("\nUnknown: interrupted") });
  expect(stopped.output).not.toMatch(/^Error:/m);
  const resumed = await tlc(`-recover ${/Checkpointing of run (meta.*)/.exec(stopped.output)?.[1]} Ring`);
  expect(resumed.output).toMatch(/Recovery completed.*1000001 states generated, 100000 distinct/s);
  expect((await tlc("-recover nowhere Ring")).code).not.toBe(0);
});

test.each(["", "PROPERTY P POSTCONDITION Q", "_PERIODIC Q"])("stopAfter prints no error, with %j", async (config) => {
  const more = ["Grow == x' = x + 1 /\\ y' = y", "P == <>(x >= 0)", 'Q == TLCGet("distinct") > 0'];
  enterFolder(ring(`INIT Init NEXT Grow ${config}`, ...more));
  const { code, output } = await tlc("-Dtlc2.TLC.stopAfter=1 Ring");
  expect([code, output.match(/^(Error|Unknown: the time limit)/gm)]).toEqual([20, ["Unknown: the time limit"]]);
});

test.each([
  ['TLCGet("distinct") < 2', 10, /Error: Assumption .* is false/],
  ['TLCSet("exit", TLCGet("distinct") > 1)', 0, /not a proof/],
])("_PERIODIC %s ends an endless search", async (body, exitCode, shown) => {
  enterFolder(ring("INIT Init NEXT Grow _PERIODIC P", "Grow == x' \\in {2 * x, 2 * x + 1} /\\ y' = y", `P == ${body}`));
  const { code, output } = await tlc("-Dtlc2.TLC.progressInterval=1 -workers 2 Ring");
  expect([code, output]).toEqual([exitCode, expect.stringMatching(shown)]);
  expect(output).not.toMatch(/No error has been found|W304/);
});

const appending = '[format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<"WRITE", "CREATE", "APPEND">>]';

test.each<[call: string, fileContents: string]>([
  ['JsonSerialize("d/f", [x |-> {x}])', '{"x":[2]}'],
  ['ndJsonSerialize("d/f", <<x, y>>)', '2\n"a"\n'],
  ['CSVWrite("%2$s,%1$2s%%", <<x, y>>, "d/f")', '"a", 0%\n"a", 1%\n"a", 2%\n'],
  ['CSVWriteRecord([a |-> x, b |-> 7], ";", x = 0, "d/f")', "a;b\n0;7\n1;7\n2;7\n"],
  [`Serialize(ToString(x), "d/f", ${appending}).exitValue = 0`, "012"],
  [`Serialize(<<x>>, "d/f", ${appending.replace("TXT", "NDJSON")})`, "0\n1\n2\n"],
])("%s writes once for each state, also on the way to a violation", async (call, text) => {
  enterFolder(ring("INVARIANT P", `P == ${call} /\\ x < 2`));
  expect((await tlc("-workers 2 Ring")).code).toBe(12);
  expect(read("d/f")).toBe(text);
});

test.each(["../f", "link/f", "dangling", ".git/f"])("a spec cannot write %s", async (path) => {
  enterFolder(ring("INVARIANT P", `P == x = 2 => JsonSerialize("${path}", <<x>>)`));
  symlinkSync("..", "link");
  symlinkSync("../f", "dangling");
  expect(await tlc("Ring")).toEqual({ code: 76, output: expect.stringContaining(`cannot write the file "${path}"`) });
  expect(existsSync(path)).toBe(false);
});

test("--allow-write adds a directory, and no program is started", async () => {
  enterFolder(ring("", 'ASSUME JsonSerialize("../f", <<1>>) /\\ IOExec(<<"touch", "g">>).exitValue = 0'));
  expect(await tlc("--allow-write .. Ring")).toEqual({ code: 20, output: expect.stringContaining("W713") });
  expect([read("../f"), existsSync("g")]).toEqual(["[1]", false]);
});

test("the bundled tlc and explore --allow-write let a spec write files", async () => {
  const files = ring("INVARIANT P", 'P == CSVWrite("%s", <<x>>, "f")');
  for (const line of ["tlc -jar tla2tools.jar Ring", "explore Ring.tla --allow-write ."]) {
    const { code, directory } = await talus.run(line.split(" "), files);
    expect([code, read(`${directory}/f`)]).toEqual([0, "0\n1\n2\n"]);
  }
});

test("the bundled tlc exits with 1 for an unsupported flag", async () => {
  expect(await talus.run(["tlc", "-debugger"])).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/^Error: -debugger/),
  });
});

test("Guess is CHOOSE, with a warning", async () => {
  const lines = ["EXTENDS Apalache", "VARIABLE x", "Init == x = 1", "Next == x' = Guess({1, 2})", "Inv == x = 1"];
  enterFolder({ "G.tla": module("G", ...lines), "G.cfg": "INIT Init NEXT Next INVARIANT Inv" });
  const { code, output } = await tlc("G");
  expect([code, output.includes("W349")]).toEqual([0, true]);
});

test("JAVA_OPTS overrides Java's own variables, and the command line overrides it", () => {
  const env = { JAVA_TOOL_OPTIONS: "-DTLA-Library=a", JAVA_OPTS: "-DTLA-Library=b -cp c -Dtlc2.TLC.stopAfter=5" };
  expect(readTlcArguments(["A"], env)).toMatchObject({ libraries: ["b", "c"], timeoutSeconds: 5 });
  expect(readTlcArguments(["-DTLA-Library=d", "-cp", "e", "A"], env)).toMatchObject({ libraries: ["d", "e"] });
});

test.each([
  ["pcal.trans -wf A", "pcal.trans -wf is not supported"],
  ["tla2sany.SANY -s A", "tla2sany.SANY -s is not supported"],
  ["-cp t.jar tla2sany.SANY", "Missing input"],
])("tlc %s is rejected", (line, message) => expect(() => replaceTool(line.split(" "), {})).toThrow(message));

test("lines of SANY and of the PlusCal translator run parse and translate", async () => {
  const files = {
    "lib/Helper.tla": module("Helper", "One == 1"),
    "A.tla": module("A", "EXTENDS Helper", "(* --algorithm A { variable x = One; { l: x := 2 } } *)"),
    "Bad.tla": module("Bad", "B == Missing"),
  };
  const java = ["tlc", "-cp", "tla2tools.jar", "-DTLA-Library=lib"];
  const parsed = await talus.run([...java, "tla2sany.SANY", "Bad.tla", "A"], files);
  expect(parsed).toMatchObject({ code: 150, stderr: expect.stringContaining("Missing") });
  expect(parsed.stdout).toContain("Next");
  expect(parsed.stdout).toMatch(/Errors: 1\n\nline 2, col 6 to line 2, col 12 of module Bad\n\n.*Missing/);
  const translated = await talus.run([...java, "pcal.trans", "A"], files);
  expect(translated).toMatchObject({ code: 0, stderr: expect.stringContaining("no configuration is written") });
  expect(read(`${translated.directory}/A.tla`)).toContain("BEGIN TRANSLATION");
});

test.each([
  ["Ind", true],
  ["Other", false],
])("a slow INIT Ind with INVARIANT %s names induct: %s", async (invariant, isNamed) => {
  const lines = [
    "EXTENDS Integers",
    "VARIABLE s",
    "Ind == s \\in SUBSET (1..16)",
    "Other == s # {0}",
    "Next == s' = s",
  ];
  enterFolder({ "Big.tla": module("Big", ...lines), "Big.cfg": `INIT Ind NEXT Next INVARIANT ${invariant}` });
  const { first } = tuning.tlcProgress;
  onTestFinished(() => void Object.assign(tuning.tlcProgress, { first }));
  Object.assign(tuning.tlcProgress, { first: 0 });
  const { output, code } = await tlc("-workers 1 Big");
  expect([code, /^Note: .* talus induct Big.tla.* --inv Ind$/m.test(output)]).toEqual([0, isNamed]);
  expect(output).toContain("65536 distinct states");
});
