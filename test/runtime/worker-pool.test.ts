// A program that runs many checks reuses its workers, and no check sees anything of an earlier one.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import * as fc from "fast-check";
import { expect, inject, onTestFinished, test, vi } from "vitest";
import { readIndependentModel } from "../../src/frontend/model/read-model.ts";
import { check, explore, memoryHost, toJson } from "../../src/index.ts";
import { module } from "../apps/cli/talus.ts";
import { seed } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { temporaryFolder } from "../temporary-folder.ts";

function modelOf(config: string, ...lines: readonly string[]) {
  const text = module("M", "EXTENDS Integers, TLC, TLCExt", "VARIABLE x", ...lines);
  return readIndependentModel(
    { spec: "M.tla" },
    memoryHost({ "M.tla": text, "M.cfg": `INIT Init NEXT Next ${config}` }),
  );
}

const ring = ["Init == x = 0", "Next == x' = (x + 1) % 300"];
const first = ["CONSTANTS a, b", "Init == x = CHOOSE v \\in {a, b} : TRUE", "Next == x' = x", "Inv == x = a"];
const searches = { workers: 2, engines: ["explore", "walks"] } as const;

/** Each would get another answer from a worker that kept registers, the order of model values, work or limits. */
const calls = {
  "writes a register": () => check(modelOf("INVARIANT Inv", ...ring, "Inv == TLCSet(1, 7)"), searches),
  "reads it": () => check(modelOf("INVARIANT Inv", ...ring, "Inv == TLCGetOrDefault(1, 0) + x < 299"), searches),
  "a before b": () => check(modelOf("CONSTANTS a = a b = b INVARIANT Inv", ...first), searches),
  "b before a": () => check(modelOf("CONSTANTS b = b a = a INVARIANT Inv", ...first), searches),
  "is cancelled": () =>
    check(modelOf("INVARIANT Inv", "Init == x = 0", "Next == x' = x + 1", "Inv == x < 5"), { workers: 2 }),
  "has a bound": () => check(modelOf("", ...ring), { workers: 2, engines: ["bounded", "chained"], length: 3 }),
  "has helpers": () => explore(modelOf("", ...ring), { workers: 2, eagerThreads: true }),
};

/** Runs a call without the trial, so that its strategies need workers. */
async function answerOf(name: keyof typeof calls) {
  const answer = await withTuning({ "check.trial": 0.001 }, calls[name]);
  const { verdict, depth, engine } = toJson(answer);
  return { verdict, depth, engine, work: name === "has helpers" ? 0 : answer.stats.workSeconds };
}

function countWorkers(): () => number {
  const onWorker = vi.fn();
  process.on("worker", onWorker);
  onTestFinished(() => void [process.off("worker", onWorker), vi.unstubAllEnvs()]);
  return () => onWorker.mock.calls.length;
}

test("reused workers give the answers and the work of new ones, in any order", async () => {
  const started = countWorkers();
  const names = Object.keys(calls) as (keyof typeof calls)[];
  const fresh = new Map();
  for (const name of names) {
    vi.stubEnv("TALUS_TEST_CALL", name); // no idle worker has this environment
    fresh.set(name, await answerOf(name));
  }
  expect([fresh.get("a before b").verdict, fresh.get("b before a").verdict]).toEqual(["holds", "violated"]);
  const ofFreshCalls = started();
  for (const order of await fc.sample(fc.shuffledSubarray(names, { minLength: names.length }), { seed, numRuns: 3 }))
    for (const name of order) expect(await answerOf(name), name).toEqual(fresh.get(name));
  expect(started() - ofFreshCalls).toBeLessThan(2 * ofFreshCalls);
});

test("a worker's time limit does not outlast its call", async () => {
  const endless = modelOf("", "Init == x = 0", "Next == x' = x + 1");
  await check(endless, { ...searches, timeoutSeconds: 0.5 });
  expect(await answerOf("reads it")).toMatchObject({ verdict: "violated", depth: 299 });
});

test("a check of a small model starts no worker, also beside other calls", async () => {
  const started = countWorkers();
  vi.stubEnv("TALUS_TEST_CALL", "small");
  const small = () => check(modelOf("", ...ring));
  const answers = await Promise.all([small(), explore(modelOf("", ...ring), { workers: 1 }), small()]);
  expect([answers.map(({ stats }) => stats.distinct), started()]).toEqual([[300, 300, 300], 0]);
});

test("an abandoned trial does not end a concurrent search in its thread", async () => {
  const long = () =>
    modelOf("INVARIANT Inv", "Init == x = 0", "Next == x' \\in {2 * x, 2 * x + 1}", "Inv == x < 2 ^ 15");
  const answers = await Promise.all([
    explore(long(), { workers: 1 }),
    check(long(), searches),
    check(long(), searches),
  ]);
  expect(answers.map(({ verdict }) => verdict.kind)).toEqual(["violated", "violated", "violated"]);
});

test("a recursion that is too deep for the calling thread gets a worker", async () => {
  const deep = ["RECURSIVE Deep(_)", "Deep(n) == IF n = 0 THEN 0 ELSE 1 + Deep(n - 1)", "Inv == Deep(x + 15000) > 0"];
  const model = modelOf("INVARIANT Inv", "Init == x = 0", "Next == x' = x", ...deep);
  expect((await explore(model)).verdict.kind).toBe("unknown");
  expect((await check(model, searches)).verdict).toMatchObject({ kind: "holds", complete: true });
});

test("idle workers do not keep a program alive", () => {
  const directory = temporaryFolder({ "M.tla": module("M", "VARIABLE x", "Init == x = 0", "Next == x' = x") });
  const script = `
    import { explore, readModel } from ${JSON.stringify(pathToFileURL(join(inject("dist"), "index.js")).href)};
    let worker;
    process.on("worker", (started) => (worker = started));
    await explore(await readModel({ spec: "M.tla" }), { workers: 2, eagerThreads: true });
    process.once("beforeExit", () => console.log(worker.threadId > 0 ? "idle" : "ended"));`;
  const words = ["--input-type=module", "--eval", script];
  const { status, stdout } = spawnSync(process.execPath, words, { cwd: directory, encoding: "utf8" });
  expect([status, stdout]).toEqual([0, "idle\n"]);
});
