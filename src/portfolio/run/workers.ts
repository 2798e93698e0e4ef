import { defaultMegabytes, processors } from "./machine.node.ts";

/** The memory that a thread may need for the code and the spec alone. */
const megabytesOfThread = 200;

/**
 * A run stays in one thread for this many seconds, unless a thread count was given: most models finish before another
 * thread could start.
 */
export const secondsAlone = 1;

/** Returns the number of threads for a run: `asked` if given, else one per processor, limited by the memory. */
export function workersFor(asked: number | undefined, megabytes = defaultMegabytes()): number {
  return asked ?? Math.max(1, Math.min(processors(), Math.floor(megabytes / megabytesOfThread)));
}

/**
 * Returns the number of solver threads for obligations. Two are not faster than one; see docs/internals/proofs.md.
 */
export function solversFor(asked: number | undefined): number {
  const threads = workersFor(asked);
  return asked === undefined && threads === 2 ? 1 : threads;
}
