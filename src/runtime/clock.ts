import { timerMilliseconds } from "./timer-milliseconds.ts";

/** Starts a wall-clock stopwatch, in seconds. Use it only for reports: decisions use `workwatch`. */
export function stopwatch(): () => number {
  const start = performance.now();
  return () => (performance.now() - start) / 1000;
}

/** Returns the seconds since 1970. */
export const epochSeconds = (): number => Date.now() / 1000;

/** A time limit that the user has set. */
export interface Deadline {
  /** Returns the seconds that are left, or null without a limit. The result is at least a millisecond, because some
   *  solvers read 0 as no limit. */
  readonly left: () => number | null;
  readonly expired: () => boolean;
  /** Calls `action` when the time is over; returns a function that cancels that. */
  readonly onExpiry: (action: () => void) => () => void;
}

/** Returns a deadline `seconds` from now, or one that never expires for null. */
export function deadlineIn(seconds: number | null): Deadline {
  if (seconds === null) return { left: () => null, expired: () => false, onExpiry: () => () => {} };
  const elapsed = stopwatch();
  const left = (): number => Math.max(0.001, seconds - elapsed());
  const expired = (): boolean => elapsed() >= seconds;
  const onExpiry = (action: () => void): (() => void) => {
    let timer: ReturnType<typeof setTimeout>;
    // a timer may fire a little early, and cannot wait for more than 24 days
    const wait = (): void => {
      timer = setTimeout(() => (expired() ? action() : wait()), timerMilliseconds(left() * 1000));
    };
    wait();
    return () => clearTimeout(timer);
  };
  return { left, expired, onExpiry };
}

/** Returns the milliseconds since 1970. */
export const epochMilliseconds = (): number => Date.now();

/** Returns the start of this process, in milliseconds since 1970. */
export const processStart = (): number => Date.now() - Math.round(performance.now());

/**
 * Returns a signal that is aborted after `seconds`, a part of the user's time limit; never for null. It does not keep
 * the process alive.
 */
export const timeoutSignal = (seconds: number | null): AbortSignal =>
  seconds === null ? new AbortController().signal : AbortSignal.timeout(timerMilliseconds(Math.ceil(seconds * 1000)));

/** Calls `action` at this interval until the returned function is called. It does not keep the process alive. */
export function repeatEvery(seconds: number, action: () => void): () => void {
  const timer = setInterval(action, seconds * 1000);
  if (typeof timer === "object") timer.unref();
  return () => clearInterval(timer);
}
