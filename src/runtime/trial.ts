import { asyncVariable } from "./async-variable.node.ts";
import { linkedSignal } from "./budget.ts";
import type { Listener, Running } from "./executor.ts";
import { nextTurn } from "./next-turn.ts";
import type { Body } from "./run-inline.ts";
import { abandon, limitWork } from "./work-limit.ts";
import { Account, currentAccount, switchTo, ticksPerSecond } from "./work.ts";

let isDedicated = false;

/** Declares that this thread runs one command at a time, with the deep stack of a worker. */
export function dedicateThread(): void {
  isDedicated = true;
}

/** The events of a trial run, and whether the task finished within it. */
export interface Trial<Event> {
  readonly events: readonly Event[];
  readonly isFinished: boolean;
  /** Whether it ran on a stack that may be smaller than a worker's, so that a worker may get further. */
  readonly isShallow: boolean;
}

/** Whether a task that has emitted these events in `spent` work seconds is worth another period of its trial. */
type IsNearEnd<Event> = (events: readonly Event[], spent: number) => boolean;

/** Identifies the trial that the running code belongs to. */
const currentTrial = asyncVariable<symbol>();

/**
 * Runs a task in this thread for `seconds` of work, so that a small task needs no worker. The task is abandoned by an
 * exception from `spend`, which must not hit a concurrent call of the library. Returns null in a browser, which cannot
 * tell the two apart.
 */
export async function trial<Event>(
  seconds: number,
  body: Body<Event>,
  signal: AbortSignal,
  isNearEnd: IsNearEnd<Event> = () => false,
): Promise<Trial<Event> | null> {
  if (isDedicated) return { ...(await runLimited(seconds, body, signal, isNearEnd, () => true)), isShallow: false };
  // From a turn of its own to its next checkpoint, the task awaits nothing that lets another call run.
  await nextTurn();
  const token = Symbol();
  const isOwn = (): boolean => currentTrial.getStore() === token;
  return currentTrial.run(token, async () =>
    isOwn() ? { ...(await runLimited(seconds, body, signal, isNearEnd, isOwn)), isShallow: true } : null,
  );
}

/** `isOwn` tells whether the running code belongs to the task. */
async function runLimited<Event>(
  seconds: number,
  body: Body<Event>,
  signal: AbortSignal,
  isNearEnd: IsNearEnd<Event>,
  isOwn: () => boolean,
): Promise<Omit<Trial<Event>, "isShallow">> {
  const events: Event[] = [];
  let outer = currentAccount();
  const own = new Account(outer);
  let isAbandoned = false;
  let isLastPeriod = false;
  const afterPeriod = (): void => {
    if (!isOwn()) return;
    const isRenewed = isNearEnd(events, own.ticks / ticksPerSecond);
    isAbandoned ||= isLastPeriod || !(isRenewed || hasFrames(deepStack));
    if (isAbandoned) abandon();
    isLastPeriod = !isRenewed;
    limit.lift();
    limit = limitWork(own, (isRenewed ? 1 : deepExtension) * seconds * ticksPerSecond, afterPeriod);
  };
  let limit = limitWork(own, seconds * ticksPerSecond, afterPeriod);
  const yieldThread = async (): Promise<void> => {
    switchTo(outer);
    await nextTurn();
    outer = currentAccount();
    switchTo(own);
  };
  const emit = (event: Event): void => {
    if (!isAbandoned) events.push(event); // a later event only reports the abandonment
  };
  switchTo(own);
  await body(emit, linkedSignal(signal, signal, yieldThread)).finally(() => {
    limit.lift();
    switchTo(outer);
  });
  return { events, isFinished: !isAbandoned };
}

/** A task with this many calls on its stack gets this many times its work again. It is probably in an endless recursion,
 *  and overflowing the stack takes seconds of garbage collection, which each worker would spend again. */
const deepStack = 5000;
const deepExtension = 10;

function hasFrames(count: number): boolean {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = count;
  const { stack = "" } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return stack.split("\n").length > count;
}

/** Starts a task that only repeats the events of its finished trial. */
export function replayTrial<Event>({ events }: Trial<Event>, listener: Listener<Event>): Running {
  for (const event of events) listener.emit(event, 0);
  listener.ended();
  return { isInline: true, allow: () => {}, stop: async () => {} };
}
