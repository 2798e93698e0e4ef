import { totalmem } from "node:os";
import { resourceLimits } from "node:worker_threads";

/** Megabytes of heap for a thread that this one starts to help it: half of what it may have itself. */
export function heapForHelper(): number {
  const own = resourceLimits.maxOldGenerationSizeMb ?? totalmem() / 2 ** 21;
  return Math.max(256, Math.floor(own / 2));
}
