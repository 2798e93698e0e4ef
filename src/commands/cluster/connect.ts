// Connects to the Redis server of a job queue, names the keys that Talus uses there, and translates its errors.
import { isIP } from "node:net";
import type { Redis } from "ioredis";
import { within } from "../../runtime/within.ts";
import { buildId } from "../../base/build-id.ts";
import { parseAddress } from "./address.ts";

/**
 * A server counts as unresponsive after this many timers of this length. One long timer would also expire while
 * this process is busy and has not read the reply.
 */
const replyTimers = 10;
const replyTimerMilliseconds = 500;

/** Each build of Talus has its own queue, so workers never take the jobs of another build. */
export const queueName = `jobs-${buildId}`;

/** The prefix of all our keys, since the server may be shared. */
export const prefix = "talus";
export const keys = {
  /** The bundle of a model's source files. */
  texts: (hash: string) => `${prefix}:texts:${hash}`,
  /** A heartbeat: the key exists while a client waits for the run's jobs. */
  run: (run: string) => `${prefix}:run:${run}`,
  /** A sorted set of the workers, scored by the time of their last heartbeat. */
  workers: `${prefix}:workers`,
  /** The channel that announces cancelled runs and jobs. */
  ended: `${prefix}:ended`,
} as const;

/** Seconds without a heartbeat after which a run or a worker counts as dead. */
export const heartbeatTimeout = 15;

/** The reason with which a worker fails a job that it has dropped or stopped. The job itself is not at fault. */
export const abandoned = "the job was abandoned";

/** The queue cannot be used. The message gives the reason, as a phrase that follows a colon. */
export class NoQueue extends Error {}

/** Loads the optional dependencies. Throws `NoQueue` if they are not installed. */
async function packages() {
  try {
    const [bullmq, { Redis }] = await Promise.all([import("bullmq"), import("ioredis")]);
    return { ...bullmq, Redis };
  } catch (error) {
    if (!(error instanceof Error && "code" in error && /MODULE_NOT_FOUND$/.test(String(error.code)))) throw error;
    throw new NoQueue(
      "the packages bullmq and ioredis are not installed (npm install bullmq ioredis; add -g for a global Talus)",
    );
  }
}

/** A connected client, together with the exports of the optional packages. */
export type Connection = Awaited<ReturnType<typeof packages>> & { readonly redis: Redis };

/** Connects to a Redis or Valkey server at `redis://user:password@host:port`, or `rediss:` for TLS. An established
 *  connection reconnects automatically. Throws `NoQueue` if the server does not answer or denies access. */
export async function connect(url: string): Promise<Connection> {
  if (!/^rediss?:\/\/./.test(url)) throw new NoQueue("the address must start with redis:// or rediss://");
  const address = parseAddress(url, process.env.TALUS_REDIS_PASSWORD);
  if (address === null)
    throw new NoQueue(
      "expected redis://USER:PASSWORD@HOST:PORT; percent-encode the password, or set TALUS_REDIS_PASSWORD",
    );
  const loaded = await packages();
  let wasReady = false;
  let lastError = ""; // more specific than the error with which `connect` rejects
  // TLS does not allow an IP address as the server name.
  const hasServerName = address.protocol === "rediss:" && isIP(address.hostname.replace(/^\[|\]$/g, "")) === 0;
  const redis = new loaded.Redis(address.href, {
    ...(hasServerName ? { tls: { servername: address.hostname } } : {}),
    lazyConnect: true,
    connectTimeout: 5_000,
    maxRetriesPerRequest: null,
    retryStrategy: (times) => (wasReady ? Math.min(100 * times, 2_000) : null),
  });
  redis.on("error", (error: Error) => {
    lastError = error.message;
  });
  try {
    const info = await replyTo(redis.connect().then(() => redis.info("server"))); // BullMQ spins if INFO is refused
    const mode = /^(?:redis|server)_mode:(cluster|sentinel)/m.exec(info)?.[1];
    if (mode !== undefined) throw new NoQueue(`the server runs in ${mode} mode, but Talus needs a standalone server`);
  } catch (error) {
    redis.disconnect();
    throw new NoQueue(reasonOf(lastError === "" ? error : lastError));
  }
  wasReady = true;
  return { ...loaded, redis };
}

export const noReply = "the server is not responding";

/** Returns the result of a request. Throws `NoQueue` if the server is silent for some seconds. */
export async function replyTo<T>(request: Promise<T>): Promise<T> {
  const replying = request.then((value) => ({ value }));
  for (let i = 0; i < replyTimers; i++) {
    const reply = await within(replyTimerMilliseconds, replying, null);
    if (reply !== null) return reply.value;
  }
  throw new NoQueue(noReply);
}

const missingPermission = /NOPERM|user executing the script|ACL failure/;

/** Whether the server refuses the user, so that trying again cannot help. */
export const isDenial = (error: unknown): boolean =>
  missingPermission.test(String(error)) || /WRONGPASS|NOAUTH/.test(String(error));

/** Returns the cause of a failed request, as a phrase that follows a colon. */
export function reasonOf(error: unknown): string {
  // Redis quotes the arguments of a command that it does not know, and they may include the password
  const message = (error instanceof Error ? error.message : String(error)).replace(/, with args .*/s, "");
  if (missingPermission.test(message))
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

/** Runs a graceful shutdown, but waits only three seconds for it, since a dead server never replies. */
export function shutDown(close: () => Promise<unknown>): Promise<void> {
  const closing = close().then(
    () => {},
    () => {}, // errors no longer matter
  );
  return within(3_000, closing, undefined);
}

/** Seconds since 1970 by the server's clock, which all machines share. */
export async function serverTime(redis: Redis): Promise<number> {
  const [seconds] = await redis.time();
  return Number(seconds);
}
