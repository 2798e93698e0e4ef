import { type Budget, timeoutSignal, tuning } from "../../runtime/index.ts";

/** Returns the budget of an optional query: the work that an idle machine does in `maxSeconds`, and a quarter of the
 *  time that is left. Its signal is aborted at its deadline too, for solvers that know only the signal. */
export function shareOfRun(budget: Budget, maxSeconds: number): Budget {
  const share = budget.child({ timeShare: 1 / 4, workSeconds: workOf(maxSeconds) });
  return share.child({ signal: timeoutSignal(share.deadline.left()) });
}

/** Returns the counted work of so many seconds. Z3 is paid one query in advance. */
export const workOf = (seconds: number): number => seconds * tuning.budgets.margin + tuning.z3.quantifiedQuery;
