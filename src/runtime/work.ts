/**
 * NOTE(work): effort is counted instead of timed, so that a run does the same under any load. The unit is the tick, as
 * in CaDiCaL: each hot loop spends a fixed number per unit of its work (`ticks` in `tuning.ts`). The count is module
 * state, one per thread, so that a hot loop pays one subtraction and needs no parameter.
 *
 * A work second is this many ticks, about one second on an idle core.
 */
export const ticksPerSecond = 40_000_000;

/**
 * Ticks between two settlements. A settlement charges the accounts and calls their observers, which expire budgets and
 * pause workers.
 */
export const quantum = 100_000;

/** The counted work of one task, including the tasks that it runs in the same thread. */
export class Account {
  readonly parent: Account | null;
  ticks = 0;
  /** The number of calls of `muteWork` that are in force. */
  mutes = 0;
  /** The ticks that were not charged because of those calls. */
  mutedTicks = 0;
  /** See `capWork`; in the unit of `ticksSpent`. */
  cap = Infinity;
  /** A list, since an observer may come and go with each state: a long-lived `Set` would then fill the old generation
   *  with its discarded tables. */
  readonly #observers: (() => void)[] = [];

  constructor(parent: Account | null) {
    this.parent = parent;
  }

  /** Calls `observer` at each settlement, until the returned function is called. It may block the thread, or throw to
   *  abandon the work. */
  observe(observer: () => void): () => void {
    const observers = this.#observers;
    observers.push(observer);
    return () => {
      const index = observers.lastIndexOf(observer);
      if (index >= 0) observers.splice(index, 1);
    };
  }

  /** Calls the current observers, which may remove themselves. */
  notify(): void {
    for (const observer of [...this.#observers]) observer();
  }
}

let current = new Account(null);
/** Counts down to the next settlement. `period - left` ticks are spent, but not yet charged to an account. */
const meter = { left: quantum, period: quantum };

/** Counts work; `ticks` is a non-negative integer. Work of a known size is best counted before it is done. */
export function spend(ticks: number): void {
  meter.left -= ticks;
  if (meter.left < 0) settle();
}

/** Like `spend`, but in work seconds, such as those that another thread reports. */
export function spendSeconds(seconds: number): void {
  // bypass the meter, which V8 keeps fast only as long as it holds small integers
  for (let account: Account | null = current; account !== null; account = account.parent)
    account.ticks += Math.round(seconds * ticksPerSecond);
  settle();
}

function settle(): void {
  charge();
  for (let account: Account | null = current; account !== null; account = account.parent) account.notify();
}

/** Moves the meter's ticks to the current account and its ancestors, and resets the meter. */
function charge(): void {
  const room = roomOf(current);
  const spent = Math.min(meter.period - meter.left, room + 1);
  if (current.mutes > 0) current.mutedTicks += spent;
  else for (let account: Account | null = current; account !== null; account = account.parent) account.ticks += spent;
  meter.left = meter.period = Math.min(quantum, roomOf(current)) | 0;
}

/** Returns the ticks up to the cap. One that is exceeded no longer counts, so that the unwinding code may do work. */
function roomOf({ cap, ticks, mutedTicks }: Account): number {
  return ticks + mutedTicks > cap ? Infinity : cap - ticks - mutedTicks;
}

/** Calls `onExceeded` from the very `spend` that exceeds so many further ticks, muted or not, and at each settlement
 *  after it, until the returned function is called. That `spend` is charged only up to the cap. For synchronous code. */
export function capWork(maxTicks: number, onExceeded: () => void): () => void {
  const [account, outer, cap] = [current, current.cap, ticksSpent() + maxTicks];
  account.cap = Math.min(outer, cap);
  if (maxTicks < meter.left) [meter.period, meter.left] = [meter.period - meter.left + maxTicks, maxTicks];
  const stop = account.observe(() => (account.ticks + account.mutedTicks > cap ? onExceeded() : undefined));
  return () => {
    stop();
    account.cap = outer;
  };
}

/** Returns the account that `spend` charges. */
export const currentAccount = (): Account => current;

/** Calls `observer` at each settlement of the calling task, until the returned function is called. */
export const observeWork = (observer: () => void): (() => void) => current.observe(observer);

/** Charges work to `account` from now on. */
export function switchTo(account: Account): void {
  charge();
  current = account;
  meter.left = meter.period = Math.min(quantum, roomOf(account)) | 0;
}

/** Returns the exact ticks of the current account or of one of its ancestors. */
export const ticksOf = (account: Account): number =>
  account.ticks + (current.mutes > 0 ? 0 : meter.period - meter.left);

/** Returns a count that grows with each `spend`, muted or not. Only differences within synchronous code have a
 *  meaning. */
export const ticksSpent = (): number => current.ticks + current.mutedTicks + meter.period - meter.left;

/** Stops charging the calling task for `spend` until the returned function is called. For work whose amount depends on
 *  timing: the caller charges an estimate with `spendSeconds` instead. */
export function muteWork(): () => void {
  const account = current;
  charge();
  account.mutes++;
  return () => {
    charge();
    account.mutes--;
  };
}

/**
 * Runs a synchronous computation that belongs to no task, such as decoding a message. Unlike `muteWork`, it affects
 * neither `every` nor the next settlement of the running task.
 */
export function uncounted<T>(run: () => T): T {
  const outer = current;
  const { left, period } = meter;
  current = new Account(null);
  try {
    return run();
  } finally {
    current = outer;
    meter.left = left;
    meter.period = period;
  }
}
