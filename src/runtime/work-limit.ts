// The one way to give up a computation that does too much counted work. One that reaches checkpoints takes a
// `Budget.child` instead.
import { shortened } from "./interruptions.ts";
import { isOutOfMemory } from "./is-out-of-memory.ts";
import { LimitReached } from "./limit-reached.ts";
import { type Account, capWork, currentAccount, quantum, ticksOf, ticksPerSecond, ticksSpent } from "./work.ts";

/** An evaluation counts the values that it builds, and builds at most about this many bytes in a work second. Optional
 *  ones get `optionalShare` of the budget. */
const bytesPerWorkSecond = 1e9;
const optionalShare = 0.25;

/** The most that an optional computation may take. */
export interface WorkLimit {
  /** Counted work, muted or not. */
  readonly seconds: number;
  /** For one that builds values: their bytes. They count as work by their size, so this limit is counted too. An
   *  allocation that V8 refuses also ends the computation. */
  readonly bytes?: number;
  /** Called with the work that was wasted. */
  readonly onAbandoned?: (seconds: number) => void;
}

/**
 * The limit of an asynchronous task that may not reach a `checkpoint` in time. At that limit `spend` throws
 * `LimitReached`, a single time, so a task that catches it can still return its own result.
 *
 * Precondition: the task has an account of its own, and counts work only within its run, not in callbacks such as those
 * of a solver's thread.
 */
export interface TaskLimit {
  readonly taskSeconds: number;
}

/** Thrown through a computation to abandon it. Code that catches errors must rethrow it. */
class Abandoned extends Error {
  /** Identifies the limit; null for the innermost. */
  readonly limit: object | null;

  constructor(limit: object | null) {
    super("the computation was abandoned");
    this.limit = limit;
  }
}

/**
 * Runs a computation, and returns undefined if it exceeds the limit or calls `giveUp`. A number is the limit's `seconds`.
 * The computation ends within `spend`, so whatever it has changed may be half updated. Work that it has counted in
 * advance and never done is not charged. Limits nest.
 */
export function abandonAfter<T>(limit: TaskLimit, run: () => Promise<T>): Promise<T | undefined>;
export function abandonAfter<T>(limit: number | WorkLimit, run: () => T): T | undefined;
export function abandonAfter(limit: number | WorkLimit | TaskLimit, run: () => unknown): unknown {
  if (typeof limit === "number") return runWithin({ seconds: limit }, run);
  return "taskSeconds" in limit ? runTask(limit, run) : runWithin(limit, run);
}

/** Abandons the innermost synchronous computation of `abandonAfter`, for a reason other than its work. */
export function giveUp(): never {
  throw new Abandoned(null);
}

/** Returns the bytes that an optional computation may build, within a budget of memory. */
export const optionalBytes = (memoryBytes: number): number => optionalShare * memoryBytes;

function runWithin<T>({ seconds, bytes, onAbandoned }: WorkLimit, run: () => T): T | undefined {
  const maxTicks = Math.min(seconds, (bytes ?? Infinity) / bytesPerWorkSecond) * ticksPerSecond;
  const started = ticksSpent();
  const rounded = Math.max(1, Math.ceil(maxTicks / quantum)) * quantum;
  const lift: () => void = capWork(seconds < Infinity ? shortened("work", rounded) : rounded, () => abandon(lift));
  try {
    return run();
  } catch (error) {
    const isOwn = error instanceof Abandoned && (error.limit ?? lift) === lift;
    if (!isOwn && !(bytes !== undefined && isOutOfMemory(error))) throw error;
    onAbandoned?.((ticksSpent() - started) / ticksPerSecond);
    return undefined;
  } finally {
    lift();
  }
}

async function runTask({ taskSeconds }: TaskLimit, run: () => unknown): Promise<unknown> {
  const limit = limitWork(currentAccount(), shortened("work", taskSeconds * ticksPerSecond), () => {
    limit.lift();
    throw new LimitReached("interrupted");
  });
  try {
    return await run();
  } catch (error) {
    if (error instanceof LimitReached && limit.isReached()) return undefined;
    throw error;
  } finally {
    limit.lift();
  }
}

/** Unwinds the running computation, past every limit but this one. */
export function abandon(limit: object): never {
  throw new Abandoned(limit);
}

/** A limit on the further work of an account and its descendants. */
interface AccountLimit {
  readonly isReached: () => boolean;
  readonly lift: () => void;
}

/** Calls `onReached` from within `spend`, at each settlement after the account has gained more than `maxTicks`. */
export function limitWork(account: Account, maxTicks: number, onReached: () => void): AccountLimit {
  const last = (account === currentAccount() ? ticksOf(account) : account.ticks) + maxTicks;
  const isReached = (): boolean => account.ticks > last;
  return { isReached, lift: account.observe(() => (isReached() ? onReached() : undefined)) };
}
