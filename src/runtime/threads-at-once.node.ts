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
  const text = process.env.TALUS_MAX_THREADS ?? "";
  if (!/^([1-9]\d*)?$/.test(text)) throw new RangeError(`TALUS_MAX_THREADS takes a positive integer, not '${text}'`);
  ofMachine ??= processors();
  return Math.min(workers, text === "" ? ofMachine : Number(text));
}
