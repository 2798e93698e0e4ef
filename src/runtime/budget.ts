import { type Deadline, deadlineIn } from "./clock.ts";
import { interrupts, shortened } from "./interruptions.ts";
import { LimitReached } from "./limit-reached.ts";
import { nextTurn } from "./next-turn.ts";
import { tuning } from "./tuning.ts";
import { currentAccount, observeWork, ticksOf, ticksPerSecond } from "./work.ts";

/** Starts a stopwatch for counted work. The result returns the work seconds that the calling task has done since. */
export function workwatch(): () => number {
  const account = currentAccount();
  const start = ticksOf(account);
  return () => (ticksOf(account) - start) / ticksPerSecond;
}

/** Returns a function that returns true once per `seconds` of counted work, muted work included. The default is the
 *  interval at which a long computation should await a `checkpoint`. */
export function every(seconds: number = tuning.scheduler.slice): () => boolean {
  const account = currentAccount();
  const totalTicks = (): number => ticksOf(account) + account.mutedTicks;
  const interval = Math.round(seconds * ticksPerSecond);
  let due = totalTicks() + interval;
  return () => {
    if (totalTicks() < due && !interrupts("pause")) return false;
    due = totalTicks() + interval;
    return true;
  };
}

/** The limits of a run. An absent one does not apply. */
export interface BudgetOptions {
  /** Wall-clock seconds from now. */
  readonly timeoutSeconds?: number | null;
  /** The memory for the states of a search. */
  readonly memoryBytes?: number;
  readonly signal?: AbortSignal;
  /** Handles pending messages, which may abort the signal, without blocking. */
  readonly poll?: () => void;
}

/** The limits of a part of a run. An absent one is inherited; `signal` applies in addition to the parent's. */
export interface Share extends Omit<BudgetOptions, "poll"> {
  /** A fraction of the remaining time; replaces `timeoutSeconds`. */
  readonly timeShare?: number;
  /** A limit on the counted work of the calling task, from now on. */
  readonly workSeconds?: number;
}

/**
 * The limits that can end a computation early: cancellation, the user's time limit, counted work and memory. A run has
 * one budget, and passes it or a `child` to its parts.
 *
 * A search enforces it with `pause` in asynchronous code, or with `look` in synchronous code. Both take the bytes of
 * memory in use, and throw `LimitReached`.
 */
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
    const workLimited = workSeconds === undefined ? this.signal : signalAfterWork(this.signal, workSeconds);
    const signal =
      share.signal === undefined ? workLimited : linkedSignal(workLimited, share.signal, yielders.get(share.signal));
    const deadline = seconds === undefined ? this.deadline : deadlineIn(seconds);
    return new Budget({ signal, memoryBytes, poll: this.#poll }, deadline);
  }

  /** Returns why the budget is spent, or null. Running out of counted work counts as an interruption. */
  spent(): "interrupted" | "timeout" | null {
    if (this.signal.aborted) return "interrupted";
    return this.deadline.expired() ? "timeout" : null;
  }

  /** Returns the time until the deadline, at least 1; Infinity without a time limit. */
  millisecondsLeft(): number {
    return (this.deadline.left() ?? Infinity) * 1000;
  }

  /** Whether enough work has been done that `pause` should be called. Reading true starts the next interval. */
  get due(): boolean {
    return this.#isPauseDue();
  }

  /** Yields to the event loop, so that an interruption can arrive, and then checks the limits. */
  async pause(bytes: number): Promise<void> {
    await checkpoint(this.signal);
    this.check(bytes);
  }

  /** Checks the limits in synchronous code, which cannot yield. Cheap: it does nothing until a check is due. */
  look(bytes: number): void {
    if (!this.#isLookDue()) return;
    this.#poll?.();
    this.check(bytes);
  }

  /** Checks the limits now, and throws `LimitReached` if one is reached. */
  check(bytes: number): void {
    const limit = this.spent() ?? (bytes > this.memoryBytes || interrupts("memory") ? "memory" : null);
    if (limit !== null) throw new LimitReached(limit);
  }
}

/** Returns a signal that is aborted with `signal`, or after the calling task has done `seconds` of work. */
function signalAfterWork(signal: AbortSignal, seconds: number): AbortSignal {
  const workSeconds = workwatch();
  const spent = new AbortController();
  if (seconds < Infinity) {
    const end = Math.min(seconds, shortened("budget", Infinity) / ticksPerSecond);
    const stop = observeWork(() => {
      if (workSeconds() < end && !signal.aborted) return;
      stop();
      spent.abort();
    });
  }
  return linkedSignal(signal, spent.signal);
}

/** For the signal of each task, the function that yields to the other tasks of its thread. */
const yielders = new WeakMap<AbortSignal, () => Promise<void>>();

/**
 * Keeps source signals alive. Node holds those of `AbortSignal.any` weakly, so an unreferenced timeout would never
 * fire.
 */
const sources = new WeakMap<AbortSignal, readonly AbortSignal[]>();

/** Like `AbortSignal.any`, but the result keeps the yielder of `signal`, so `checkpoint` still suspends its task. */
export function linkedSignal(signal: AbortSignal, other: AbortSignal, yielder = yielders.get(signal)): AbortSignal {
  const linked = AbortSignal.any([signal, other]);
  sources.set(linked, [signal, other]);
  if (yielder !== undefined) yielders.set(linked, yielder);
  return linked;
}

/**
 * Yields to the event loop for messages and Ctrl-C, and suspends the task of `signal` while other tasks of its thread
 * run. Long computations await it at intervals of counted work: see `every`.
 */
export function checkpoint(signal: AbortSignal | undefined): Promise<void> {
  const yieldThread = (signal && yielders.get(signal)) ?? nextTurn;
  return yieldThread();
}
