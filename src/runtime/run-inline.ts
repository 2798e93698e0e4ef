import { linkedSignal } from "./budget.ts";
import type { Listener, Running } from "./executor.ts";
import { nextTurn } from "./next-turn.ts";
import { Account, currentAccount, switchTo, ticksOf, ticksPerSecond } from "./work.ts";

/** A computation that reports by events, failures included: it never rejects. */
export type Body<Event> = (emit: (event: Event) => void, signal: AbortSignal) => Promise<void>;

/**
 * Runs `body` in this thread as a coroutine, which is suspended at the first `checkpoint` after its allowance is used
 * up. It keeps the thread while it awaits anything else, such as Z3, so all work until its suspension is its own.
 */
export function runInline<Event>(body: Body<Event>, listener: Listener<Event>, signal: AbortSignal): Running {
  // Counted work is charged to the current account, which therefore changes at every switch to and from the task.
  const outer = currentAccount();
  const account = new Account(outer);
  const worked = (): number => ticksOf(account) / ticksPerSecond;
  const stopped = new AbortController();
  const suspended: (() => void)[] = []; // the functions that resume the task
  let allowed = 0; // its allowance: the total work seconds that it may do
  let done: Promise<void> | null = null; // null until it has started
  let isOver = false;
  const finish = (): void => {
    isOver = true;
    switchTo(outer);
    listener.ended();
  };
  const start = (): Promise<void> => {
    const emit = (event: Event): void => listener.emit(event, worked());
    return body(emit, linkedSignal(signal, stopped.signal, yieldThread)).then(finish);
  };
  // called at each `checkpoint` of the task
  const yieldThread = (): Promise<void> => {
    if (isOver || worked() < allowed) return nextTurn();
    switchTo(outer);
    listener.worked(worked());
    return new Promise((resume) => suspended.push(resume));
  };
  const allow = (seconds: number): void => {
    if (isOver || seconds <= allowed) return;
    allowed = seconds;
    if (done === null || suspended.length > 0) switchTo(account);
    for (const resume of suspended.splice(0)) resume();
    done ??= start();
  };
  const stop = async (): Promise<void> => {
    if (done === null) return;
    stopped.abort();
    allow(Infinity); // it must run in order to notice the abort
    await done;
  };
  return { isInline: true, allow, stop };
}
