import type { Redis } from "ioredis";
import { within } from "../../runtime/within.ts";
import { buildId } from "../../base/build-id.ts";
import { tuning } from "../../runtime/tuning.ts";
import { parseAddress } from "./address.ts";

/** Jobs of one build of Talus: workers of another one leave them alone. */
export const queueName = `jobs-${buildId}`;

/** Where things are on the server, which others may use too. */
export const prefix = "talus";
export const keys = {
  texts: (hash: string) => `${prefix}:texts:${hash}`,
  /** There as long as somebody waits for the jobs of a run. */
  run: (run: string) => `${prefix}:run:${run}`,
  /** Workers, each with the time at which it was last seen. */
  workers: `${prefix}:workers`,
  /** Where runs and jobs are named that nobody waits for any more. */
  ended: `${prefix}:ended`,
} as const;

/** Seconds after which a run or a worker that says nothing counts as gone. */
export const lifetime = 15;

/** There is no queue to use; the message says why, in words that follow a colon. */
export class NoQueue extends Error {}

/** The packages that only a queue needs. */
async function packages() {
  try {
    const [bullmq, { Redis }] = await Promise.all([import("bullmq"), import("ioredis")]);
    return { ...bullmq, Redis };
  } catch (error) {
    if (!(error instanceof Error && "code" in error && error.code === "ERR_MODULE_NOT_FOUND")) throw error;
    throw new NoQueue(
      "the packages bullmq and ioredis are not installed (npm install bullmq ioredis; add -g for a global Talus)",
    );
  }
}

export type Connection = Awaited<ReturnType<typeof packages>> & { readonly redis: Redis };

/** Connects to a Redis or Valkey server, `redis://user:password@host:port`, or `rediss:` for TLS. Afterwards a lost
 *  connection comes back by itself. Throws `NoQueue` where the server does not answer or refuses. */
export async function connect(url: string): Promise<Connection> {
  if (!/^rediss?:\/\/./.test(url)) throw new NoQueue("the address must start with redis:// or rediss://");
  const address = parseAddress(url, process.env.TALUS_REDIS_PASSWORD);
  if (address === null)
    throw new NoQueue(
      "expected redis://USER:PASSWORD@HOST:PORT; percent-encode the password, or set TALUS_REDIS_PASSWORD",
    );
  const loaded = await packages();
  let wasReady = false;
  let reason = "";
  const redis = new loaded.Redis(address.href, {
    lazyConnect: true,
    connectTimeout: 5_000,
    maxRetriesPerRequest: null,
    retryStrategy: (times) => (wasReady ? Math.min(100 * times, 2_000) : null),
  });
  redis.on("error", (error: Error) => {
    reason = error.message;
  });
  try {
    await replyTo(redis.connect().then(() => redis.info("server"))); // BullMQ needs INFO, and spins if it is refused
  } catch (error) {
    redis.disconnect();
    throw new NoQueue(reasonOf(reason === "" ? error : reason));
  }
  wasReady = true;
  return { ...loaded, redis };
}

export const noReply = "the server is not responding";

/** Returns the result of a request. Throws `NoQueue` if the server is silent for some seconds. */
export async function replyTo<T>(request: Promise<T>): Promise<T> {
  const replying = request.then((value) => ({ value }));
  for (let i = 0; i < tuning.queue.replyTimers; i++) {
    const reply = await within(tuning.queue.replyTimerMilliseconds, replying, null);
    if (reply !== null) return reply.value;
  }
  throw new NoQueue(noReply);
}

const missingRight = /NOPERM|user executing the script|ACL failure/;

/** Whether the server refuses the user, so that trying again cannot help. */
export const isDenial = (error: unknown): boolean =>
  missingRight.test(String(error)) || /WRONGPASS|NOAUTH/.test(String(error));

/** Returns the cause of a failed request, as a phrase that follows a colon. */
export function reasonOf(error: unknown): string {
  // Redis quotes the arguments of a command that it does not know, and they may include the password
  const message = (error instanceof Error ? error.message : String(error)).replace(/, with args .*/s, "");
  if (missingRight.test(message))
    return `the Redis user lacks a permission (${message}); it needs ~talus:* &talus:* +@all -@dangerous +info`;
  if (/\bOOM\b/.test(message)) return "the server is out of memory";
  if (/certificate/.test(message)) return `${message} (NODE_EXTRA_CA_CERTS names a file of certificates to trust)`;
  if (/WRONGPASS|invalid password/.test(message)) return "the server rejected the password";
  if (/NOAUTH/.test(message)) return "the server requires a password (set TALUS_REDIS_PASSWORD)";
  if (/ECONNREFUSED/.test(message)) return "connection refused";
  if (/ENOTFOUND|EAI_AGAIN/.test(message)) return "host not found";
  if (/ETIMEDOUT|ECONNRESET/.test(message)) return noReply;
  return message;
}

/** Leaves the server in order, or after some seconds without: one that is gone answers nothing. */
export function leave(inOrder: () => Promise<unknown>): Promise<void> {
  const left = inOrder().then(
    () => {},
    () => {},
  );
  return within(3_000, left, undefined);
}

/** Seconds since 1970 by the server's clock, which all machines share. */
export async function serverTime(redis: Redis): Promise<number> {
  const [seconds] = await redis.time();
  return Number(seconds);
}
