// NOTE(integer terms): a number from a small range is a list of cases, or a vector of bits, and so is a sum of such numbers.
// To show that a transfer keeps a total, a SAT solver must then prove two circuits for addition equal, which takes it
// exponential time. With integer terms it is one step of linear arithmetic. But most other queries are much easier with
// cases, so the encoding with `Limits.integerTerms` is only a rival: it starts when a query stalls, and only if a state
// predicate adds symbolic numbers. The two encodings have the same meaning, and share no formula.
import { checkpoint, tuning, workwatch } from "../../src/runtime/index.ts";
import type { Rival } from "../../src/runtime/rival.ts";
import type { Solver } from "../../src/solver/solver.ts";
import type { Machine } from "../tla/index.ts";

/** The part of a `Rival` that a solver needs. */
export type Turns = Pick<Rival<unknown>, "withTurns">;

/** Whether the options `--encoding` and `--solver` allow integer terms, and a solver that can pause. */
export const allowsIntegerTerms = ({ encoding, solver }: { encoding: string; solver: string }): boolean =>
  encoding !== "bits" && (solver === "auto" || solver === "z3");

/** Returns the solver, with turns for the rival during its queries from the first one that stalls on sums. A query may be
 *  asked in slices, so all work since the last answer counts. */
export function yieldingOnSums(solver: Solver, { m }: Machine, rival: Turns | undefined): Solver {
  if (rival === undefined) return solver;
  let unanswered = 0;
  let hasStalled = false;
  return {
    get name() {
      return solver.name;
    },
    assert: (term) => solver.assert(term),
    async check(assumptions, limits = {}) {
      if (!m.hasSumOfCases || limits.budget === undefined) return solver.check(assumptions, limits);
      const worked = workwatch();
      const isDue = (): boolean => (hasStalled ||= unanswered + worked() >= tuning.rival.delay);
      const budget = rival.withTurns(limits.budget, isDue);
      if (isDue()) await checkpoint(budget.signal); // a short query has none of its own
      const answer = await solver.check(assumptions, { ...limits, budget });
      unanswered = answer.kind === "unknown" ? unanswered + worked() : 0;
      return answer;
    },
    statistics: () => solver.statistics(),
    dispose: () => solver.dispose(),
  };
}
