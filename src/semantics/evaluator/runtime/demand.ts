import { Failure } from "./failure.ts";

/**
 * NOTE(demand): TLC computes the values of `[x \in S |-> e]` eagerly, except while it evaluates the `f` of an
 * application `f[x]`. A function that is built there stays lazy, even inside records and tuples, so an error in a value
 * that is never used is not reported. Talus builds such a function eagerly too, because that is faster, and keeps it
 * lazy only if one of its values is an error.
 */
export const demand = {
  /** Whether the `f` of an application `f[x]` is being evaluated. */
  applied: false,
  /** The number of functions that have stayed lazy so far. It only grows. A result must not be cached if this changed
   *  during its computation, since it may hide an error. */
  unmade: 0,
  /** Whether states may hold functions over infinite sets and wide intervals; see `withTotals`. */
  keepsTotals: false,
};

/** Returns the result of `run`, or of `otherwise` if an evaluation in it fails. It restores `demand.applied`, which the
 *  exception may have left changed. */
export function attempt<T>(run: () => T, otherwise: (failure: Failure) => T): T {
  const { applied } = demand;
  try {
    return run();
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    demand.applied = applied;
    return otherwise(error);
  }
}
