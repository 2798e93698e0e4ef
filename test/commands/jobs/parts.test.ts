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
  splitterOf,
  spread,
} from "../../../src/commands/jobs/index.ts";
import { runEngine } from "../../../src/commands/jobs/answer-job.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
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
async function runAndSend(job: Job, given = readModel(job.request, diskHost())): Promise<Answered> {
  const { model, problem, shown, ...answer } = await runEngine(job, given);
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

test.each(requests)("the parts of $config together have the verdict of the whole", async (request) => {
  const model = readModel(request, diskHost());
  const split = splitterOf(model);
  let parts = 0;
  for (const engine of ["bounded", "explore"] as const) {
    const options = { timeoutSeconds: 60, length: 5, besideOthers: true };
    const whole = newJob({ bundle: "", request, engine, options });
    const jobs = engine === "explore" ? split(whole) : spread(whole, split, 12); // `spread` does not split `explore`
    parts += jobs.length;
    if (jobs.length === 0) continue;
    const answers = await Promise.all(jobs.map((job) => runAndSend(job)));
    expect(summarize({ job: whole, answer: joinAnswers(answers) })).toBe(summarize(await runAndSend(whole)));
  }
  expect(parts).toBeGreaterThan(0);
});

test("an action that cannot be evaluated on another action's steps is not an error", async () => {
  const text = `---- MODULE M ----
VARIABLE x
Init == x = 0
Some == x' = 3
None == x' = "none"
Next == Some \\/ None
====`;
  const model = readModel({ spec: "M.tla" }, memoryHost({ "M.tla": text }));
  const whole = newJob({ bundle: "", request: model.request, engine: "explore", options: { timeoutSeconds: 60 } });
  const summaryOfJob = async (job: Job): Promise<string> => {
    const { verdict } = await runRow(strategies.explore, { ...model, request: job.request }, job.options);
    return verdict.kind;
  };
  expect(await summaryOfJob(whole)).toBe("holds");
  // To restrict the first step, a part evaluates `x' = 3` on a step of None, and cannot compare 3 with "none".
  const parts = splitterOf(model)(whole);
  expect(await Promise.all(parts.map(summaryOfJob))).toContain("evaluation-error");
  const answers = await Promise.all(parts.map((job) => runAndSend(job, { ...model, request: job.request })));
  expect(verdictOf(joinAnswers(answers))).toMatchObject({ kind: "holds", complete: true });
});

test.each([
  ["{<<>>}", "TRUE", { kind: "holds", depth: 3 }],
  // the search leaves out long sequences, and so completes no depth
  ["Seq({1})", "y = 0", { kind: "violated" }],
])("a part whose restriction reaches a limit searches without it, from %s", async (set, invariant, expected) => {
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, Sequences
VARIABLES x, y, s
Init == x = 0 /\ y = 0 /\ s \in ${set}
Up == x' = x + 1 /\ UNCHANGED <<y, s>>
Pick == x = 0 /\ x' = 10 /\ s' = s /\ \E n \in Nat : y' = n % 2
Next == Up \/ Pick
Inv == x = 11 => ${invariant}
====`;
  const model = readModel({ spec: "M.tla", invariants: ["Inv"] }, memoryHost({ "M.tla": text }));
  const options = { timeoutSeconds: 60, length: 3 };
  const parts = splitterOf(model)(newJob({ bundle: "", request: model.request, engine: "bounded", options }));
  expect(parts.map(({ request }) => request.first)).toEqual([["Up"], ["Pick"]]);
  const answers = await Promise.all(parts.map((job) => runAndSend(job, { ...model, request: job.request })));
  expect(verdictOf(joinAnswers(answers))).toMatchObject(expected);
});

test("a job's id covers all that its answer depends on, and a job survives serialization", () => {
  const { hash } = bundleOf(readModel({ spec: "specs/small/Counter.tla" }, diskHost()));
  const job = newJob({
    bundle: hash,
    request: { spec: "specs/small/Counter.tla", invariants: ["Even"], first: ["Add"] },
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
  const options = { timeoutSeconds: 5 };
  const job = newJob({ bundle: "b", request: { spec: "A.tla" }, engine: "bounded", options });
  expect(jobOf(viaJson({ ...job, options: { ...options, solver: "z3-native" } }))).toBeNull();
  expect(jobOf(viaJson({ ...job, request: { spec: ["A.tla"] } }))).toBeNull();
  expect(jobOf(viaJson({ ...job, engine: "constructor" }))).toBeNull();
  expect(jobOf(null)).toBeNull();
});

test.each(["bounded", "explore"] as const)(
  "the steps in a part of %s have the names of their actions",
  async (engine) => {
    const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Add(n) == x' = x + n
Double == x > 0 /\\ x' = 2 * x
Next == (\\E n \\in 1..2 : Add(n)) \\/ Double
====`;
    const request = { spec: "M.tla", invariants: ["x < 4"], deadlock: false, first: ["Add", "Double"] };
    const model = readModel(request, memoryHost({ "M.tla": text }));
    const { verdict } = await runRow(strategies[engine], model, { timeoutSeconds: 60 });
    const actions = "trace" in verdict ? verdict.trace.states.map(({ action }) => action?.name ?? null) : [];
    expect(actions).toEqual([null, "Add", "Double"]);
  },
);
