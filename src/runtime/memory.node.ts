import { totalmem } from "node:os";
import { getHeapSpaceStatistics, getHeapStatistics } from "node:v8";
import { getEnvironmentData, resourceLimits, setEnvironmentData } from "node:worker_threads";
import { memoryLimit } from "../base/platform.node.ts";
import { tuning } from "./tuning.ts";

/** The default budget, as a fraction of the machine's or container's memory. The rest is for Z3 and other programs. */
const defaultMemoryShare = 0.6;

/** The minimum per process: its overhead and about 512 to work in. With less, fewer models are checked at a time. */
const megabytesPerProcess = 700;

/** The share of its heap at which a thread gives up compiling. V8 ends one that stays above 0.8. */
const fullHeapShare = 0.7;

/** V8 collects a larger heap too slowly. */
const maxHeapMegabytes = 8192;

// One memory budget serves a run; all amounts are megabytes. Workers get shares of it as heap limits, so that one of
// them can run out alone. Heap limits cover neither typed arrays nor one huge allocation. Those are caught by the
// watchdog of `supervise.node.ts`, which limits the resident memory of the whole process.

/** Returns the memory that the system allows, from the bytes of the machine, of its container and of its control
 *  groups. Without a container limit, Node reports undefined, 0 or about 2^64. */
function availableMegabytes(
  machine: number = totalmem(),
  container: number | undefined = process.constrainedMemory(),
  group: number = memoryLimit(),
): number {
  return Math.min(machine, container || Infinity, group) / 2 ** 20;
}

/** Returns the budget of a run without `--memory`. */
export function defaultMegabytes(...limits: Parameters<typeof availableMegabytes>): number {
  const { overhead, minHeap } = tuning.memory;
  const available = availableMegabytes(...limits);
  return Math.max(minHeap, Math.floor(Math.min(available * defaultMemoryShare, available - overhead)));
}

/** Returns the heap limit of one of `workers` workers that share a budget; undefined: the default budget. */
export function heapOfWorker(budget: number | undefined, workers: number): number {
  const { minHeap } = tuning.memory;
  return Math.max(minHeap, Math.min(maxHeapMegabytes, Math.floor((budget ?? defaultMegabytes()) / workers)));
}

/** Returns the heap limit of a worker that helps the calling thread: half of that thread's own. */
export function heapForHelper(): number {
  return heapOfWorker(resourceLimits.maxOldGenerationSizeMb, 2);
}

/** Returns the budget of one of `processes` supervised processes. Only the first one's overhead comes on top of the
 *  budget; that of the others is deducted from it. */
export function megabytesOfProcess(budget: number | undefined, processes: number): number {
  const { overhead, reserve, minHeap } = tuning.memory;
  const shared = (budget ?? defaultMegabytes()) - (processes - 1) * (overhead - reserve);
  return Math.max(minHeap, Math.floor(shared / processes));
}

/** Returns how many supervised processes a budget has room for; at least one. */
export function processesWithin(budget: number = defaultMegabytes()): number {
  return Math.max(1, Math.floor(budget / megabytesPerProcess));
}

/** The key of a flag in shared memory, which is 1 once any thread of a supervised process has loaded Z3. */
const z3Flag = "talus.z3";
/** The key of the resident limit of that process without Z3, and of Z3's allowance. */
const limitKey = "talus.residentLimit";

/** Returns a function that gives the resident memory which this process may have. Call it before starting workers.
 *  Z3 gets no more than the budget leaves of the `available` memory, so that Talus ends the run before the system does. */
export function residentLimit(budget: number, available: number = availableMegabytes()): () => number {
  const { overhead, reserve } = tuning.memory;
  const z3 = Math.max(0, Math.min(tuning.memory.z3, available - budget - overhead));
  const hasZ3 = new Int32Array(new SharedArrayBuffer(4));
  setEnvironmentData(z3Flag, hasZ3);
  setEnvironmentData(limitKey, [budget + overhead - reserve, z3]);
  return () => budget + overhead - reserve + z3 * Atomics.load(hasZ3, 0);
}

/**
 * Raises `residentLimit` before Z3 is loaded. Z3's memory is not part of the budget, and cannot be measured separately.
 */
export function allowForZ3(): void {
  const hasZ3 = getEnvironmentData(z3Flag);
  if (hasZ3 instanceof Int32Array) Atomics.store(hasZ3, 0, 1);
}

/** Returns the resident memory that this process may gain before its watchdog ends it; Infinity if it has none. */
export function residentHeadroom(): number {
  const [limits, hasZ3] = [getEnvironmentData(limitKey), getEnvironmentData(z3Flag)];
  if (!Array.isArray(limits) || !(hasZ3 instanceof Int32Array)) return Infinity;
  return limits[0] + limits[1] * Atomics.load(hasZ3, 0) - process.memoryUsage.rss() / 2 ** 20;
}

/** Whether optional work should end before it fills this thread's heap, or the memory of the process. Garbage counts too,
 *  but V8 collects it when it has taken half of the room that the live objects leave. */
export function isShortOfMemory(): boolean {
  const { minHeadroom } = tuning.memory;
  const limit = Math.min(
    resourceLimits.maxOldGenerationSizeMb ?? Infinity,
    getHeapStatistics().heap_size_limit / 2 ** 20,
  );
  const old = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith("new"));
  const used = old.reduce((sum, { space_used_size }) => sum + space_used_size, 0) / 2 ** 20;
  return used > fullHeapShare * limit || residentHeadroom() < 2 * minHeadroom;
}
