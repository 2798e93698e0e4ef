import { type Budget, every, tuning } from "../../runtime/index.ts";

/** The callbacks of the main loop of a simulation. `Ending` is the report of a walk. */
export interface WalkPlan<Ending> {
  readonly budget: Budget;
  /** Whether another walk should be taken. */
  readonly goesOn: () => boolean;
  /** Takes one walk, uniform or guided; null if it has nothing to report. */
  readonly walk: () => Promise<Ending> | Ending | null;
  /** Called at regular intervals. */
  readonly onProgress: () => void;
}

/** Takes walks while the plan goes on, and yields their reports. It increments `count.walks` after each. Throws
 *  `LimitReached` when the budget is spent. */
export async function* takeWalks<Ending>(count: { walks: number }, plan: WalkPlan<Ending>): AsyncGenerator<Ending> {
  const isProgressDue = every(tuning.progress);
  while (plan.goesOn()) {
    const ending = plan.walk();
    if (ending !== null) yield ending;
    count.walks++;
    if (isProgressDue()) plan.onProgress();
    if (plan.budget.due) await plan.budget.pause(0);
  }
}
