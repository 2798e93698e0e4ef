import { type Budget, every, tuning } from "../../runtime/index.ts";

export interface WalkPlan<Ending> {
  readonly budget: Budget;
  readonly goesOn: () => boolean;
  /** Takes one walk, uniform or guided; null if it has nothing to report. */
  readonly walk: () => Promise<Ending> | Ending | null;
  readonly onProgress: () => void;
}

/** Takes walks, counts them, and yields their reports. Throws `LimitReached`. */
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
