// The client's side of a queue: posts the jobs of one run, and collects their answers.
import type { Details } from "../answer/index.ts";
import { randomUUID } from "node:crypto";
import { answerIn } from "../jobs/answer-text.ts";
import type { Bundle } from "../jobs/bundle.ts";
import { idOf, type Job, plainJson } from "../jobs/job.ts";
import type { Runner } from "../jobs/start-jobs.ts";
import {
  abandoned,
  connect,
  type Connection,
  keys,
  shutDown,
  heartbeatTimeout,
  NoQueue,
  prefix,
  queueName,
  reasonOf,
  replyTo,
  noReply,
  serverTime,
} from "./connect.ts";
import { callAfter } from "../../runtime/timers.node.ts";
import { buildId } from "../../base/build-id.ts";
import { tuning } from "../../runtime/tuning.ts";
import { Availability } from "./availability.ts";
import { renewExpiry } from "./renew-expiry.ts";
import { type Evidence, unanswered } from "../../semantics/verdict/evidence.ts";

/** A job whose answer has not arrived yet. */
interface Pending {
  /** The job as JSON, kept so that it can be posted again. */
  readonly text: string;
  readonly answer: Promise<Evidence<Details>>;
  readonly settle: (answer: Evidence<Details>) => void;
  /** The number of failed attempts. */
  failures: number;
}

/** The interval of polling for lost jobs and missed answers. */
const defaultPollMilliseconds = 3_000;

/** A job is given up as `unknown` after this many failed attempts. */
const maxFailures = 3;

const { keptSeconds } = tuning.queue;

/** A runner that distributes jobs over the workers of a queue. */
export interface Queued extends Runner {
  /** Returns why the queue cannot answer jobs at present; null if it can. */
  readonly outage: () => string | null;
  /** Cancels all jobs of this run, and disconnects. */
  readonly end: () => Promise<void>;
}

/** Connects to the queue and registers a run. `note` receives later status notes, such as an outage. Throws `NoQueue`
 *  if the server is unreachable or has no worker of this build. */
export async function joinQueue(
  url: string,
  bundle: Bundle,
  note: (text: string) => void,
  pollMilliseconds: number = defaultPollMilliseconds,
): Promise<Queued> {
  const connection = await connect(url);
  const { redis } = connection;
  try {
    const places = await replyTo(countSlots(connection));
    const run = randomUUID().slice(0, 8);
    const queued = new PendingJobs(connection, bundle, run, note);
    await replyTo(queued.begin());
    queued.poll(pollMilliseconds);
    return {
      places,
      run: (job, signal) => queued.run(job, signal),
      end: () => queued.end(),
      outage: () => queued.availability.outage,
      whenUnavailable: () => queued.availability.whenUnavailable(),
    };
  } catch (error) {
    redis.disconnect();
    if (error instanceof NoQueue) throw error;
    throw new NoQueue(reasonOf(error));
  }
}

/** Like `joinQueue`, but returns `NoQueue` instead of throwing it, and reports its reason through `note`. */
export async function joinOrReason(
  url: string,
  bundle: Bundle,
  note: (text: string) => void,
): Promise<Queued | NoQueue> {
  try {
    return await joinQueue(url, bundle, note);
  } catch (error) {
    if (!(error instanceof NoQueue)) throw error;
    note(`Running locally: ${error.message}.`);
    return error;
  }
}

/** Returns the total number of slots of the live workers of this build. Throws `NoQueue` if no such worker exists. */
async function countSlots({ redis }: Connection): Promise<number> {
  const entries = await redis.zrangebyscore(keys.workers, (await serverTime(redis)) - heartbeatTimeout, "+inf");
  const workers = entries.map((entry) => {
    const [host, build, slots] = entry.split(" "); // as written by work.ts
    return { host, build, slots: Number(slots) };
  });
  const sameBuild = workers.filter(({ build }) => build === buildId);
  if (sameBuild.length > 0) return sameBuild.reduce((sum, { slots }) => sum + slots, 0);
  const [other] = workers;
  throw new NoQueue(
    other === undefined
      ? "no worker is connected (talus worker redis://HOST starts one)"
      : `the workers run a different version: ${other.host} has ${other.build}, and this is ${buildId}`,
  );
}

/** The pending jobs of one run. Each is settled exactly once, even if a worker or the server loses or repeats it. */
class PendingJobs {
  readonly availability: Availability;
  readonly #connection: Connection;
  readonly #bundle: Bundle;
  /** The id of the run, which prefixes the ids of its jobs. */
  readonly #run: string;
  readonly #note: (text: string) => void;
  readonly #pending = new Map<string, Pending>();
  readonly #queue: InstanceType<Connection["Queue"]>;
  readonly #events: InstanceType<Connection["QueueEvents"]>;
  #cancelPoll: () => void = () => {};
  #isOver = false;

  constructor(connection: Connection, bundle: Bundle, run: string, note: (text: string) => void) {
    this.#connection = connection;
    this.#bundle = bundle;
    this.#run = run;
    this.#note = note;
    this.availability = new Availability(note);
    const options = { connection: connection.redis, prefix };
    this.#queue = new connection.Queue(queueName, options);
    this.#events = new connection.QueueEvents(queueName, options);
    this.#queue.on("error", () => {}); // ioredis reconnects automatically
    this.#events.on("error", () => {});
    this.#events.on("completed", ({ jobId, returnvalue }) => this.#receive(jobId, returnvalue));
    this.#events.on("failed", ({ jobId, failedReason }) => void this.#retry(jobId, failedReason).catch(() => {}));
  }

  async begin(): Promise<void> {
    await this.#events.waitUntilReady();
    await this.#heartbeat();
  }

  /** Posts a job, and resolves with its answer. Equal jobs share one entry in the queue. */
  run(job: Job, signal: AbortSignal): Promise<Evidence<Details>> {
    const id = `${this.#run}-${idOf(job)}`;
    const known = this.#pending.get(id);
    if (known !== undefined) return known.answer;
    let settle: Pending["settle"] = () => {};
    const answer = new Promise<Evidence<Details>>((resolve) => {
      settle = resolve;
    });
    if (signal.aborted || this.#isOver) return Promise.resolve(unanswered("interrupted", ""));
    this.#pending.set(id, { text: plainJson(job), answer, settle, failures: 0 });
    const withdraw = (): void => void this.#withdraw(id);
    signal.addEventListener("abort", withdraw, { once: true });
    void this.#post(id);
    return answer.finally(() => signal.removeEventListener("abort", withdraw));
  }

  /** Settles all pending jobs as interrupted, tells the workers to stop them, and disconnects. */
  async end(): Promise<void> {
    this.#isOver = true;
    this.#cancelPoll();
    const { redis } = this.#connection;
    const open = [...this.#pending.keys()];
    for (const id of open) this.#settle(id, unanswered("interrupted", ""));
    const leaving = shutDown(async () => {
      await redis.publish(keys.ended, this.#run);
      await redis.del(keys.run(this.#run));
      await Promise.allSettled(open.map((id) => this.#queue.remove(id)));
      await renewExpiry(this.#connection);
      await Promise.allSettled([this.#events.close(), this.#queue.close()]);
    });
    if (this.availability.outage !== noReply) await leaving;
    redis.disconnect();
  }

  #settle(id: string, answer: Evidence<Details>): void {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    pending?.settle(answer);
  }

  /** Adds a job to the queue. This is idempotent, since BullMQ ignores a known job id. */
  async #post(id: string): Promise<void> {
    const pending = this.#pending.get(id);
    if (pending === undefined) return;
    const removeOnComplete = { age: keptSeconds };
    try {
      await this.#queue.add("job", pending.text, { jobId: id, removeOnComplete, removeOnFail: true });
      await renewExpiry(this.#connection, [id]);
    } catch (error) {
      if (this.#connection.redis.status !== "ready") return; // `poll` posts it again after a reconnect
      const reason = reasonOf(error);
      this.#note(`The queue is not accepting jobs: ${reason}. Continuing locally.`);
      this.#settle(id, unanswered("incomplete", `the queue is not accepting jobs: ${reason}`));
    }
  }

  #receive(id: string, value: unknown): void {
    if (!this.#pending.has(id)) return; // another run's job, or a duplicate answer
    const answer = typeof value === "string" ? answerIn(value) : null;
    this.#settle(id, answer ?? unanswered("incomplete", "a worker returned no result"));
  }

  async #retry(id: string, reason: string): Promise<void> {
    const pending = this.#pending.get(id);
    if (pending === undefined || reason === abandoned) return; // `poll` posts an abandoned job again
    if (++pending.failures >= maxFailures) return this.#settle(id, unanswered("incomplete", reason));
    await this.#heartbeat();
    await this.#post(id);
  }

  async #withdraw(id: string): Promise<void> {
    this.#settle(id, unanswered("interrupted", ""));
    if (this.#isOver) return;
    await this.#connection.redis.publish(keys.ended, id).catch(() => {});
    await this.#queue.remove(id).catch(() => {}); // fails if a worker is running the job
  }

  /** Renews the run's heartbeat, and uploads the bundle if the server does not have it. */
  async #heartbeat(): Promise<void> {
    const { redis } = this.#connection;
    await redis.set(keys.run(this.#run), "", "EX", heartbeatTimeout);
    const texts = keys.texts(this.#bundle.hash);
    if ((await redis.expire(texts, keptSeconds)) === 0) await redis.set(texts, this.#bundle.text, "EX", keptSeconds);
    await renewExpiry(this.#connection);
  }

  /** Periodically checks the pending jobs, since a restarted server may have lost them and events may be missed. Also
   *  detects a silent server, and the loss of the last worker. */
  poll(milliseconds: number): void {
    const checkPending = async (): Promise<void> => {
      if (this.#connection.redis.status !== "ready") throw new NoQueue(noReply);
      await this.#heartbeat();
      await Promise.all(
        [...this.#pending.keys()].map(async (id) => {
          const job = await this.#queue.getJob(id);
          if (job === undefined) await this.#post(id);
          else if (job.finishedOn !== undefined && job.returnvalue !== null) this.#receive(id, job.returnvalue);
        }),
      );
      await countSlots(this.#connection);
    };
    this.#cancelPoll = callAfter(milliseconds, () => {
      void replyTo(checkPending())
        .then(() => this.availability.succeed())
        .catch((error: unknown) => this.availability.fail(reasonOf(error)))
        .finally(() => {
          if (!this.#isOver) this.poll(milliseconds);
        });
    });
  }
}
