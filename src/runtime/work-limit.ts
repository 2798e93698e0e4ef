// Ends a computation that has done too much counted work. One that reaches checkpoints takes a `Budget.child` instead.
import { LimitReached } from "./limit-reached.ts";
import { tuning } from "./tuning.ts";
import { Account, currentAccount, observeWork, spend, switchTo, ticksOf, ticksPerSecond, ticksSpent } from "./work.ts";

/** Thrown through a computation to abandon it. Code that catches errors must rethrow it. */
class OutOfWork extends Error {}

/** A limit on the further work of an account. */
interface WorkLimit {
  readonly isReached: () => boolean;
  readonly lift: () => void;
}

/** Abandons the running computation. */
export function abandon(): never {
  throw new OutOfWork();
}

/** Calls `onReached` from within `spend`, at each settlement after the account has gained more than `maxTicks`. */
export function limitWork(account: Account, maxTicks: number, onReached: () => void = abandon): WorkLimit {
  const last = (account === currentAccount() ? ticksOf(account) : account.ticks) + maxTicks;
  const isReached = (): boolean => account.ticks > last;
  return { isReached, lift: account.observe(() => (isReached() ? onReached() : undefined)) };
}

/** Runs a synchronous computation, and lifts the limit; undefined if it was abandoned at that limit. */
function runWithin<T>(limit: WorkLimit, run: () => T): { readonly result: T } | undefined {
  try {
    return { result: run() };
  } catch (error) {
    if (error instanceof OutOfWork && limit.isReached()) return undefined;
    throw error;
  } finally {
    limit.lift();
  }
}

/** Runs a synchronous computation, and abandons it at the first settlement beyond `maxTicks`: `result` is undefined
 *  then. Work that was counted in advance and never done is not charged. */
export function metered<T>(maxTicks: number, run: () => T): { readonly result?: T; readonly ticks: number } {
  const outer = currentAccount();
  const own = new Account(null); // without a parent: `outer` is charged once, at the end
  switchTo(own);
  try {
    const done = runWithin(limitWork(own, maxTicks), run);
    return done === undefined ? { ticks: maxTicks } : { result: done.result, ticks: ticksOf(own) };
  } finally {
    switchTo(outer);
    spend(Math.min(own.ticks, maxTicks));
  }
}

/** Like `metered`, but the work is charged as it is done, so a long computation does not delay the other tasks. Returns
 *  undefined if it was abandoned. */
export const abandonAfter = <T>(workSeconds: number, run: () => T): T | undefined =>
  runWithin(limitWork(currentAccount(), workSeconds * ticksPerSecond), run)?.result;

/** Returns `seconds`, or less if an optional evaluation of that much work could exhaust the memory. */
export const affordableWork = (memoryBytes: number, seconds: number): number =>
  Math.min(seconds, (tuning.memory.optionalShare * memoryBytes) / tuning.memory.bytesPerWorkSecond);

/** Like `abandonAfter`, but muted work counts too. Returns whether the computation has finished. */
export function finishesWithin(maxTicks: number, run: () => void): boolean {
  const last = ticksSpent() + maxTicks;
  const isReached = (): boolean => ticksSpent() > last;
  return runWithin({ isReached, lift: observeWork(() => (isReached() ? abandon() : undefined)) }, run) !== undefined;
}

/**
 * Runs a task that may not reach a `checkpoint` in time, and returns null if it exceeds `seconds` of counted work.
 * At that limit `spend` throws `LimitReached`, a single time. A task that catches it can still return its own result.
 *
 * Precondition: the task has an account of its own, and counts work only within `run`, not in callbacks such as those
 * of a solver's thread.
 */
export async function withWorkLimit<T>(seconds: number, run: () => Promise<T>): Promise<T | null> {
  const limit = limitWork(currentAccount(), seconds * ticksPerSecond, () => {
    limit.lift();
    throw new LimitReached("interrupted");
  });
  try {
    return await run();
  } catch (error) {
    if (error instanceof LimitReached && limit.isReached()) return null;
    throw error;
  } finally {
    limit.lift();
  }
}
