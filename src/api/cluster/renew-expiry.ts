import { tuning } from "../../runtime/tuning.ts";
import { type Connection, prefix, queueName } from "./connect.ts";

/** Sets or renews the expiry of the queue's keys, which BullMQ would keep forever, and of the jobs `ids`. These default
 *  to all waiting and active jobs. */
export async function renewExpiry({ redis, QueueKeys }: Connection, ids?: readonly string[]): Promise<void> {
  const names = new QueueKeys(prefix);
  const listed = (list: string): Promise<string[]> => redis.lrange(names.toKey(queueName, list), 0, -1);
  const jobs = ids ?? (await Promise.all(["wait", "active"].map(listed))).flat();
  // this one is a lock with a short expiry of its own
  const { "stalled-check": _, ...shared } = names.getKeys(queueName);
  const all = [...Object.values(shared), ...jobs.map((id) => names.toKey(queueName, id))];
  const replies = await redis.pipeline(all.map((key) => ["expire", key, tuning.queue.keptSeconds])).exec();
  for (const [error] of replies ?? []) if (error !== null) throw error;
}
