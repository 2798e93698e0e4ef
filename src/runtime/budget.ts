import { type Deadline, deadlineIn } from "./clock.ts";
import { LimitReached } from "./limit-reached.ts";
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

/** The limits of a run. An absent one does not apply. */
export interface BudgetOptions {
  /** Wall-clock seconds from now. */
  readonly timeoutSeconds?: number | null;
  /** For the states of a search. */
  readonly memoryBytes?: number;
  readonly signal?: AbortSignal;
  /** Receives, without waiting, the messages that may abort the signal. */
  readonly poll?: () => void;
}

/** The limits of a part of a run. An absent one is inherited; `signal` applies in addition to the parent's. */
export interface Share extends Omit<BudgetOptions, "poll"> {
  /** A fraction of the time that is left, instead of `timeoutSeconds`. */
  readonly timeShare?: number;
  /** Counted work of the calling task, from now on. */
  readonly workSeconds?: number;
}

/** Everything that ends a computation early: cancellation, the user's time limit, counted work and memory. A run has
 *  one, and passes it or a `child` on. `pause`, `look` and `check` take the bytes in use, and throw `LimitReached`. */
export class Budget {
  /** Aborted on cancellation, and from within `spend` when the counted work is used up; not at the deadline. */
  readonly signal: AbortSignal;
  readonly deadline: Deadline;
  readonly memoryBytes: number;
  readonly #poll: (() => void) | undefined;
  readonly #isLookDue = every();
  readonly #isPauseDue = every();

  constructor(options: BudgetOptions = {}, deadline: Deadline = deadlineIn(options.timeoutSeconds ?? null)) {
    this.signal = options.signal ?? new AbortController().signal;
    this.deadline = deadline;
    this.memoryBytes = options.memoryBytes ?? Infinity;
    this.#poll = options.poll;
  }

  /** Returns the budget of a part that starts now. Its `due` and `look` count the work of the calling task, so each
   *  search takes a child of its own. */
  child(share: Share = {}): Budget {
    const { timeShare, workSeconds, memoryBytes = this.memoryBytes } = share;
    const left = this.deadline.left();
    const seconds = timeShare === undefined || left === null ? share.timeoutSeconds : left * timeShare;
    const counted = workSeconds === undefined ? this.signal : signalAfterWork(this.signal, workSeconds);
    const signal =
      share.signal === undefined ? counted : linkedSignal(counted, share.signal, yielders.get(share.signal));
    const deadline = seconds === undefined ? this.deadline : deadlineIn(seconds);
    return new Budget({ signal, memoryBytes, poll: this.#poll }, deadline);
  }

  /** Returns why it is spent, or null. The end of the counted work is an interruption. */
  spent(): "interrupted" | "timeout" | null {
    return this.signal.aborted ? "interrupted" : this.deadline.expired() ? "timeout" : null;
  }

  /** Returns the time until the deadline, at least 1; Infinity without a time limit. */
  millisecondsLeft(): number {
    return (this.deadline.left() ?? Infinity) * 1000;
  }

  /** Whether messages have waited for long enough, so that it is time to call `pause`. */
  get due(): boolean {
    return this.#isPauseDue();
  }

  /** Lets messages in, such as an interruption. */
  async pause(bytes: number): Promise<void> {
    await checkpoint(this.signal);
    this.check(bytes);
  }

  /** The same where nothing can wait; it does nothing until it is due. */
  look(bytes: number): void {
    if (!this.#isLookDue()) return;
    this.#poll?.();
    this.check(bytes);
  }

  check(bytes: number): void {
    const limit = this.spent() ?? (bytes > this.memoryBytes ? "memory" : null);
    if (limit !== null) throw new LimitReached(limit);
  }
}

/** Returns a signal that is aborted with `signal`, or after so many work seconds of the calling task. */
function signalAfterWork(signal: AbortSignal, seconds: number): AbortSignal {
  const { observers } = currentAccount();
  const worked = workwatch();
  const spent = new AbortController();
  const expire = (): void => {
    if (worked() < seconds && !signal.aborted) return;
    observers.delete(expire);
    spent.abort();
  };
  if (seconds < Infinity) observers.add(expire);
  return linkedSignal(signal, spent.signal);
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
