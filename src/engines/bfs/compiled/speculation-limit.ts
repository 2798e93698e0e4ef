// The compiled search evaluates things that the interpreter may never get to: walks, interpreted invariants, bounds on
// later levels and the states of a sample. One of them may take forever. But a constant is computed where an evaluator
// first needs it, and may honestly be costly. So the limit starts small, and grows with the work that the search has
// really needed.
import { optionalBytes, tuning, type WorkLimit } from "../../../runtime/index.ts";

/** Returns the limit of one such evaluation. `worked` returns the work of both searches so far. */
export function speculationLimit(worked: () => number, memoryBytes: number): WorkLimit {
  const { speculation: min, maxSpeculation: max } = tuning.budgets;
  let [needed, wasted] = [0, 0];
  return {
    get seconds() {
      needed = Math.max(needed, worked() - wasted);
      return Math.min(max, min + needed);
    },
    bytes: optionalBytes(memoryBytes),
    onAbandoned: (seconds) => {
      wasted += seconds;
    },
  };
}
