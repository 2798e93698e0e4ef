// Runs on a cluster, with a real Redis server and workers.
import type { Details } from "../../../src/commands/answer/index.ts";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Bundle, bundleOf, type Job, jobStarter, newJob, unanswered } from "../../../src/commands/jobs/index.ts";
import { connect, keys, NoQueue, prefix, queueName } from "../../../src/commands/cluster/connect.ts";
import { joinQueue } from "../../../src/commands/cluster/join-queue.ts";
import { work, type WorkOptions } from "../../../src/commands/cluster/work.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { talus } from "../../apps/cli/talus.ts";
import { hasRedis, type Server, startRedis } from "./redis.ts";
import type { Evidence } from "../../../src/semantics/verdict/evidence.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

const spec = `---- MODULE Count ----
EXTENDS Naturals
CONSTANT Most
VARIABLE n
Init == n = 0
Up == n' = n + 1
Next == Up \\/ (n > 0 /\\ n' = n - 1)
Small == n < Most
====`;
const check = ["check", "Count.tla", "--inv", "Small", "--const", "Most=4", "-q"];
const violation = /^Invariant Small is violated after 4 steps\./;
const never = new AbortController().signal;

describe.skipIf(!hasRedis)("a queue", () => {
  let server: Server;
  const ends: AbortController[] = [];
  beforeAll(async () => {
    server = await startRedis();
  });
  afterAll(() => {
    ends.forEach((end) => end.abort());
    return server.stop();
  });

  /** Starts a worker in this process, and returns once it is ready for jobs. */
  async function worker(answer: WorkOptions["answer"], slotCount = 4): Promise<AbortController> {
    const end = new AbortController();
    ends.push(end);
    await new Promise<void>((resolve, reject) => {
      work(server.url, { slots: slotCount, answer, signal: end.signal, onReady: resolve }).catch(reject);
    });
    return end;
  }

  /** Tries to join the queue, and returns why that failed, or "" if it succeeded. */
  const joinError = async (url: string): Promise<string> => {
    const bundle: Bundle = { hash: "", text: "" };
    return joinQueue(url, bundle, () => {}).then(
      async (queue) => {
        await queue.end();
        return "";
      },
      (error: unknown) => (error instanceof NoQueue ? error.message : `not a NoQueue: ${String(error)}`),
    );
  };

  test("without a usable queue, a check runs locally and says why", async () => {
    const locked = await startRedis(["--requirepass", "secret"]);
    const address = locked.url.replace("redis://", "");
    const wrong = await talus.run([...check, "--cluster", `redis://:wrong@${address}`], { "Count.tla": spec });
    expect(wrong.stdout).toMatch(violation);
    expect(wrong.stderr).toContain(`no other machine took part: redis://${address}: the server rejected the password`);
    expect(await joinError(locked.url)).toMatch(/^the server requires a password/);
    expect(await joinError(`redis://:secret@${address}`)).toMatch(/^no worker is connected/);
    await locked.stop();
    expect(await joinError(locked.url)).toBe("connection refused");
    expect(await joinError(`http://${address}`)).toMatch(/^the address must start with redis:/);
  });

  test("workers of another version are reported", async () => {
    const { redis } = await connect(server.url);
    const [now] = await redis.time();
    await redis.zadd(keys.workers, Number(now), "host 0.0.1 4 id"); // host, build, slots and id of a fake worker
    expect(await joinError(server.url)).toMatch(/^the workers run a different version: host has 0\.0\.1, and this is /);
    await redis.del(keys.workers);
    redis.disconnect();
  });

  test("a server that is out of memory is reported", async () => {
    const end = await worker(async () => unanswered("timeout", ""));
    const { redis } = await connect(server.url);
    await redis.config("SET", "maxmemory", "1mb");
    expect(await joinError(server.url)).toBe("the server is out of memory");
    await redis.config("SET", "maxmemory", "0");
    redis.disconnect();
    end.abort();
  });

  test("workers on other machines answer a check, a sweep and an induction", async () => {
    const directory = (await talus.run(["parse", "Count.tla"], { "Count.tla": spec })).directory;
    const end = join(directory, "end"); // creating this file stops the worker
    const remote = talus.run(["worker", server.url, "--workers", "1"], {}, { interruptOnFile: end });
    const { redis } = await connect(server.url);
    while ((await redis.zcard(keys.workers)) === 0) await new Promise((resolve) => setTimeout(resolve, 50));
    redis.disconnect();

    const answered = await talus.run([...check, "--cluster", server.url], {}, { directory });
    expect(answered.stdout).toMatch(violation);
    expect(answered.stderr).not.toContain("W751");

    const sweep = ["--sweep", "Most=2,Most=4", "--cluster", server.url];
    const swept = await talus.run([...check, ...sweep], {}, { directory });
    expect(swept.stdout).toMatch(/^Most=2 +Invariant Small is violated after 2 steps\..*\nMost=4 .* after 4 steps/);

    const candidate = ["--inv", "n \\in 0..9,n < 9"];
    const induct = ["induct", "Count.tla", "--const", "Most=4", ...candidate, "-q", "--cluster", server.url];
    const induced = await talus.run(induct, {}, { directory });
    expect(induced.stdout).toMatch(/is not an inductive invariant\./);
    const sizes = await talus.run([...induct, "--sweep", "Most=2,Most=4"], {}, { directory });
    expect(sizes.stdout).toMatch(/^Most=2 +\(n .* is not an inductive invariant\.\nMost=4/);
    expect(swept.stderr + induced.stderr).not.toContain("W751");

    writeFileSync(end, "");
    expect((await remote).code).toBe(0);
  });

  test("the first error cancels all other jobs while the run is still open", async () => {
    const request = { spec: "specs/small/Counter.tla", config: "specs/small/Counter_Short.cfg" };
    const model = readModel(request, diskHost());
    const bundle = bundleOf(model);
    // Two workers with four slots each take eight jobs. The last one finds an error; the others wait to be cancelled.
    let started = 0;
    let ended = 0;
    const violated: Evidence<Details> = {
      ...unanswered("timeout", ""),
      findings: [
        {
          kind: "violated",
          of: "invariant",
          property: "Short",
          conjunct: null,
          trace: { variables: [], states: [] },
        },
      ],
    };
    const answer = (_job: Job, _: Bundle, signal: AbortSignal): Promise<Evidence<Details>> =>
      new Promise((resolve) => {
        if (++started === 8) return resolve(violated);
        signal.addEventListener("abort", () => {
          ended++;
          resolve(unanswered("interrupted", ""));
        });
      });
    const workers = [await worker(answer), await worker(answer)];
    const queue = await joinQueue(server.url, bundle, () => {});
    expect(queue.places).toBe(8);
    await new Promise<void>((resolve) => {
      jobStarter(model, bundle.hash, queue)("walks", { seed: 1 }, (event) => {
        if (event.kind === "answer") resolve();
      });
    });
    await expect.poll(() => ended, { timeout: 60_000 }).toBe(7);
    await queue.end();
    workers.forEach((end) => end.abort());
  });

  test("the jobs of a worker that stops go back to the queue", async () => {
    const bundle = bundleOf(readModel({ spec: "specs/small/Counter.tla" }, diskHost()));
    const takenBy: string[] = [];
    const slow = await worker((_, __, signal) => {
      takenBy.push("slow");
      return new Promise((resolve) => signal.addEventListener("abort", () => resolve(unanswered("interrupted", ""))));
    });
    const queue = await joinQueue(server.url, bundle, () => {});
    const options = { timeoutSeconds: 5 };
    const job = newJob({ bundle: bundle.hash, request: { spec: "A.tla" }, engine: "bounded", options });
    const answer = queue.run(job, never);
    while (takenBy.length === 0) await new Promise((resolve) => setTimeout(resolve, 20));
    const quick = await worker(async () => unanswered("incomplete", "quick"));
    slow.abort();
    expect(verdictOf(await answer)).toMatchObject({ detail: "quick" });
    await queue.end();
    quick.abort();
  });

  // A paused client loses the key of its run, and a paused worker the lock of its job.
  test.each([
    ["run", 4, () => keys.run("*")],
    ["lock", 1, () => `${prefix}:${queueName}:*:lock`],
  ])("a job whose %s has expired is stopped and run again, %i times", async (_, losses, pattern) => {
    const own = await startRedis();
    const { redis } = await connect(own.url);
    const attempts: AbortSignal[] = [];
    const answer: WorkOptions["answer"] = async (_job, _bundle, signal) => {
      if (attempts.push(signal) > losses) return unanswered("incomplete", "finished");
      while (!signal.aborted) {
        for (const key of await redis.keys(pattern())) await redis.del(key);
        await sleep(5);
      }
      return unanswered("interrupted", "");
    };
    const end = new AbortController();
    const ready = Promise.withResolvers<void>();
    const settings = { slots: 1, answer, signal: end.signal, onReady: ready.resolve, lockMilliseconds: 2_000 };
    const working = work(own.url, settings);
    await ready.promise;
    const bundle = bundleOf(readModel({ spec: "specs/small/Counter.tla" }, diskHost()));
    const queue = await joinQueue(own.url, bundle, () => {}, 200);
    const options = { timeoutSeconds: 5 };
    const job = newJob({ bundle: bundle.hash, request: { spec: "A.tla" }, engine: "bounded", options });
    expect(verdictOf(await queue.run(job, never))).toMatchObject({ detail: "finished" });
    expect(attempts.slice(0, losses).map(({ aborted }) => aborted)).toEqual(Array(losses).fill(true));
    await queue.end();
    end.abort();
    await working;
    redis.disconnect();
    await own.stop();
  });
});
