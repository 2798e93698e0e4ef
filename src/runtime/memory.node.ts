import { totalmem } from "node:os";
import { resourceLimits } from "node:worker_threads";
import { tuning } from "./tuning.ts";

// One memory budget serves a run; all amounts are megabytes. Workers get shares of it as heap limits, so that one of
// them can run out alone. Heap limits cover neither typed arrays nor one huge allocation: `supervise.node.ts` does.

/** Returns the budget of a run without `--memory`, from the bytes of the machine and of its container. Without a
 *  container limit, Node reports undefined, 0 or about 2^64. */
export function defaultMegabytes(
  machine: number = totalmem(),
  container: number | undefined = process.constrainedMemory(),
): number {
  const { defaultShare, overhead, minHeap } = tuning.memory;
  const available = Math.min(machine, container || Infinity) / 2 ** 20;
  return Math.max(minHeap, Math.floor(Math.min(available * defaultShare, available - overhead)));
}

/** Returns the heap limit of one of `workers` workers that share a budget; undefined: the default budget. */
export function heapOfWorker(budget: number | undefined, workers: number): number {
  const { minHeap, maxHeap } = tuning.memory;
  return Math.max(minHeap, Math.min(maxHeap, Math.floor((budget ?? defaultMegabytes()) / workers)));
}

/** Returns the heap limit of a worker that helps the calling thread: half of that thread's own. */
export function heapForHelper(): number {
  return heapOfWorker(resourceLimits.maxOldGenerationSizeMb, 2);
}
