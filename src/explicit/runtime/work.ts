/** Ticks that evaluations may still spend: one per block of generated code entered, and per set element enumerated. */
export interface WorkBudget {
  ticks: number;
}

class OutOfWork extends Error {}

/** Module state, because lazy sets spend ticks and know no evaluator. Evaluation is synchronous. */
let active: WorkBudget | null = null;

/** Charges the running evaluation, and abandons it if it cannot pay. Does nothing outside `metered`. */
export function spend(ticks: number): void {
  if (active === null) return;
  if (ticks > active.ticks) throw new OutOfWork();
  active.ticks -= ticks;
}

/** Returns the result of `run`, or undefined if it needs more than `maxTicks` or than `budget` has left. Only the code
 *  of an evaluator with a sampler counts its blocks. */
export function metered<T>(budget: WorkBudget, maxTicks: number, run: () => T): T | undefined {
  const granted = Math.min(maxTicks, budget.ticks);
  const [outer, own] = [active, { ticks: granted }];
  active = own;
  try {
    return run();
  } catch (error) {
    if (error instanceof OutOfWork) return undefined;
    throw error;
  } finally {
    active = outer;
    budget.ticks -= granted - own.ticks;
  }
}
