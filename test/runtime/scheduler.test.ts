// The scheduler orders events by counted work, not by wall time.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Listener, Running } from "../../src/runtime/executor.ts";
import { Budget, checkpoint, linkedSignal, spend, ticksPerSecond, workwatch } from "../../src/runtime/index.ts";
import { runInline } from "../../src/runtime/run-inline.ts";
import { Scheduler } from "../../src/runtime/scheduler.ts";

const never = new AbortController().signal;
const work = (seconds: number) => spend(Math.round(seconds * ticksPerSecond));

/** Simulates a worker that does `speed` work seconds per turn of the event loop. It emits each number in `events` once
 *  it has done that much work, and ends after the last. */
function worker(events: readonly number[], speed: number, listener: Listener<number>): Running {
  const left = events.toSorted((a, b) => a - b);
  let worked = 0;
  let isAllowed = false;
  let isStopped = false;
  const turn = () => {
    if (isStopped) return;
    if (isAllowed) {
      worked += speed;
      while (left[0] < worked) for (const at of left.splice(0, 1)) listener.emit(at, at);
      if (left.length === 0) return listener.ended();
      listener.worked(worked);
    }
    setImmediate(turn);
  };
  setImmediate(turn);
  return { isInline: false, allow: (seconds) => (isAllowed = seconds > 0), stop: async () => void (isStopped = true) };
}

test("events and the end of a run do not depend on the speed of the workers, or on an early start", async () => {
  const hundredths = (max: number) => fc.integer({ min: 1, max }).map((n) => n / 100);
  const task = fc.record({
    events: fc.array(hundredths(150), { minLength: 1, maxLength: 4 }),
    weight: hundredths(100),
    delay: hundredths(50),
    speeds: fc.tuple(hundredths(40), hundredths(40)),
  });
  await fc.assert(
    fc.property(
      fc.array(task, { minLength: 2, maxLength: 4 }),
      fc.integer({ min: 1, max: 4 }),
      async (tasks, workers) => {
        // runs the tasks at their first or second speed, until five events are delivered
        const logOf = async (speedIndex: number) => {
          const log: string[] = [];
          const scheduler = new Scheduler<number>({ workers, budget: new Budget() });
          for (const [i, { events, weight, delay, speeds }] of tasks.entries())
            scheduler.add({
              weight: () => (i === 0 || scheduler.seconds >= delay ? weight : 0),
              mayRunAhead: () => speedIndex === 1,
              start: (listener) => worker(events, speeds[speedIndex], listener),
              onEvent: (event) => log.push(`${scheduler.seconds}: ${event} of ${i}`),
            });
          await scheduler.run(() => (log.length >= 5 ? 0 : Infinity));
          return log;
        };
        const log = await logOf(0);
        expect(log.length).toBeGreaterThanOrEqual(2);
        expect(await logOf(1)).toEqual(log);
      },
    ),
  );
});

test("Ctrl-C delivers the events of a worker that ran ahead of a stalled one", async () => {
  const abort = new AbortController();
  const scheduler = new Scheduler<number>({ workers: 2, budget: new Budget({ signal: abort.signal }) });
  const seen: number[] = [];
  const common = { weight: () => 1, onEvent: (event: number) => seen.push(event) };
  // the first worker has speed 0, so the round of the second one's event is never reached
  scheduler.add({ ...common, start: (listener) => worker([1], 0, listener) });
  scheduler.add({ ...common, start: (listener) => worker([9], 1, { ...listener, ended: () => abort.abort() }) });
  await scheduler.run(() => Infinity);
  expect(seen).toEqual([9]);
});

test("inline tasks share the thread by weight, and a budget counts only the work of its own task", async () => {
  const scheduler = new Scheduler<string>({ workers: 1, budget: new Budget() });
  const log: string[] = [];
  const body = async (emit: (event: string) => void, own: AbortSignal) => {
    const { signal } = new Budget({ signal: own }).child({ workSeconds: 3 });
    const worked = workwatch();
    while (!signal.aborted) {
      work(0.01);
      await checkpoint(signal);
    }
    emit(worked().toFixed(1));
  };
  for (const weight of [1, 3])
    scheduler.add({
      weight: () => weight,
      start: (listener) => runInline(body, listener, never),
      onEvent: (worked) => log.push(`weight ${weight}: ${worked} after ${Math.round(scheduler.seconds)}`),
    });
  const total = workwatch();
  await scheduler.run(() => Infinity);
  // with three quarters of the thread, 3 work seconds take 4; the other task then does its remaining 2 alone
  expect(log).toEqual(["weight 3: 3.0 after 4", "weight 1: 3.0 after 6"]);
  expect(total()).toBeCloseTo(6, 1);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  "a remote event after round %i is delivered, though its task never works",
  async (round) => {
    let listener: Listener<string> | undefined;
    let rounds = 0;
    const betweenRounds = async () => (++rounds === round ? listener?.emit("error") : undefined);
    const budget = new Budget({ signal: linkedSignal(never, never, betweenRounds) });
    const scheduler = new Scheduler<string>({ workers: 2, budget });
    const events: string[] = [];
    const start = (own: Listener<string>): Running => {
      listener = own;
      setImmediate(() => rounds < round && own.emit("error")); // the schedule is already waiting
      return { isInline: false, allow: () => {}, stop: async () => {} };
    };
    scheduler.add({ start, weight: () => 1, onEvent: (event) => events.push(event) });
    await scheduler.run(() => (events.length > 0 ? 0 : Infinity));
    expect(events).toEqual(["error"]);
  },
);

test("a worker that may run ahead starts before it has a weight", async () => {
  const scheduler = new Scheduler<number>({ workers: 2, budget: new Budget() });
  const log: string[] = [];
  scheduler.add({ weight: () => 1, start: (listener) => worker([2], 0.1, listener), onEvent: () => log.push("other") });
  scheduler.add({
    weight: () => (scheduler.seconds >= 3 ? 1 : 0),
    mayRunAhead: () => true,
    start: (listener) => {
      log.push("start");
      return worker([0.1], 0.1, listener);
    },
    onEvent: () => log.push("own"),
  });
  await scheduler.run(() => Infinity);
  expect(log).toEqual(["start", "other", "own"]);
});
