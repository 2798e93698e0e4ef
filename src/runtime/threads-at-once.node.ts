import { processors } from "../base/platform.node.ts";

let ofMachine: number | undefined;

/**
 * Returns how many of `workers` threads may run at once: no more than there are processors, unless `isEager`. It may
 * decide the speed of a run, but never its counted work, which follows `workers` on every machine.
 *
 * Tests and benchmarks replace the number of processors with `TALUS_MAX_THREADS`. That leaves the default of `workers`
 * as it is.
 */
export function threadsAtOnce(workers: number, isEager = false): number {
  if (isEager || workers === 1) return workers;
  const error = maxThreadsError();
  if (error !== null) throw new RangeError(error);
  ofMachine ??= processors();
  return Math.min(workers, Number(process.env.TALUS_MAX_THREADS || ofMachine));
}

/** Returns what is wrong with `TALUS_MAX_THREADS`; null if it is valid or not set. */
export function maxThreadsError(): string | null {
  const text = process.env.TALUS_MAX_THREADS ?? "";
  return /^([1-9]\d*)?$/.test(text) ? null : `TALUS_MAX_THREADS takes a positive integer, not '${text}'`;
}
