import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import type { Job as QueuedJob } from "bullmq";
import type { Result } from "../../../portfolio/result.ts";
import { version } from "../../../api/report/version.ts";
import { jsonIn } from "../../suite/read-expectations.ts";
import { answerToText } from "../answer-text.ts";
import { type Bundle, bundleWith } from "../bundle.ts";
import { type Job, jobOf } from "../job.ts";
import { connect, keys, leave, lifetime, prefix, queueName, serverTime } from "./connect.ts";
import { repeatEvery } from "../../../runtime/timers.node.ts";

export interface WorkOptions {
  /** Jobs to answer at a time. */
  readonly places: number;
  readonly answer: (job: Job, bundle: Bundle, signal: AbortSignal) => Promise<Result>;
  /** Ends the work; jobs under way go back to the queue. */
  readonly signal: AbortSignal;
  /** Told when the worker waits for jobs, and of each answer that somebody wants. */
  readonly onReady?: () => void;
  readonly onAnswered?: (job: Job, answer: Result) => void;
  /** Milliseconds after which the jobs of a worker that says nothing go to others. Default 15,000. */
  readonly lockMilliseconds?: number;
}

/** Answers jobs of a queue until the signal. Throws `NoQueue` where there is no server. A job is plain data about texts that
 *  the queue has; nothing else is read, and nothing from the queue is executed but the spec. */
export async function work(url: string, options: WorkOptions): Promise<void> {
  const { places, signal, lockMilliseconds = 15_000 } = options;
  const connection = await connect(url);
  const { redis, Worker: QueueConsumer, WaitingError } = connection;
  const active = new Map<string, AbortController>();
  const bundles = new Map<string, Bundle>();
  const bundleOf = async (hash: string): Promise<Bundle> => {
    const known = bundles.get(hash) ?? bundleWith((await redis.get(keys.texts(hash))) ?? "", hash);
    if (known === null) throw new Error("the server has lost the texts of the model");
    if (bundles.size > 8) bundles.clear();
    bundles.set(hash, known);
    return known;
  };
  const giveBack = async (queued: QueuedJob, token: string | undefined): Promise<never> => {
    await queued.moveToWait(token);
    throw new WaitingError();
  };
  const worker = new QueueConsumer<string, string>(
    queueName,
    async (queued, token) => {
      if (signal.aborted) return giveBack(queued, token);
      const id = queued.id ?? "";
      if ((await redis.exists(keys.run(runOf(id)))) === 0) throw new Error("nobody waits for this job");
      const job = jobOf(jsonIn(queued.data));
      if (job === null || job.talus !== version) throw new Error(`this is not a job for Talus ${version}`);
      const ended = new AbortController();
      active.set(id, ended);
      try {
        const answer = await options.answer(job, await bundleOf(job.bundle), ended.signal);
        if (signal.aborted) return await giveBack(queued, token);
        if (!ended.signal.aborted) options.onAnswered?.(job, answer);
        return answerToText(answer);
      } finally {
        active.delete(id);
      }
    },
    {
      connection: redis,
      prefix,
      concurrency: places,
      lockDuration: lockMilliseconds,
      stalledInterval: lockMilliseconds / 2,
      maxStalledCount: 20, // a job outlives many workers, but may not end all of them
    },
  );
  worker.on("error", () => {}); // the connection comes back by itself, and a job that took too long is another worker's
  const listener = redis.duplicate();
  listener.on("error", () => {});
  listener.on("message", (_, name: string) => {
    for (const [id, ended] of active) if (id.startsWith(name)) ended.abort();
  });
  await listener.subscribe(keys.ended);
  const self = `${hostname()} ${version} ${places} ${randomUUID()}`;
  const look = async (): Promise<void> => {
    if (redis.status !== "ready") return;
    await redis.zadd(keys.workers, await serverTime(redis), self);
    for (const [id, ended] of active) if ((await redis.exists(keys.run(runOf(id)))) === 0) ended.abort();
  };
  await look();
  const stopLooking = repeatEvery((lifetime * 1000) / 4, () => void look().catch(() => {}));
  await worker.waitUntilReady();
  options.onReady?.();
  await new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener("abort", () => resolve(), { once: true });
  });
  stopLooking();
  await leave(async () => {
    await worker.pause(true); // it must not take again what it gives back
    for (const ended of active.values()) ended.abort();
    await redis.zrem(keys.workers, self);
    await worker.close();
  });
  listener.disconnect();
  redis.disconnect();
}

/** The run of a job, by the name of the job in the queue. */
const runOf = (id: string): string => id.slice(0, id.indexOf("-"));
