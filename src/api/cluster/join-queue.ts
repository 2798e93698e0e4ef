import { randomUUID } from "node:crypto";
import type { PlainAnswer } from "../../portfolio/result.ts";
import { answerIn } from "../jobs/answer-text.ts";
import type { Bundle } from "../jobs/bundle.ts";
import { idOf, type Job } from "../jobs/job.ts";
import { plainJson } from "../jobs/plain-json.ts";
import { unanswered } from "../jobs/run-job.ts";
import type { Runner } from "../jobs/start-jobs.ts";
import {
  connect,
  type Connection,
  keys,
  leave,
  lifetime,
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

/** A job that somebody waits for. */
interface Pending {
  readonly text: string;
  readonly answer: Promise<PlainAnswer>;
  readonly settle: (answer: PlainAnswer) => void;
  /** How often a worker has failed to answer it. */
  failures: number;
}

/** How often jobs are looked for that the server has lost, or whose answer has not arrived. */
const lookMilliseconds = 3_000;

/** Failures after which a job has no answer. */
const mostFailures = 3;

const { keptSeconds } = tuning.queue;

/** A runner on all workers of a queue. */
export interface Queued extends Runner {
  /** Returns why the queue cannot answer jobs at present; null if it can. */
  readonly outage: () => string | null;
  /** Says that nobody waits any more, which ends all jobs of this run, and leaves the server. */
  readonly end: () => Promise<void>;
}

/** Joins the queue on a server. `tell` takes what is worth knowing later. Throws `NoQueue` where there is no server, or no
 *  worker of this version. */
export async function joinQueue(
  url: string,
  bundle: Bundle,
  tell: (text: string) => void,
  pollMilliseconds: number = lookMilliseconds,
): Promise<Queued> {
  const connection = await connect(url);
  const { redis } = connection;
  try {
    const places = await replyTo(placesOf(connection));
    const run = randomUUID().slice(0, 8);
    const queued = new Waiting(connection, bundle, run, tell);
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

/** The queue, or why there is none, which is also told. */
export async function joinOrReason(
  url: string,
  bundle: Bundle,
  tell: (text: string) => void,
): Promise<Queued | NoQueue> {
  try {
    return await joinQueue(url, bundle, tell);
  } catch (error) {
    if (!(error instanceof NoQueue)) throw error;
    tell(`Running locally: ${error.message}.`);
    return error;
  }
}

/** Jobs that the workers of this version can answer at a time. Throws `NoQueue` for none. */
async function placesOf({ redis }: Connection): Promise<number> {
  const seen = await redis.zrangebyscore(keys.workers, (await serverTime(redis)) - lifetime, "+inf");
  const workers = seen.map((text) => text.split(" "));
  const own = workers.filter(([, talus]) => talus === buildId);
  if (own.length > 0) return own.reduce((sum, [, , places]) => sum + Number(places), 0);
  const [other] = workers;
  throw new NoQueue(
    other === undefined
      ? `no worker is connected (talus worker ${"redis://HOST"} starts one)`
      : `the workers run a different version: ${other[0]} has ${other[1]}, and this is ${buildId}`,
  );
}

/** The jobs of one run. Each has one answer, whatever workers and the server lose or do twice. */
class Waiting {
  readonly availability: Availability;
  readonly #connection: Connection;
  readonly #bundle: Bundle;
  readonly #run: string;
  readonly #tell: (text: string) => void;
  readonly #pending = new Map<string, Pending>();
  readonly #queue: InstanceType<Connection["Queue"]>;
  readonly #events: InstanceType<Connection["QueueEvents"]>;
  #cancelLook: () => void = () => {};
  #isOver = false;

  constructor(connection: Connection, bundle: Bundle, run: string, tell: (text: string) => void) {
    this.#connection = connection;
    this.#bundle = bundle;
    this.#run = run;
    this.#tell = tell;
    this.availability = new Availability(tell);
    const options = { connection: connection.redis, prefix };
    this.#queue = new connection.Queue(queueName, options);
    this.#events = new connection.QueueEvents(queueName, options);
    this.#queue.on("error", () => {}); // the connection comes back by itself
    this.#events.on("error", () => {});
    this.#events.on("completed", ({ jobId, returnvalue }) => this.#receive(jobId, returnvalue));
    this.#events.on("failed", ({ jobId, failedReason }) => void this.#retry(jobId, failedReason).catch(() => {}));
  }

  async begin(): Promise<void> {
    await this.#events.waitUntilReady();
    await this.#keep();
  }

  run(job: Job, signal: AbortSignal): Promise<PlainAnswer> {
    const id = `${this.#run}-${idOf(job)}`;
    const known = this.#pending.get(id);
    if (known !== undefined) return known.answer;
    let settle: Pending["settle"] = () => {};
    const answer = new Promise<PlainAnswer>((resolve) => {
      settle = resolve;
    });
    if (signal.aborted || this.#isOver) return Promise.resolve(unanswered("interrupted", ""));
    this.#pending.set(id, { text: plainJson(job), answer, settle, failures: 0 });
    const withdraw = (): void => void this.#withdraw(id);
    signal.addEventListener("abort", withdraw, { once: true });
    void this.#post(id);
    return answer.finally(() => signal.removeEventListener("abort", withdraw));
  }

  async end(): Promise<void> {
    this.#isOver = true;
    this.#cancelLook();
    const { redis } = this.#connection;
    const open = [...this.#pending.keys()];
    for (const id of open) this.#settle(id, unanswered("interrupted", ""));
    const leaving = leave(async () => {
      await redis.publish(keys.ended, this.#run);
      await redis.del(keys.run(this.#run));
      await Promise.allSettled(open.map((id) => this.#queue.remove(id)));
      await renewExpiry(this.#connection);
      await Promise.allSettled([this.#events.close(), this.#queue.close()]);
    });
    if (this.availability.outage !== noReply) await leaving;
    redis.disconnect();
  }

  #settle(id: string, answer: PlainAnswer): void {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    pending?.settle(answer);
  }

  /** Adds a job, or does nothing where the server has it. */
  async #post(id: string): Promise<void> {
    const pending = this.#pending.get(id);
    if (pending === undefined) return;
    const removeOnComplete = { age: keptSeconds };
    try {
      await this.#queue.add("job", pending.text, { jobId: id, removeOnComplete, removeOnFail: true });
      await renewExpiry(this.#connection, [id]);
    } catch (error) {
      if (this.#connection.redis.status !== "ready") return; // it is looked for later
      const reason = reasonOf(error);
      this.#tell(`The queue is not accepting jobs: ${reason}. Continuing locally.`);
      this.#settle(id, unanswered("incomplete", `the queue is not accepting jobs: ${reason}`));
    }
  }

  #receive(id: string, value: unknown): void {
    if (!this.#pending.has(id)) return; // of another run, or answered before
    const answer = typeof value === "string" ? answerIn(value) : null;
    this.#settle(id, answer ?? unanswered("incomplete", "a worker returned no result"));
  }

  async #retry(id: string, reason: string): Promise<void> {
    const pending = this.#pending.get(id);
    if (pending === undefined) return;
    if (++pending.failures >= mostFailures) return this.#settle(id, unanswered("incomplete", reason));
    await this.#keep();
    await this.#post(id);
  }

  async #withdraw(id: string): Promise<void> {
    this.#settle(id, unanswered("interrupted", ""));
    if (this.#isOver) return;
    await this.#connection.redis.publish(keys.ended, id).catch(() => {});
    await this.#queue.remove(id).catch(() => {}); // a worker has it
  }

  /** Says that the run goes on, and gives the server the texts where it has lost them. */
  async #keep(): Promise<void> {
    const { redis } = this.#connection;
    await redis.set(keys.run(this.#run), "", "EX", lifetime);
    const texts = keys.texts(this.#bundle.hash);
    if ((await redis.expire(texts, keptSeconds)) === 0) await redis.set(texts, this.#bundle.text, "EX", keptSeconds);
    await renewExpiry(this.#connection);
  }

  /** Now and then: asks for the jobs that wait, since a server that was started again may have forgotten them, and events
   *  may have been lost. Also notices a silent server, or that the last worker is gone. */
  poll(milliseconds: number): void {
    const look = async (): Promise<void> => {
      if (this.#connection.redis.status !== "ready") throw new NoQueue(noReply);
      await this.#keep();
      await Promise.all(
        [...this.#pending.keys()].map(async (id) => {
          const job = await this.#queue.getJob(id);
          if (job === undefined) await this.#post(id);
          else if (job.finishedOn !== undefined && job.returnvalue !== null) this.#receive(id, job.returnvalue);
        }),
      );
      await placesOf(this.#connection);
    };
    this.#cancelLook = callAfter(milliseconds, () => {
      void replyTo(look())
        .then(() => this.availability.succeed())
        .catch((error: unknown) => this.availability.fail(reasonOf(error)))
        .finally(() => {
          if (!this.#isOver) this.poll(milliseconds);
        });
    });
  }
}
