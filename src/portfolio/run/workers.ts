import { tuning } from "../../runtime/index.ts";
import { defaultMegabytes, processors } from "./machine.node.ts";

/** The memory that a thread may need for the code and the spec alone. */
const megabytesPerThread = 200;

/**
 * A run stays in one thread for this many seconds, unless a thread count was given: most models finish before another
 * thread could start.
 */
export const secondsAlone = 1;

/** Returns the number of threads for a run: `requested` if given, else one per processor, limited by the memory. */
export function workersFor(requested: number | undefined, megabytes = defaultMegabytes()): number {
  return requested ?? Math.max(1, Math.min(processors(), Math.floor(megabytes / megabytesPerThread)));
}

/** Returns the most threads that an explicit search may use on request, at least 2. With more, their code and heaps
 *  alone could exhaust the memory, and end a search that fewer threads finish. */
export function maxSearchThreads(megabytes: number): number {
  const { overhead, reserve, perSearchThread } = tuning.memory;
  return Math.max(2, Math.floor((megabytes + overhead - reserve) / perSearchThread));
}

/**
 * Returns the number of solver threads for obligations. Two are not faster than one; see docs/internals/proofs.md.
 */
export function solversFor(requested: number | undefined): number {
  const threads = workersFor(requested);
  return requested === undefined && threads === 2 ? 1 : threads;
}
