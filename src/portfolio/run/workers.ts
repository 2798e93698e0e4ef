import { defaultMegabytes, processors } from "./machine.node.ts";

/** A thread may need so much memory for the code and the spec alone. */
const megabytesOfThread = 200;

/** Until a run has taken so many seconds, it stays in one thread, unless a number of threads was asked for: most models
 *  are done sooner than another thread has started. */
export const secondsAlone = 1;

/** Threads for a run: as many as were asked for, else one for each processor, as far as the memory allows. */
export function workersFor(asked: number | undefined, megabytes = defaultMegabytes()): number {
  return asked ?? Math.max(1, Math.min(processors(), Math.floor(megabytes / megabytesOfThread)));
}

/** Threads for solvers that decide obligations. Two are no sooner done than one, see docs/internals/proofs.md. */
export function solversFor(asked: number | undefined): number {
  const threads = workersFor(asked);
  return asked === undefined && threads === 2 ? 1 : threads;
}
