// `talus split`, `run-job` and `merge`, on a job folder in memory.
import { pose, type ModelRequest } from "../../../src/frontend/model/index.ts";
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import type { OutFile } from "../../../src/commands/report/index.ts";
import { continueRun } from "../../../src/commands/jobs/split-run.ts";
import { fileOfAnswer, mergeRun, modelOfRun, readJob, runJob, splitRun } from "../../../src/commands/jobs/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { induct } from "../../../src/commands/api/induct.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import type { Combination } from "../../../src/commands/api/sweep.ts";
import { listObligations } from "../../../src/commands/task/list-obligations.ts";
import { evidenceFor } from "../../earned.ts";

const spec = `---- MODULE M ----
EXTENDS Naturals
CONSTANTS N, Most
VARIABLE x
Init == x = 0
Up == x < N /\\ x' = x + 1
Down == x > 0 /\\ x' = x - 1
Next == Up \\/ Down
Small == x <= Most
====`;

const request: ModelRequest = {
  spec: "M.tla",
  init: "Init",
  next: "Next",
  constants: ["Most = 3", "N = 1"],
  invariants: ["Small"],
};

/** Splits a check into a folder in memory, and returns functions that work on that folder. */
function jobFolder(options: Options, constants = request.constants, combinations?: readonly Combination[]) {
  const files = new Map<string, string>();
  const write = (list: readonly OutFile[]): void => list.forEach(({ name, text }) => files.set(name, text));
  const read = (name: string): string | null => files.get(name) ?? null;
  write(splitRun(readModel({ ...request, constants }, memoryHost({ "M.tla": spec })), options, combinations));
  const jobs = (): readonly string[] => [...files.keys()].filter((name) => name.startsWith("job-"));
  const jobIn = (name: string) => {
    const found = readJob(name, read);
    if ("code" in found) throw new Error(found.message);
    return found;
  };
  /** Runs a job and stores its answer. */
  const answer = async (name: string): Promise<void> => {
    const { job, bundle } = jobIn(name);
    write([fileOfAnswer(name, job, await runJob(job, bundle, new AbortController().signal))]);
  };
  /** Stores the answer that a job has timed out at this depth, without running it. */
  const timeOut = (name: string, depth: number): void => {
    const { job } = jobIn(name);
    const model = { ...modelOfRun(read), request: job.request };
    const asked = listObligations("check", model, pose(model).problem ?? expect.unreachable());
    write([fileOfAnswer(name, job, evidenceFor({ kind: "unknown", depth, reason: "timeout", detail: "" }, asked))]);
  };
  const merge = () => mergeRun(modelOfRun(read), read);
  return { read, write, jobs, answer, timeOut, merge };
}

test("a sweep has a verdict for each combination of constants", async () => {
  const combinations = [["N=2"], ["N=4"], ["N=4", "Most=5"]];
  const { jobs, answer, merge } = jobFolder({ engines: ["explore"], parts: 1 }, request.constants, combinations);
  expect(jobs()).toEqual(["job-1.json", "job-2.json", "job-3.json"]);
  await answer("job-1.json");
  await answer("job-2.json");
  const merged = await merge();
  expect(merged.verdict).toMatchObject({ kind: "violated", property: "Small" });
  expect(merged.warnings.map(({ code }) => code)).toEqual(["W750"]); // the third job has no answer yet
  const kinds = merged.details.sweep?.map(({ constants, verdict }) => [constants, verdict.kind]);
  expect(kinds).toEqual([
    [["N=2"], "holds"],
    [["N=4"], "violated"],
    [["N=4", "Most=5"], "unknown"],
  ]);
  await answer("job-3.json");
  expect((await merge()).details.sweep?.[2].verdict).toMatchObject({ kind: "holds", complete: true });
});

test("a job that times out is repeated with twice the time, and keeps its partial result", async () => {
  const { read, write, jobs, answer, timeOut, merge } = jobFolder({
    engines: ["explore"],
    parts: 1,
    timeoutSeconds: 30,
  });
  const repeat = (): readonly string[] => {
    const files = continueRun(read);
    if ("code" in files) throw new Error(files.message);
    write(files);
    return files.map(({ name }) => name);
  };
  expect(repeat()).toEqual([]); // a job without an answer is still pending
  timeOut("job-1.json", 1);
  expect(await merge()).toMatchObject({ verdict: { kind: "unknown", depth: 1 }, warnings: [{ code: "W752" }] });
  expect(repeat()).toEqual(["job-2.json", "run.json"]);
  expect(repeat()).toEqual([]);
  expect(await merge()).toMatchObject({ verdict: { kind: "unknown", depth: 1 }, warnings: [{ code: "W750" }] });
  timeOut("job-2.json", 0);
  expect((await merge()).verdict).toMatchObject({ kind: "unknown", depth: 1 });
  expect(repeat()).toEqual(["job-3.json", "run.json"]);
  const limits = jobs().map((name) => JSON.parse(read(name) ?? "").options.timeoutSeconds);
  expect(limits).toEqual([30, 60, 120]);
  await answer("job-3.json");
  const done = await merge();
  expect(done.verdict).toMatchObject({ kind: "holds", complete: true });
  expect(done.warnings).toEqual([]);
});

const upTo3 = ["Most = 3", "N = 3"];

test("the obligations of an induction are split into jobs, and all must hold", async () => {
  const induction = { candidate: ["x \\in 0..3", "Small"] };
  const { jobs, answer, merge } = jobFolder({ ...induction, parts: 4 }, upTo3);
  expect(jobs()).toHaveLength(4);
  for (const name of jobs().slice(1)) await answer(name);
  const open = await merge();
  expect(open).toMatchObject({ command: "induct", verdict: { kind: "unknown" }, warnings: [{ code: "W750" }] });
  expect(open.details.induction?.obligations.some((o) => o.answer === "holds")).toBe(true);
  await answer(jobs()[0]);
  const done = await merge();
  expect(done).toMatchObject({ verdict: { kind: "proved" }, warnings: [] });
  const alone = await induct(readModel({ ...request, constants: upTo3 }, memoryHost({ "M.tla": spec })), {
    ...induction,
    workers: 1,
  });
  const obligationsOf = ({ details }: Checked) =>
    details.induction?.obligations.map((o) => [o.kind, o.conjunct.name, o.action]);
  expect(obligationsOf(done)).toEqual(obligationsOf(alone));
});

test("a failed obligation has its counterexample, whichever job found it", async () => {
  const { jobs, answer, merge } = jobFolder({ candidate: ["x \\in 0..3", "x # 2"], parts: 3 }, upTo3);
  for (const name of jobs()) await answer(name);
  const { verdict, details } = await merge();
  expect(verdict).toMatchObject({ kind: "violated", property: "x # 2" });
  const failed = details.induction?.obligations.filter((o) => o.answer === "fails") ?? [];
  expect(failed.map((o) => o.action)).toEqual(["Up", "Down"]);
  expect(failed.map((o) => o.counterexamples.length)).toEqual([1, 1]);
});
