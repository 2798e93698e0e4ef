import { tuning } from "../../runtime/tuning.ts";
import { type Connection, prefix, queueName } from "./connect.ts";

/** Sets or renews the expiry of the queue's Redis keys, which BullMQ would keep forever. It also covers the keys of the
 *  jobs `ids`, by default all waiting and active jobs. */
export async function renewExpiry({ redis, QueueKeys }: Connection, ids?: readonly string[]): Promise<void> {
  const keyNames = new QueueKeys(prefix);
  const idsIn = (list: string): Promise<string[]> => redis.lrange(keyNames.toKey(queueName, list), 0, -1);
  const jobIds = ids ?? (await Promise.all(["wait", "active"].map(idsIn))).flat();
  // "stalled-check" is a lock with a short expiry of its own.
  const { "stalled-check": _, ...queueKeys } = keyNames.getKeys(queueName);
  const keys = [...Object.values(queueKeys), ...jobIds.map((id) => keyNames.toKey(queueName, id))];
  const replies = await redis.pipeline(keys.map((key) => ["expire", key, tuning.queue.keptSeconds])).exec();
  for (const [error] of replies ?? []) if (error !== null) throw error;
}
