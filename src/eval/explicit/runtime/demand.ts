import { Failure } from "./failure.ts";

/** NOTE(demand): TLC computes the values of [x \in S |-> e] at once, except while it evaluates the function of an
 *  application, the f of f[x], and everything in it. What is made then stays a rule, also inside of records, tuples and
 *  the like; its values are computed when they are used, so an error in a value that is never used is not reported. Here
 *  such a function is made at once all the same, because that is faster, and stays a rule only where a value of it is an
 *  error. */
export const demand = {
  /** The function of an application is being evaluated. */
  applied: false,
  /** How many functions have stayed rules so far. What was computed meanwhile must not be kept for other uses. */
  unmade: 0,
};

/** What `run` returns; where an evaluation in it fails, what `otherwise` makes of that. */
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
