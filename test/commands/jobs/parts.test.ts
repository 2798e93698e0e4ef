// Splitting a job into parts, joining their answers, and serializing both.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import type { ModelRequest } from "../../../src/frontend/model/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import {
  type Answered,
  answerIn,
  answerToText,
  bundleOf,
  idOf,
  type Job,
  jobOf,
  joinAnswers,
  newJob,
  splitJob,
} from "../../../src/commands/jobs/index.ts";
import { runEngine } from "../../../src/commands/jobs/answer-job.ts";
import { strengthOf } from "../../../src/commands/portfolio/rank.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

/** An entry of `expect.json`, with the number of distinct states of its model. */
interface Row {
  readonly spec: string;
  readonly config: string;
  readonly distinct: number | null;
}

/** The small models among our specs. */
const requests = ["small", "classics"].flatMap((folder) =>
  (JSON.parse(readFileSync(`specs/${folder}/expect.json`, "utf8")) as readonly Row[]) // our own file
    .filter(({ distinct }) => distinct !== null && distinct < 2_000)
    .map(
      ({ spec, config }): ModelRequest => ({ spec: `specs/${folder}/${spec}`, config: `specs/${folder}/${config}` }),
    ),
);

const viaJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

/** Runs a job in this thread, and passes its answer through the text form, which must preserve the verdict. */
async function runAndSend(job: Job): Promise<Answered> {
  const { model, problem, shown, ...answer } = await runEngine(job, readModel(job.request, diskHost()));
  const sent = answerIn(answerToText(answer));
  expect(sent && verdictOf(sent)).toEqual(answer.verdict);
  return { job, answer: sent ?? answer };
}

/** Returns the strength of a verdict, with the length of its counterexample, or "all" for a bounded success. */
function summarize({ answer }: Answered): string {
  const verdict = verdictOf(answer);
  const strength = strengthOf(verdict);
  if ("trace" in verdict) return `${strength} ${verdict.trace.states.length}`;
  return `${strength} ${strength === "bounded" ? "all" : ""}`;
}

const options = { timeoutSeconds: 60, length: 5, besideOthers: true };

const splittable = requests.flatMap((request) => {
  const whole = newJob({ bundle: "", request, engine: "bounded", options });
  const parts = splitJob(readModel(request, diskHost()), whole, 12);
  return parts.length > 1 ? [{ config: request.config, whole, parts }] : [];
});

test("many of our specs can be split", () => expect(splittable.length).toBeGreaterThan(10));

test.each(splittable)("the parts of $config together have the verdict of the whole", async ({ whole, parts }) => {
  const answers = await Promise.all(parts.map((job) => runAndSend(job)));
  expect(summarize({ job: whole, answer: joinAnswers(answers) })).toBe(summarize(await runAndSend(whole)));
});

test.each<[engine: Job["engine"], invariants: readonly string[], workers: number, parts: number]>([
  ["bounded", ["x < 9"], 8, 1],
  ["bounded", ["x < 9", "x < 8"], 8, 3],
  ["bounded", ["x < 9", "x < 8"], 1, 1],
  ["bounded", ["x < 9", 'x < TLCGet("level")'], 8, 1],
  ["proof", ["x < 9", "x < 8"], 8, 3],
  ["explore", ["x < 9", "x < 8"], 8, 1],
  ["induction", ["x < 9"], 3, 3],
])("a job of %s with the invariants %j, for %i workers, has %i parts", (engine, invariants, workers, parts) => {
  const text = `---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Up == x' = x + 1
Reset == x' = 0
Next == Up \\/ Reset
====`;
  const model = readModel({ spec: "M.tla", invariants }, memoryHost({ "M.tla": text }));
  const jobs = splitJob(model, newJob({ bundle: "", request: model.request, engine, options }), workers);
  expect(new Set(jobs.map(idOf)).size).toBe(parts);
});

test("a job's id covers all that its answer depends on, and a job survives serialization", () => {
  const { hash } = bundleOf(readModel({ spec: "specs/small/Counter.tla" }, diskHost()));
  const job = newJob({
    bundle: hash,
    request: { spec: "specs/small/Counter.tla", invariants: ["Even"] },
    engine: "bounded",
    options: { timeoutSeconds: 5, length: 3 },
  });
  const read = jobOf(viaJson(job));
  expect(read).toEqual(job);
  expect(read && idOf(read)).toBe(idOf(job));
  const others = [
    { ...job, bundle: "other" },
    { ...job, options: { ...job.options, length: 4 } },
  ];
  expect(new Set([job, ...others].map(idOf)).size).toBe(3);
});

test("a malformed job is rejected", () => {
  const job = newJob({ bundle: "b", request: { spec: "A.tla" }, engine: "bounded", options });
  expect(jobOf(viaJson({ ...job, options: { ...options, solver: "z3-native" } }))).toBeNull();
  expect(jobOf(viaJson({ ...job, request: { spec: ["A.tla"] } }))).toBeNull();
  expect(jobOf(viaJson({ ...job, engine: "constructor" }))).toBeNull();
  expect(jobOf(null)).toBeNull();
});
