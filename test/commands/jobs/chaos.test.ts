// Jobs on a Redis queue survive killed and suspended workers, and a restart of the server.
import { type ChildProcess, spawn } from "node:child_process";
import { setMaxListeners } from "node:events";
import { join } from "node:path";
import { build } from "esbuild";
import { expect, inject, test } from "vitest";
import { type Answered, bundleOf, type Job, joinAnswers, newJob } from "../../../src/commands/jobs/index.ts";
import { joinQueue } from "../../../src/commands/cluster/join-queue.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { lightAnswer } from "./light-answer.ts";
import { hasRedis, startRedis } from "./redis.ts";
import { isLong, seed } from "../../long-checks.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

const seeds = Array.from({ length: isLong ? 20 : 2 }, (_, i) => seed + i);
const jobCount = isLong ? 1_000 : 300;
const workerCount = 6;

/** Returns a seeded generator of random numbers below 1 (Park and Miller's). */
function seededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

const never = new AbortController().signal;
setMaxListeners(0, never);
const pause = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Bundles `light-worker.ts`, and returns the path of the bundle. */
async function buildWorker(): Promise<string> {
  const outfile = join(inject("dist"), "light-worker.js");
  await build({
    entryPoints: ["test/commands/jobs/light-worker.ts"],
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    external: ["bullmq", "ioredis", "z3-solver"],
    loader: { ".tla": "text" },
    banner: {
      js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
    },
  });
  return outfile;
}

/** Every worker process that was started, so that the test can kill them all at its end. */
const started: ChildProcess[] = [];

/** Starts a worker process, and waits until it takes jobs. */
async function startWorker(file: string, url: string): Promise<ChildProcess> {
  const child = spawn(process.execPath, ["--max-old-space-size=128", file, url], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  started.push(child);
  await new Promise((resolve) => child.stdout?.once("data", resolve));
  return child;
}

/** Suspends a worker until its job locks expire. It then runs briefly, and answers jobs that others have already
 *  answered. */
async function hang(worker: ChildProcess): Promise<void> {
  worker.kill("SIGSTOP");
  await pause(3_000);
  worker.kill("SIGCONT");
  await pause(200);
  worker.kill("SIGKILL");
}

test.skipIf(!hasRedis).each(seeds)(
  "each job gets one correct answer while workers are killed and the server restarts (seed %i)",
  async (seed) => {
    const random = seededRandom(seed);
    const model = readModel({ spec: "specs/small/Counter.tla" }, diskHost());
    const bundle = bundleOf(model);
    const jobs = Array.from(
      { length: jobCount },
      (_, i): Job =>
        newJob({
          bundle: bundle.hash,
          request: model.request,
          engine: "bounded",
          options: { seed: i + 1, timeoutSeconds: 60 },
        }),
    );
    // a stored answer always lists its facts, which tells it from one of an earlier release
    const expected = jobs.map((job): Answered => ({ job, answer: { ...lightAnswer(job), facts: [] } }));
    const file = await buildWorker();
    const server = await startRedis([], seed % 2 === 0); // with an odd seed, the restart loses all data
    const workers = await Promise.all(Array.from({ length: workerCount }, () => startWorker(file, server.url)));
    const queue = await joinQueue(server.url, bundle, () => {});
    let isOver = false;
    let killed = 0;
    // Replaces a random worker about twice a second, and restarts the server once.
    const injectFaults = async (): Promise<void> => {
      for (let round = 1; !isOver; round++) {
        await pause(200 + 600 * random());
        if (round === 2) await server.restart(500 * random());
        if (workers.length <= workerCount / 2) continue; // on a busy machine, the replacements start late
        const [victim] = workers.splice(Math.floor(workers.length * random()), 1);
        if (random() < 0.5) victim.kill("SIGKILL");
        else void hang(victim);
        void startWorker(file, server.url).then((worker) => workers.push(worker));
        killed++;
      }
    };
    const faults = injectFaults();
    try {
      const answers: Answered[] = [];
      // staggered, so that faults hit jobs in every state
      const submitted = jobs.map(async (job, i) => {
        await pause(10 * i);
        answers.push({ job, answer: await queue.run(job, never) });
      });
      await Promise.all(submitted);
      answers.sort((a, b) => (a.job.options.seed ?? 0) - (b.job.options.seed ?? 0));
      expect(answers).toEqual(expected);
      expect(verdictOf(joinAnswers(answers))).toEqual(verdictOf(joinAnswers(expected)));
      expect(killed).toBeGreaterThan(2);
    } finally {
      isOver = true;
      await faults;
      await queue.end();
      started.splice(0).forEach((worker) => worker.kill("SIGKILL"));
      await server.stop();
    }
  },
  300_000,
);
