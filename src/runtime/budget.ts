import { nextTurn } from "./next-turn.ts";
import { tuning } from "./tuning.ts";
import { currentAccount, ticksOf, ticksPerSecond } from "./work.ts";

/** Returns a function that gives the work seconds of the calling task since now. */
export function workwatch(): () => number {
  const account = currentAccount();
  const start = ticksOf(account);
  return () => (ticksOf(account) - start) / ticksPerSecond;
}

/** Returns a function that is true once for each so many work seconds; by default, whenever a `checkpoint` is due. */
export function every(seconds: number = tuning.scheduler.slice): () => boolean {
  const account = currentAccount();
  const worked = (): number => ticksOf(account) + account.mutedTicks;
  const interval = Math.round(seconds * ticksPerSecond);
  let due = worked() + interval;
  return () => {
    if (worked() < due) return false;
    due = worked() + interval;
    return true;
  };
}

/** A counted allowance for a part of a task. */
export interface Budget {
  /** Aborted, from within `spend`, when the allowance is used up; also when the task's own signal is. */
  readonly signal: AbortSignal;
  /** Returns the work seconds that are left. */
  readonly left: () => number;
}

/** Returns a budget of so many work seconds of the calling task, from now on. */
export function budgetOf(signal: AbortSignal, seconds: number): Budget {
  const { observers } = currentAccount();
  const worked = workwatch();
  const spent = new AbortController();
  const expire = (): void => {
    if (worked() < seconds && !signal.aborted) return;
    observers.delete(expire);
    spent.abort();
  };
  if (seconds < Infinity) observers.add(expire);
  return { signal: linkedSignal(signal, spent.signal), left: () => Math.max(0, seconds - worked()) };
}

/** How the task of each signal gives way to the other tasks of its thread. */
const yielders = new WeakMap<AbortSignal, () => Promise<void>>();

/** Node holds the sources of `AbortSignal.any` weakly, so a timeout that nothing else names would never fire. */
const sources = new WeakMap<AbortSignal, readonly AbortSignal[]>();

/** `AbortSignal.any` for the signal of a task: `checkpoint` finds the task from the result too. */
export function linkedSignal(signal: AbortSignal, other: AbortSignal, yielder = yielders.get(signal)): AbortSignal {
  const linked = AbortSignal.any([signal, other]);
  sources.set(linked, [signal, other]);
  if (yielder !== undefined) yielders.set(linked, yielder);
  return linked;
}

/** Lets messages and Ctrl-C in, and suspends the task of `signal` while others of its thread have their turn. Long
 *  computations await it at counted points, see `every`. */
export function checkpoint(signal: AbortSignal | undefined): Promise<void> {
  return ((signal && yielders.get(signal)) ?? nextTurn)();
}
