// The worker's side of a queue: takes jobs, runs them, and sends heartbeats.
import type { Details } from "../answer/index.ts";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { hostname } from "node:os";
import type { Job as QueuedJob, Worker } from "bullmq";
import { jsonIn } from "../suite/read-expectations.ts";
import { answerToText } from "../jobs/answer-text.ts";
import { type Bundle, bundleWith } from "../jobs/bundle.ts";
import { type Job, jobOf } from "../jobs/job.ts";
import {
  abandoned,
  connect,
  type Connection,
  isDenial,
  keys,
  shutDown,
  heartbeatTimeout,
  NoQueue,
  noReply,
  prefix,
  queueName,
  reasonOf,
  replyTo,
  serverTime,
} from "./connect.ts";
import { repeatEvery } from "../../runtime/clock.ts";
import { buildId } from "../../base/build-id.ts";
import { tuning } from "../../runtime/tuning.ts";
import { Availability } from "./availability.ts";
import { renewExpiry } from "./renew-expiry.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";

export interface WorkOptions {
  /** The number of jobs to run in parallel. */
  readonly slots: number;
  /** Runs one job. */
  readonly answer: (job: Job, bundle: Bundle, signal: AbortSignal) => Promise<Evidence<Details>>;
  /** Stops the worker; running jobs go back to the queue. */
  readonly signal: AbortSignal;
  /** Called once the worker waits for jobs. */
  readonly onReady?: () => void;
  /** Called with each answer that a client still wants. */
  readonly onAnswered?: (job: Job, answer: Evidence<Details>) => void;
  /** Called when the server becomes unavailable, and when it is back. */
  readonly onNote?: (text: string) => void;
  /** Milliseconds after which the jobs of an unresponsive worker go to others. Default 15,000. */
  readonly lockMilliseconds?: number;
}

/**
 * Runs the jobs of a queue until `signal` is aborted. Throws `NoQueue` if the server is unreachable or denies access. A
 * job is plain data that refers to source texts on the queue; no other file is read, and nothing from the queue is
 * executed except the spec.
 */
export async function work(url: string, options: WorkOptions): Promise<void> {
  const denied = new AbortController(); // aborted by an error from which the worker cannot recover
  const signal = AbortSignal.any([options.signal, denied.signal]);
  const stopped = signal.aborted ? Promise.resolve(null) : once(signal, "abort").then(() => null);
  const connection = await Promise.race([connect(url), stopped]);
  if (connection === null) return;
  const { redis } = connection;
  const active: Active = new Map();
  const worker = consumerOf(connection, active, { ...options, signal });
  const listener = redis.duplicate();
  // After any other error, the connection recovers by itself or the job goes to another worker.
  const onError = (error: unknown): void => {
    if (isDenial(error)) denied.abort(error);
  };
  worker.on("error", onError);
  for (const event of ["completed", "failed"] as const)
    worker.on(event, () => void renewExpiry(connection, []).catch(onError));
  // the queue gives a job without a lock to another worker
  worker.on("lockRenewalFailed", (ids) => {
    for (const id of ids) active.get(id)?.abort();
  });
  listener.on("error", onError);
  // A message is the id of a cancelled job, or of a cancelled run, which prefixes the ids of its jobs.
  listener.on("message", (_, cancelled: string) => {
    for (const [id, cancellation] of active) if (id.startsWith(cancelled)) cancellation.abort();
  });
  // This worker's entry in the set of workers; join-queue.ts parses it.
  const self = `${hostname()} ${buildId} ${options.slots} ${randomUUID()}`;
  const start = async (): Promise<void> => {
    await Promise.all([listener.subscribe(keys.ended), worker.waitUntilReady()]);
    await heartbeat(connection, self, active);
    if (signal.aborted) return;
    worker.run().catch((error: unknown) => denied.abort(error));
    options.onReady?.();
  };
  replyTo(start()).catch((error: unknown) => denied.abort(error));
  const availability = new Availability((text) => options.onNote?.(text));
  const stopHeartbeat = repeatEvery(heartbeatTimeout / 4, () => {
    replyTo(heartbeat(connection, self, active))
      .then(() => availability.succeed())
      .catch((error: unknown) => (isDenial(error) ? denied.abort(error) : availability.fail(reasonOf(error))));
  });
  await stopped;
  stopHeartbeat();
  await shutDown(async () => {
    const paused = worker.pause(true); // pause first, so that it does not take again the jobs that it returns
    for (const cancellation of active.values()) cancellation.abort();
    await Promise.allSettled([paused, redis.zrem(keys.workers, self)]);
    await worker.close();
    await renewExpiry(connection);
  });
  listener.disconnect();
  redis.disconnect();
  if (!options.signal.aborted) throw new NoQueue(reasonOf(denied.signal.reason));
}

/** The running jobs by id, each with the controller that ends it. */
type Active = Map<string, AbortController>;

/** Announces the worker `self`, and ends the jobs of runs that are gone. */
async function heartbeat(connection: Connection, self: string, active: Active): Promise<void> {
  const { redis } = connection;
  if (redis.status !== "ready") throw new NoQueue(noReply);
  const now = await serverTime(redis);
  await Promise.all([
    redis.zadd(keys.workers, now, self),
    redis.expire(keys.workers, tuning.queue.keptSeconds),
    redis.zremrangebyscore(keys.workers, "-inf", now - tuning.queue.keptSeconds),
    renewExpiry(connection),
  ]);
  for (const [id, cancellation] of active) if ((await redis.exists(keys.run(runOf(id)))) === 0) cancellation.abort();
}

/** The cache of source bundles is cleared when it grows beyond this size. */
const maxCachedBundles = 8;

/** Returns BullMQ's consumer of the queue, not yet running. */
function consumerOf(connection: Connection, active: Active, options: WorkOptions): Worker<string, string> {
  const { slots, signal, lockMilliseconds = 15_000 } = options;
  const { redis, Worker: QueueConsumer, WaitingError } = connection;
  const bundles = new Map<string, Bundle>();
  const bundleOf = async (hash: string): Promise<Bundle> => {
    const known = bundles.get(hash) ?? bundleWith((await redis.get(keys.texts(hash))) ?? "", hash);
    if (known === null) throw new Error("the server no longer has the model's source files");
    if (bundles.size > maxCachedBundles) bundles.clear();
    bundles.set(hash, known);
    return known;
  };
  const requeue = async (queued: QueuedJob, token: string | undefined): Promise<never> => {
    await queued.moveToWait(token);
    throw new WaitingError(); // tells BullMQ that the job has neither finished nor failed
  };
  return new QueueConsumer<string, string>(
    queueName,
    async (queued, token) => {
      if (signal.aborted) return requeue(queued, token);
      const id = queued.id ?? "";
      if ((await redis.exists(keys.run(runOf(id)))) === 0) throw new Error(abandoned);
      const job = jobOf(jsonIn(queued.data));
      if (job === null || job.build !== buildId) throw new Error(`this is not a job for Talus ${buildId}`);
      const cancellation = new AbortController();
      active.get(id)?.abort(); // an earlier attempt that has lost its lock
      active.set(id, cancellation);
      try {
        const answer = await options.answer(job, await bundleOf(job.bundle), cancellation.signal);
        if (signal.aborted) return await requeue(queued, token);
        // A client that was only paused would take "interrupted" for the job's answer.
        if (cancellation.signal.aborted) throw new Error(abandoned);
        options.onAnswered?.(job, answer);
        return answerToText(answer);
      } finally {
        if (active.get(id) === cancellation) active.delete(id);
      }
    },
    {
      connection: redis,
      prefix,
      autorun: false,
      concurrency: slots,
      lockDuration: lockMilliseconds,
      stalledInterval: lockMilliseconds / 2,
      maxStalledCount: 20, // a job survives the death of many workers, but must not be able to crash them all
    },
  );
}

/** Returns the run's id, which is the prefix of a job's id in the queue. */
const runOf = (id: string): string => id.slice(0, id.indexOf("-"));
