import { budgetOf, deadlineIn, linkedSignal, timeoutSignal, tuning } from "../../runtime/index.ts";
import type { Run } from "./options.ts";

/** The budget of an optional query. */
export interface ShareOfRun {
  /** Its part of the user's time limit; null without one. */
  readonly seconds: number | null;
  /** Aborted when the budget or that time is spent, or the run is ended. */
  readonly signal: AbortSignal;
  /** Whether it is over. The signal shows the end of the time only after a checkpoint. */
  readonly isOver: () => boolean;
}

/** Returns a budget for the work that an idle machine does in `maxSeconds`. With a time limit, it also ends after a
 *  quarter of the time that is left. */
export function shareOfRun(run: Pick<Run, "signal" | "left">, maxSeconds: number): ShareOfRun {
  const left = run.left();
  const seconds = left === null ? null : left / 4;
  const deadline = deadlineIn(seconds);
  // Z3 is paid one query in advance
  const budget = budgetOf(run.signal, maxSeconds * tuning.budgets.margin + tuning.z3.quantifiedQuery);
  const signal = linkedSignal(budget.signal, timeoutSignal(seconds));
  return { seconds, signal, isOver: () => signal.aborted || deadline.expired() };
}
