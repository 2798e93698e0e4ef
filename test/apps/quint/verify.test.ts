import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { readQuintArguments } from "../../../src/apps/quint/arguments.ts";
import { hasQuint, quintLibrary, useOwnCache } from "../../frontend/quint/quint.ts";
import { talus } from "../cli/talus.ts";

useOwnCache();
// runs on one path share one compilation
const spec = fileURLToPath(new URL("specs.qnt", import.meta.url));
const configs = {
  "lenient.json": '{ "checker": { "no-deadlock": true, "length": 1 } }',
  "filter.json": '{ "checker": { "tuning": { "search.transitionFilter": "0->0" } } }',
  "cinit.json": '{ "checker": { "cinit": "Start" } }',
  "tlc.json": '{ "workers": 1, "maxHeap": "-Xmx1G" }',
};

/** The first word of the line is the main module. */
const verify = (line: string): ReturnType<typeof talus.run> =>
  talus.run(["quint", "verify", spec, "--main", ...line.split(" ")], configs);

describe.runIf(hasQuint)("verify", () => {
  test.each<[line: string, status: string | undefined, shown: string]>([
    ["ring --invariant small --max-steps 3", "ok", "You may increase --max-steps."],
    [
      "ring --invariant small --maxSteps=4",
      "violation",
      "[State 4] { n: 4 }\n\n[violation] Found an issue (0ms).\n  ❌ small\nerror: found a counterexample\n",
    ],
    ["ring --invariant inRange,small", "violation", "❌ inRange,small"],
    ["ring --invariant few --invariants inRange small", "violation", ").\n  ❌ few\n  ❌ small\nerror"],
    ["ring --invariant inRange,n.in(Set(0,1))", "violation", "{ n: 2 }\n\n["],
    ["ring --invariant grows", "violation", "❌ grows"],
    ["ring --invariant lookup", "failure", "specs.qnt:14"],
    ["ring --invariant missing", undefined, "error: [QNT404] Name 'missing' not found\nerror: Argument error"],
    ["ring --invariant reachesNine", undefined, "cannot be checked"],
    ["ring --step climb", "violation", "error: reached a deadlock"],
    ["ring --init nowhere", "violation", "error: reached a deadlock"],
    ["ring --step fork", "ok", "warning: no invariant or temporal property is checked"],
    ["ring --step climb --apalache-config lenient.json", "ok", ""],
    ["ring --invariant small --apalache-config lenient.json", "violation", ""],
    ["ring --apalache-config filter.json", undefined, "search.transitionFilter is not supported"],
    ["ring --apalache-config cinit.json", undefined, "cinit in cinit.json is not supported"],
    ["ring --invariant inRange --random-transitions=true", "ok", "not a proof"],
    ["ring --invariant small --random-transitions", "violation", ""],
    ["ring --temporal reachesFive", "ok", "Only lassos of up to 10 steps"],
    ["ring --temporal reachesFive,reachesNine --max-steps 6", "violation", "[State 6] { n: 0 }"],
    ["ring --temporal alwaysGrows --max-steps 5", "ok", ").\nYou may"],
    ["ring --temporal alwaysGrows --step rest", "violation", "[State 3] { n: 2 }"],
    ["ring --temporal alwaysGrows --step rest --backend tlc", "violation", "[State 3] { n: 2 }"],
    ["ring --temporal growsOrStays --step rest", "ok", ""],
    ["ring --temporal moves", "ok", ""],
    ["ring --temporal moves --step rest --invariant small", "violation", "[State 3] { n: 2 }"],
    ["ring --temporal movesLocally", "ok", ""],
    ["ring --temporal movesLocally --step rest", "violation", "[State 3] { n: 2 }"],
    ["ring --temporal localParts", "violation", "[State 6] { n: 0 }"],
    ["ring --temporal shrinks --max-steps 2", "violation", "[State 1] { n: 1 }"],
    ["ring --temporal mixed --step rest", "violation", "[State 3] { n: 2 }"],
    ["ring --temporal movesToNine", "violation", "[State 6] { n: 0 }"],
    ["ring --temporal leavesStart --step rest", undefined, "always(a.orKeep(v))"],
    ["ring --backend tlc --temporal reachesFive", "violation", ""],
    ["ring --backend tlc --invariant small --max-steps 1", "violation", "Invariant q_inv is violated"],
    ["ring --backend tlc --step climb --tlc-config tlc.json", "ok", "4 distinct states found"],
    ["ring --inductive-invariant inRange --invariant notSeven", "ok", "> [3/3]"],
    ["ring --inductive-invariant positive", "violation", "by 'init'...\nAn example"],
    ["ring --inductive-invariant few --max-steps 0", "violation", "[State 0] { n: 3 }"],
    ["ring --inductive-invariant wide --invariant notSeven", "violation", "❌ notSeven"],
    ["ring --inductive-invariant notSeven", undefined, "n is used before it is assigned"],
    ["ring --inductive-invariant inRange --invariant grows", undefined, "must be a state predicate"],
    ["declared", "violation", "❌ belowFive"],
    ["declared --no-invariant", "ok", "Use --search-observations"],
    ["declared --invariant true", "ok", ""],
    ["declared --observation four", "observed", "Observed four, which stopped the run"],
    ["declared --observation four --invariant small", "violation", "❌ small"],
    ["declared --observation four --temporal alwaysGrows,reachesFive", "observed", ""],
    ["declared --observation four --temporal skipsFour", "violation", "[State 4] { n: 4 }"],
    ["declared --observation four --max-steps 3", "not observed", "No trace of up to 3 steps reached four"],
    ["declared --search-observations --max-steps 3", "ok", "two was observed\nfour was not observed"],
    [
      "declared --search-observations --no-invariant --backend tlc",
      "ok",
      "[warning] No reachable state satisfies nine.",
    ],
    ["instance", "violation", "{ instance::sized::k: 2 }"],
    ["instance --no-invariant", "failure", "the assumption large is false; Quint passes"],
    ["assuming", "failure", "E534"],
    ["ring --invariant false", "violation", "❌ false"],
    ["assuming --backend tlc", "failure", "E534"],
    ["sized", undefined, "cannot be checked"],
    ["seats --invariant seated --max-steps 4", "ok", ""],
    ["seats --invariant indexed --max-steps 4", "ok", ""],
    ["seats --temporal settles --max-steps 3", "ok", ""],
    ["seats --step overbook --invariant isLastGuest --max-steps 1", "ok", ""],
    ["seats --step overbook --invariant isLastGuest --max-steps 2", "failure", "error: Unknown"],
    ["seats --step overbook --temporal settles --max-steps 3", "failure", "error: Unknown"],
    ["seats --step overbook --temporal settles --backend tlc", "failure", "error: Unknown"],
    ["seats --step overbook --temporal canConfirm --max-steps 3", "failure", "error: Unknown"],
    ["folding --step mapped --inductive-invariant bounded", "failure", "[2/2]"],
    ["folding --invariant bounded", "ok", ""],
    ["folding --invariant notOne", "failure", "error: Unknown"],
    ["folding --invariant notOne --backend tlc", "failure", "error: Unknown"],
    ["folding --invariant notOne --random-transitions", "ok", "W293"],
    ["folding --inductive-invariant even", "failure", "error: Unknown"],
    ["folding --search-observations", "failure", "observation search failed"],
  ])("%s: %s", async (line, status, shown) => {
    const { code, stdout, stderr } = await verify(line);
    const output = stdout.replace(/\d+ms/, "0ms") + stderr;
    expect(output.match(/(?<=^\[)(?!warning)[a-z ]+(?=\])/gm)?.join(), output).toBe(status);
    expect(output).toContain(shown);
    expect(code).toBe(status === "ok" || status === "observed" ? 0 : 1);
  });

  test.each<[line: string, status: string | undefined, shown: string]>([
    [
      "ring --invariant inRange --max-steps 1",
      "ok",
      "[Talus] Explored 6 states and 6 transitions, with a diameter of 5.\n[ok] No violation found",
    ],
    ["ring --invariant small --max-steps 1", "violation", "[State 4] { n: 4 }"],
    ["ring --step climb --invariant small", "ok", "Explored 4 states"],
    ["ring --temporal reachesFive", "violation", ""],
    ["declared --no-invariant --observation nine", "not observed", "No reachable state satisfies nine"],
    // the state with n = 4 is outside, and so is not checked
    ["ring --invariant small --state-constraints few wide", "ok", "Explored 4 states"],
    ["ring --temporal alwaysGrows --state-constraints positive", "ok", "Explored 0 states"],
    ["declared --invariant small --state-constraints wide", "violation", "[State 4]"],
    ["declared --search-observations --state-constraints few", "ok", "two was observed\nfour was not observed"],
    ["ring --state-constraints grows", undefined, "each constraint must be a state predicate"],
    ["ring --state-constraints missing", undefined, "Name 'missing' not found"],
    ["ring --symbolic --step climb --invariant small", "ok", "✓ small holds in every execution of up to 10 steps"],
    ["ring --symbolic --invariant small --max-steps 3", "ok", "up to 3 steps\n[ok]"],
    ["ring --symbolic --invariants small inRange", "violation", "✗ small fails after 4 steps:"],
    ["ring --symbolic --invariants small inRange", "violation", "✓ inRange holds"],
    ["ring --symbolic --invariant lookup", "failure", "specs.qnt:14"],
    ["folding --symbolic --invariant notOne", undefined, "? notOne is undecided after"],
    ["ring --symbolic", undefined, "--symbolic needs an invariant"],
    ["sized --symbolic", undefined, "--main sized --inv belowTwo --length 10 --const N=VALUE"],
    ["sized --synthesize-invariant belowTwo", undefined, "every value of N, but Talus checks one value at a time"],
    ["sized --inductive-invariant belowTwo", undefined, "talus induct "],
    ["ring --synthesize-invariant notSeven", "ok", "[ok] Found an inductive invariant that proves notSeven"],
    ["ring --synthesize-invariant notSeven --invariants small", "violation", "an execution that violates small\n"],
    ["folding --synthesize-invariant notOne", undefined, "error: found no inductive invariant that proves notOne"],
    ["ring --inductive-invariant inRange --invariant notSeven", "ok", "> [3/3]"],
    ["ring --inductive-invariant notSeven", "ok", "> [2/2]"],
    ["ring --inductive-invariant positive", "violation", "error: the inductive invariant fails at the initializer"],
    ["ring --inductive-invariant small", "violation", "[State 1] { n: 4 }"],
    ["ring --inductive-invariant small", "violation", "error: the inductive invariant fails after step"],
    ["ring --inductive-invariant wide --invariant notSeven", "violation", "notSeven fails in a state where the"],
    ["folding --inductive-invariant even", "failure", "error: Unknown"],
  ])("--backend veil: %s: %s", async (line, status, shown) => {
    const { code, stdout, stderr } = await verify(`${line} --backend veil`);
    const output = stdout + stderr;
    expect(output.match(/(?<=^\[)(?!warning)[a-z ]+(?=\])/gm)?.join(), output).toBe(status);
    expect(output).toContain(shown);
    expect(output).not.toMatch(/Veil|Lean/);
    expect(code).toBe(status === "ok" ? 0 : 1);
  });

  test.each([
    ["ring --invariant inRange", { exploredStates: 6, exploredTransitions: 6, diameter: 5 }],
    ["ring --symbolic --invariant small", { violated: ["small"], symbolic: [{ status: "violated", steps: 4 }] }],
    ["ring --synthesize-invariant notSeven", { synthesis: { invariant: "notSeven", outcome: "invariant" } }],
    [
      "ring --inductive-invariant small",
      { inductionChecks: expect.arrayContaining([{ invariant: "small", check: "step", status: "disproven" }]) },
    ],
  ])("--backend veil --out: %s", async (line, fields) => {
    const { directory } = await verify(`${line} --backend veil --out r.json`);
    expect(JSON.parse(readFileSync(join(directory, "r.json"), "utf8"))).toMatchObject(fields);
  });

  test("--mbt adds the action and its choices to each state", async () => {
    const { directory } = await verify(
      "seats --step overbook --invariant not(taken.size()>0) --backend veil --mbt --out-itf t.json",
    );
    const { vars, states } = JSON.parse(readFileSync(join(directory, "t.json"), "utf8"));
    expect(vars).toEqual(expect.arrayContaining(["mbt::actionTaken", "mbt::nondetPicks"]));
    expect(states).toMatchObject([{ "mbt::actionTaken": "init" }, { "mbt::actionTaken": "overbook" }]);
    const [{ guest }] = states[1].taken["#set"];
    expect(states[1]["mbt::nondetPicks"]).toEqual({ g: { tag: "Some", value: guest } });
  });

  test("Quint prints the ITF file as Talus prints the trace, and Talus replays it", async () => {
    const { stdout, directory } = await verify("values --out-itf t.itf.json");
    const file = readFileSync(join(directory, "t.itf.json"), "utf8");
    expect(file).toContain('{"tag":"Empty","value":{"tag":"UNIT"}}');
    const states = quintLibrary("itf").ofItfNormalized(JSON.parse(file));
    const parts: string[] = [];
    quintLibrary("graphics").printTrace({ width: 80, out: (text: string) => parts.push(text) }, states, [], []);
    expect(stdout).toContain(`An example execution:\n\n${stripVTControlCharacters(parts.join(""))}[violation]`);
    const replayed = await talus.run(["replay", "t.itf.json", spec, "--main", "values"], {}, { directory });
    expect(replayed.stdout).toContain("values allows this trace");
  });

  test("--out replaces all output", async () => {
    const { directory, ...run } = await verify("values --out r.json");
    expect(run).toMatchObject({ code: 1, stdout: "", stderr: "" });
    const text = readFileSync(join(directory, "r.json"), "utf8");
    expect(JSON.parse(text)).toMatchObject({
      status: "violation",
      invariants: ["isEmpty"],
      trace: [{ opcode: "Rec" }],
    });
    expect(text).toContain(`"value":${2n ** 70n}}`);
  });

  test("another subcommand has Quint's output and exit code", async () => {
    const run = await talus.run(["quint", "parse", "absent.qnt"]);
    expect(run).toMatchObject({ code: 1, stderr: "error: file absent.qnt does not exist\n" });
  });
});

test.each([
  [{ PATH: "" }, "cannot run `quint`"],
  [{ TALUS_CALLS_QUINT: "1" }, "is Talus itself"],
])("another subcommand needs Quint: %o", async (environment, message) => {
  const { code, stderr } = await talus.run(["quint", "--version"], {}, { environment });
  expect([code, stderr]).toEqual([1, expect.stringContaining(message)]);
});

test.each([
  ["--backend lean", "--backend lean is not supported"],
  ["--backend veil --proofs p.lean", "Talus does not check Lean proofs"],
  ["--backend veil --trust-smt", "Talus does not check Lean proofs"],
  ["--mbt", "--mbt needs --backend veil"],
  ["--backend veil --symbolic --mbt", "--mbt cannot be combined with --symbolic"],
  ["--symbolic", "--symbolic needs --backend veil"],
  ["--backend veil --symbolic --temporal p", "--temporal cannot be combined with --symbolic"],
  ["--backend veil --symbolic --synthesize-invariant a", "cannot be combined"],
  ["--backend veil --inductive-invariant a --state-constraints b", "cannot be combined"],
  ["--backend veil --synthesize-invariant a --observation b", "cannot be combined"],
  ["--backend veil --state-constraints n<3", "takes the name of a definition, not n<3"],
  ["--state-constraints a", "--state-constraints needs --backend veil"],
  ["--invariant a --invariant b", "--invariant cannot be specified more than once"],
  ["--invariant a --no-invariant", "--no-invariant cannot be combined with --invariant"],
  ["--invariant=", "--invariant needs a value"],
  ["--invariant a b", "is given 2"],
  ["--inv a", "Unknown argument: inv"],
  ["--no-temporal", "Unknown argument: no-temporal"],
  ["--max-steps -1", "--max-steps takes an integer"],
  ["--observation", "observation"],
  ["--inductive-invariant a --backend tlc", "cannot be combined"],
  ["--inductive-invariant a --temporal p", "cannot be combined"],
  ["--inductive-invariant a --random-transitions", "cannot be combined"],
  ["--apalache-config absent.json", "cannot read absent.json"],
])("%s is rejected", (line, message) => {
  expect(() => readQuintArguments(["verify", "m.qnt", ...line.split(" ")], 80)).toThrow(message);
});

test.each([
  ["--invariant false", ["false"]],
  ["--invariant=false", ["false"]],
  ["--invariants false 0", ["false", "0"]],
  ["--invariants=a b --invariants c", ["a", "b", "c"]],
])("%s loses no invariant", (line, invariants) => {
  expect(readQuintArguments(["--verbosity", "1", "verify", "m.qnt", ...line.split(" ")], 80)).toMatchObject({
    invariants,
  });
});
