// Jobs and `merge` give the exit code of `check` where an evaluation fails.
import { expect, test } from "vitest";
import { type EngineName, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { check } from "../../../src/commands/api/check.ts";
import { unanswered } from "../../../src/semantics/verdict/evidence.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { answerJob } from "../../../src/commands/jobs/answer-job.ts";
import { bundleOf, jobStarter, type Runner } from "../../../src/commands/jobs/index.ts";
import { filesOfAnswer, stopFileOf } from "../../../src/commands/jobs/job-files.ts";
import { storedPart } from "../../../src/commands/jobs/answer-text.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { jobFolder } from "./job-folder.ts";

function modelOf(init: string, actions: readonly string[], invariant: string, [definition, config] = ["", ""]): Model {
  const spec = `---- MODULE M ----
EXTENDS Integers, TLC, IOUtils
VARIABLE x
Init == ${init}
${actions.map((action, i) => `A${i} == ${action}`).join("\n")}
Next == ${actions.map((_, i) => `A${i}`).join(" \\/ ")}
Inv == ${invariant}
${definition}
====`;
  return readModel(
    { spec: "M.tla" },
    memoryHost({ "M.tla": spec, "M.cfg": `INIT Init\nNEXT Next\nINVARIANT Inv\n${config}` }),
  );
}

const account = modelOf("x = 0", ["\\E n \\in Nat : x' = x + n", "\\E n \\in Nat : n <= x /\\ x' = x - n"], "x >= 0");
const early = ["x \\in {0} /\\ x' = 1", "x' = 0"];
const incomparable = modelOf("x = 0", ["x' = 3", 'x\' = "none"'], "TRUE");
const searches: readonly EngineName[] = ["bounded", "explore"];
const cycle = ["x' = (x + 1) % 4"];
const withPostcondition = (text: string): Model => modelOf("x = 0", cycle, "TRUE", [`P == ${text}`, "POSTCONDITION P"]);
const withSymmetry = (text: string): Model => modelOf("x = 0", cycle, "TRUE", [`S == ${text}`, "SYMMETRY S"]);

const rows: readonly [name: string, model: Model, engines: readonly EngineName[], code: number][] = [
  ["a choice from Nat", account, ["explore", "proof"], 0],
  ["a choice from Nat that no engine makes", account, ["explore"], 20],
  [
    "a _POSSIBLE that the VIEW hides",
    modelOf("x = 0", cycle, "TRUE", ["V == x % 2  P == x = 3", "VIEW V _POSSIBLE P"]),
    ["explore"],
    0,
  ],
  ["an error in Init", modelOf("x = 1 \\div 0", early, "x >= 0"), ["bounded"], 75],
  ["an Assert in Init", modelOf('x = 0 /\\ Assert(x > 0, "")', early, "x >= 0"), searches, 14],
  ["an error in the first step", modelOf("x = 0", early, "6 \\div (1 - x) > 0"), searches, 76],
  ["an Assert in the first step", modelOf("x = 0", early, 'Assert(x = 0, "")'), searches, 14],
  ["an error after the first step", modelOf("x = 0", [...early, "x' = 0 \\div (1 - x)"], "TRUE"), searches, 75],
  ["an error in the POSTCONDITION", withPostcondition('<<1>>[TLCGet("distinct")] = 3'), searches, 75],
  ["a POSTCONDITION that enumerates Nat", withPostcondition("\\A n \\in Nat : n + n >= n"), searches, 20],
  ["an error in the SYMMETRY", withSymmetry("<<1>>[2]"), ["explore"], 75],
  ["actions whose values cannot be compared", incomparable, ["explore"], 0],
  [
    "an error in a state with countless successors",
    modelOf("x = 0", ["\\E s \\in SUBSET (1..70) : x' = IF 1 \\in s THEN 1 ELSE 0"], "1 \\div x > 0"),
    ["explore"],
    76,
  ],
];

test.each(rows)("%s, in a folder", async (_, model, engines, code) => {
  for (const isReversed of [false, true]) {
    const folder = jobFolder(model, { engines, parts: 2 });
    if (isReversed) folder.timeOut("job-1.json");
    for (const name of isReversed ? folder.open().reverse() : folder.open()) await folder.run(name);
    expect(await folder.exitCode()).toBe(code);
  }
});

test.each(rows.filter((row) => row[3] !== 20))(
  "%s, if workers answer before the local run",
  async (_, model, engines, code) => {
    const bundle = bundleOf(model);
    const runner: Runner = { places: 2, run: (job) => answerJob(job, bundle).then(storedPart) };
    const turn = new Promise<void>(() => {});
    const answer = await check(model, { engines, turn, elsewhere: jobStarter(model, bundle.hash, runner) });
    expect(exitCodeOf(answer)).toBe(code);
  },
);

test("a stored error that Nat cannot be enumerated is not one of the spec", async () => {
  const folder = jobFolder(account, { engines: ["explore"] });
  const { job } = folder.jobIn("job-1.json");
  const stored = await runRow(strategies.explore, account, job.options);
  expect(stored.verdict.kind).toBe("evaluation-error");
  folder.write(filesOfAnswer("job-1.json", job, storedPart(stored)));
  expect(await folder.exitCode()).toBe(20);
});

test("an error in one text of a PlusCal file does not cancel the jobs of the other", () => {
  const { job } = jobFolder(account, { engines: ["explore"] }).jobIn("job-1.json");
  const files = (["algorithm", "translation"] as const).map((inDoubt) =>
    stopFileOf({ ...job, request: { ...job.request, inDoubt } }),
  );
  expect(files[0]).not.toBe(files[1]);
});

test.each([
  ["POSTCONDITION", withPostcondition('<<1>>[TLCGet("distinct")] = 3')],
  ["SYMMETRY", withSymmetry("<<1>>[2]")],
])("an error in the %s outweighs the success of another engine", async (_, model) => {
  const folder = jobFolder(model, { engines: searches });
  for (const name of folder.open()) await folder.run(name);
  for (const { verdict } of [await folder.merge(), await check(model)])
    expect(verdict).toMatchObject({ kind: "error", diagnostics: [{ code: "E501" }] });
});

test.each([
  ["an invariant that Inv guards", cycle, "x \\in 0..1", "<<5, 6>>[x + 1] > 0", 2, 2],
  ["a step after a violation", ["x' = <<1, 2>>[x + 1]"], "x < 1", "TRUE", 3, 1],
])("the error of %s gives way to the violation on its trace", async (_, actions, first, second, number, steps) => {
  const model = modelOf("x = 0", actions, first, [`Safe == ${second}`, "INVARIANT Safe"]);
  const expected = { kind: "violated", property: "Inv", trace: { states: { length: steps + 1 } } };
  const folder = jobFolder(model, { engines: ["bounded"], parts: 3 });
  const name = `job-${number}.json`;
  await folder.run(name);
  expect((await folder.merge()).verdict).toMatchObject(expected);
  const bundle = bundleOf(model);
  const { invariants } = folder.jobIn(name).job.request;
  const runner: Runner = {
    places: 3,
    run: async (job) =>
      String(job.request.invariants) === String(invariants)
        ? storedPart(await answerJob(job, bundle))
        : unanswered("incomplete", "no worker took it"),
  };
  const event = await new Promise((resolve) => jobStarter(model, bundle.hash, runner)("bounded", {}, resolve));
  expect(event).toMatchObject({ answer: { findings: [expected] } });
});

test("a bounded job says that it cannot read the environment", async () => {
  const folder = jobFolder(modelOf("x = 0", cycle, "x < atoi(IOEnv.LIMIT)"), { engines: ["bounded"] });
  await folder.run("job-1.json");
  expect((await folder.merge()).verdict).toMatchObject({ detail: expect.stringContaining("environment variables") });
});

test("an argument without a value is an evaluation error in the bounded search", async () => {
  const model = modelOf("x = 0", cycle, 'x < atoi(<<"5">>[2])');
  expect(exitCodeOf(await runRow(strategies.bounded, model, {}))).toBe(76);
});

test.each([
  ["has no value", "<<1>>[2]", "E501"],
  ["is not a set", "1", "E521"],
  ["permutes numbers", "Permutations({1, 2})", "E521"],
])("a SYMMETRY that %s is an error, although the explicit search never runs", async (_, text, code) => {
  const model = withSymmetry(text);
  const bundle = bundleOf(model);
  for (const other of ["bounded", "proof"] as const) {
    const engines = [other, "explore"] as const;
    const folder = jobFolder(model, { engines });
    for (const name of folder.open()) if (folder.jobIn(name).job.engine === other) await folder.run(name);
    const runner: Runner = {
      places: 2,
      run: async (job) =>
        job.engine === other ? storedPart(await answerJob(job, bundle)) : unanswered("incomplete", "no worker took it"),
    };
    const stop = new AbortController();
    const start = jobStarter(model, bundle.hash, runner);
    const elsewhere: typeof start = (engine, options, emit) =>
      start(engine, options, (event) => {
        emit(event);
        if (engine === other && event.kind === "answer") stop.abort();
      });
    const answer = await check(model, { engines, elsewhere, turn: new Promise(() => {}), signal: stop.signal });
    for (const { verdict } of [await folder.merge(), answer])
      expect(verdict).toMatchObject({ kind: "error", diagnostics: [{ code }] });
  }
});
