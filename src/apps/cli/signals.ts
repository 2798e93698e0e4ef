import { stopwatch } from "../../runtime/clock.ts";

/** What a person wants of a run who presses Ctrl-C: that it ends soon, with a verdict of its own; then now, with what
 *  is known. */
export interface Signals {
  readonly soon: AbortSignal;
  readonly now: AbortSignal;
}

/** Signals that come closer together are one Ctrl-C: npx passes on to its child what the terminal has sent to both. */
const togetherMilliseconds = 150;

/** Takes over Ctrl-C, SIGTERM and SIGHUP (a terminal that was closed) for the whole life of the process, so that none
 *  of them can end it between finding something and saying so. The third one ends it when the result is out:
 *  `process.exitCode` is set by then. */
export function listenForSignals(): Signals {
  const soon = new AbortController();
  const now = new AbortController();
  const elapsed = stopwatch();
  let last = -Infinity;
  const listener = (): void => {
    const time = elapsed() * 1000;
    if (time - last < togetherMilliseconds) return;
    last = time;
    if (!soon.signal.aborted) soon.abort();
    else if (!now.signal.aborted) now.abort();
    else if (process.exitCode !== undefined) process.exit();
  };
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(name, listener);
  return { soon: soon.signal, now: now.signal };
}
