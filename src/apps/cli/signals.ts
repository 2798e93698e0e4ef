import { stopwatch } from "../../runtime/clock.ts";

/**
 * The two stages of Ctrl-C. The first aborts `soon`: the run should end with a verdict of its own. The second aborts
 * `now`: the run is killed, and its partial result is reported.
 */
export interface Signals {
  readonly soon: AbortSignal;
  readonly now: AbortSignal;
}

/**
 * Signals within this interval count as one Ctrl-C: npx forwards to its child a signal that the terminal has already
 * sent to both.
 */
const debounceMilliseconds = 150;

/**
 * Handles Ctrl-C, SIGTERM and SIGHUP (a closed terminal) for the whole life of the process, so that none of them can
 * end it between finding a result and printing it. A third signal exits the process if the result is printed, that is,
 * if `process.exitCode` is set.
 */
export function listenForSignals(): Signals {
  const soon = new AbortController();
  const now = new AbortController();
  const elapsed = stopwatch();
  let lastSignalTime = -Infinity;
  const listener = (): void => {
    const time = elapsed() * 1000;
    if (time - lastSignalTime < debounceMilliseconds) return;
    lastSignalTime = time;
    if (!soon.signal.aborted) soon.abort();
    else if (!now.signal.aborted) now.abort();
    else if (process.exitCode !== undefined) process.exit();
  };
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(name, listener);
  return { soon: soon.signal, now: now.signal };
}
