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

/** The events of a task that has finished within its trial. */
interface Trial<Event> {
  readonly events: readonly Event[];
  /** Whether it ran on a stack that may be smaller than a worker's, so that a worker may get further. */
  readonly isShallow: boolean;
}

/** Identifies the trial that the running code belongs to. */
const currentTrial = asyncVariable<symbol>();

/**
 * Runs a task in this thread for `seconds` of work, so that a small task needs no worker. The task is abandoned by an
 * exception from `spend`, which must not hit a concurrent call of the library. Returns null if it was abandoned,
 * and in a browser, which cannot tell the two apart.
 */
export async function trial<Event>(
  seconds: number,
  body: Body<Event>,
  signal: AbortSignal,
): Promise<Trial<Event> | null> {
  if (isDedicated) return runLimited(seconds, body, signal, () => true);
  // From a turn of its own to its next checkpoint, the task awaits nothing that lets another call run.
  await nextTurn();
  const token = Symbol();
  const isOwn = (): boolean => currentTrial.getStore() === token;
  return currentTrial.run(token, async () => (isOwn() ? runLimited(seconds, body, signal, isOwn) : null));
}

/** `isOwn` tells whether the running code belongs to the task. */
async function runLimited<Event>(
  seconds: number,
  body: Body<Event>,
  signal: AbortSignal,
  isOwn: () => boolean,
): Promise<Trial<Event> | null> {
  const events: Event[] = [];
  let outer = currentAccount();
  const own = new Account(outer);
  let isAbandoned = false;
  let isLastPeriod = false;
  const afterPeriod = (): void => {
    if (!isOwn()) return;
    isAbandoned ||= isLastPeriod || !hasFrames(deepStack);
    if (isAbandoned) abandon(own);
    isLastPeriod = true;
    limit.lift();
    limit = limitWork(own, deepSeconds * ticksPerSecond, afterPeriod);
  };
  let limit = limitWork(own, seconds * ticksPerSecond, afterPeriod);
  const yieldThread = async (): Promise<void> => {
    switchTo(outer);
    await nextTurn();
    outer = currentAccount();
    switchTo(own);
  };
  const emit = (event: Event): void => void events.push(event);
  switchTo(own);
  await body(emit, linkedSignal(signal, signal, yieldThread)).finally(() => {
    limit.lift();
    switchTo(outer);
  });
  return isAbandoned ? null : { events, isShallow: !isDedicated };
}

/** A task with this many calls on its stack gets this many further work seconds. It is probably in an endless recursion,
 *  and overflowing the stack takes seconds of garbage collection, which each worker would spend again. */
const deepStack = 5000;
const deepSeconds = 1;

function hasFrames(count: number): boolean {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = count;
  const { stack = "" } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return stack.split("\n").length > count;
}

/** Starts a task that only repeats the events of its finished trial. */
export function replayTrial<Event>(events: readonly Event[], listener: Listener<Event>): Running {
  for (const event of events) listener.emit(event, 0);
  listener.ended();
  return { isInline: true, allow: () => {}, stop: async () => {} };
}
