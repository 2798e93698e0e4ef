import type { Redis } from "ioredis";
import { version } from "../../../api/report/version.ts";
import { within } from "../../../runtime/within.ts";

/** Jobs of one version of Talus: workers of another one leave them alone. */
export const queueName = `jobs-${version}`;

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
    throw new NoQueue("the packages bullmq and ioredis are not installed (npm install bullmq ioredis)");
  }
}

export type Connection = Awaited<ReturnType<typeof packages>> & { readonly redis: Redis };

/** Connects to a Redis or Valkey server, `redis://user:password@host:port`, or `rediss:` for TLS. Afterwards a lost
 *  connection comes back by itself. Throws `NoQueue` where the server does not answer or refuses. */
export async function connect(url: string): Promise<Connection> {
  if (!/^rediss?:\/\/./.test(url)) throw new NoQueue("the address has to begin with redis:// or rediss://");
  const loaded = await packages();
  let wasReady = false;
  let reason = "";
  const redis = new loaded.Redis(url, {
    lazyConnect: true,
    connectTimeout: 5_000,
    maxRetriesPerRequest: null,
    retryStrategy: (times) => (wasReady ? Math.min(100 * times, 2_000) : null),
  });
  redis.on("error", (error: Error) => {
    reason = error.message;
  });
  try {
    await redis.connect();
    await redis.ping();
  } catch (error) {
    redis.disconnect();
    throw new NoQueue(reasonOf(reason === "" && error instanceof Error ? error.message : reason));
  }
  wasReady = true;
  return { ...loaded, redis };
}

function reasonOf(message: string): string {
  if (/WRONGPASS|invalid password/.test(message)) return "the server refuses the password";
  if (/NOAUTH/.test(message)) return "the server wants a password (redis://:PASSWORD@HOST)";
  if (/ECONNREFUSED/.test(message)) return "no server answers there";
  if (/ENOTFOUND|EAI_AGAIN/.test(message)) return "there is no such host";
  if (/ETIMEDOUT|ECONNRESET/.test(message)) return "the server does not answer";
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

/** The address without its password. */
export function shownUrl(url: string): string {
  return url.replace(/\/\/[^@/]*@/, "//");
}

/** Seconds since 1970 by the server's clock, which all machines share. */
export async function serverTime(redis: Redis): Promise<number> {
  const [seconds] = await redis.time();
  return Number(seconds);
}
