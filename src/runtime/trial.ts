import type { Listener, Running } from "./executor.ts";
import { Account, currentAccount, OutOfWork, switchTo, ticksPerSecond } from "./work.ts";

let isDedicated = false;

/** Declares that this thread runs one command at a time, with a deep stack, and that its death is supervised. */
export function dedicateThread(): void {
  isDedicated = true;
}

/** Runs a task in this thread for so many work seconds, to save a small one the start of a worker. Returns a way to
 *  start it that replays its events, or null if it needs more. It is abandoned by an exception from `spend`, which
 *  would hit unrelated work too, so the result is always null in a thread that is not dedicated. */
export async function trial<Event>(
  seconds: number,
  body: (emit: (event: Event) => void) => Promise<void>,
): Promise<((listener: Listener<Event>) => Running) | null> {
  if (!isDedicated) return null;
  const outer = currentAccount();
  const own = new Account(outer);
  const isSpent = (): boolean => own.ticks > seconds * ticksPerSecond;
  own.observers.add(() => {
    if (isSpent()) throw new OutOfWork();
  });
  const events: Event[] = [];
  switchTo(own);
  await body((event) => events.push(event)).finally(() => switchTo(outer));
  if (isSpent()) return null;
  return (listener) => {
    for (const event of events) listener.emit(event, 0);
    listener.ended();
    return { isInline: true, allow: () => {}, stop: async () => {} };
  };
}
