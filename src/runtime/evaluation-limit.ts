// A search checks its budget between evaluations, and a single one can take hours. The command line then kills its
// child process. A caller of the library has no such supervisor, so the evaluation itself has to end.
import { asyncVariable } from "./async-variable.node.ts";
import { Budget, type BudgetOptions, every, workwatch } from "./budget.ts";
import { tuning } from "./tuning.ts";
import { observeWork } from "./work.ts";

/** The budget of the calling command, until it has returned: a worker that it has started may serve a later one. */
const limits = asyncVariable<{ budget: Budget | undefined }>();

/** Runs a command whose evaluations end at its time limit, or when it is cancelled. */
export function withEvaluationLimit<T>(options: BudgetOptions, run: () => T): T {
  if (options.timeoutSeconds == null && options.signal === undefined) return run();
  const limit: { budget: Budget | undefined } = { budget: new Budget(options) };
  const result = limits.run(limit, run);
  const lift = (): void => {
    limit.budget = undefined;
  };
  if (result instanceof Promise) result.then(lift, lift);
  return result;
}

/** Calls `onSpent`, from within `spend`, if the budget is spent and the evaluation that begins now is a long one. Short
 *  ones go on, so that a counterexample can still be replayed. Returns a function that ends the watch; null if the
 *  command has no such budget. */
export function watchEvaluation(onSpent: (limit: "timeout" | "interrupted") => never): (() => void) | null {
  const budget = limits.getStore()?.budget;
  if (budget === undefined) return null;
  const worked = workwatch();
  return observeWork(() => {
    const limit = worked() < tuning.budgets.lateEvaluation ? null : budget.spent();
    if (limit !== null) onSpent(limit);
  });
}

/** Like `watchEvaluation`, for code that can stop only at certain points. The result tells whether the budget is spent.
 *  It looks at intervals of counted work, and once it is true, it stays true. */
export function overdueTest(): (() => boolean) | null {
  const budget = limits.getStore()?.budget;
  if (budget === undefined) return null;
  const isDue = every(tuning.budgets.lateEvaluation);
  let isOverdue = false;
  return () => {
    isOverdue ||= isDue() && budget.spent() !== null;
    return isOverdue;
  };
}

/** Returns the time until evaluations end, for another thread; null without a limit. */
export const evaluationSecondsLeft = (): number | null => limits.getStore()?.budget?.deadline.left() ?? null;
