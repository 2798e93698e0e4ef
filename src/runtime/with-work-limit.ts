import { workwatch } from "./budget.ts";
import { LimitReached } from "./limit-reached.ts";
import { currentAccount } from "./work.ts";

/**
 * Runs a task that may not reach a `checkpoint` in time, and returns null if it exceeds `seconds` of counted work.
 * At that limit `spend` throws `LimitReached`, a single time. A task that catches it can still return its own result.
 *
 * Precondition: the task has an account of its own, and counts work only within `run`, not in callbacks such as those
 * of a solver's thread.
 */
export async function withWorkLimit<T>(seconds: number, run: () => Promise<T>): Promise<T | null> {
  const { observers } = currentAccount();
  const worked = workwatch();
  const enforce = (): void => {
    if (worked() <= seconds) return;
    observers.delete(enforce);
    throw new LimitReached("interrupted");
  };
  observers.add(enforce);
  try {
    return await run();
  } catch (error) {
    const hasFired = !observers.has(enforce);
    if (error instanceof LimitReached && hasFired) return null;
    throw error;
  } finally {
    observers.delete(enforce);
  }
}
