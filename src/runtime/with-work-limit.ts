import { workwatch } from "./budget.ts";
import { LimitReached } from "./limit-reached.ts";
import { currentAccount } from "./work.ts";

/** Runs a task that may not reach a `checkpoint` in time. Once it has done so much work, `spend` throws `LimitReached`,
 *  once. Returns null unless the task catches that. Precondition: the task has an account of its own, and spends only
 *  within `run`, not in callbacks such as those of a solver's thread. */
export async function withWorkLimit<T>(seconds: number, run: () => Promise<T>): Promise<T | null> {
  const [{ observers }, worked] = [currentAccount(), workwatch()];
  const enforce = (): void => {
    if (worked() <= seconds) return;
    observers.delete(enforce);
    throw new LimitReached("interrupted");
  };
  observers.add(enforce);
  try {
    return await run();
  } catch (error) {
    if (error instanceof LimitReached && !observers.has(enforce)) return null;
    throw error;
  } finally {
    observers.delete(enforce);
  }
}
