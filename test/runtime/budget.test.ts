// Budgets and their children.
import { expect, test } from "vitest";
import { Budget, LimitReached, spendSeconds } from "../../src/runtime/index.ts";

test("a child is spent by its own work or signal, and its parent is not", () => {
  const parent = new Budget();
  const stop = new AbortController();
  const counted = parent.child({ workSeconds: 2 });
  const stopped = parent.child({ signal: stop.signal });
  spendSeconds(1);
  expect([counted.spent(), stopped.spent()]).toEqual([null, null]);
  spendSeconds(1.5);
  stop.abort();
  expect([counted.spent(), stopped.spent(), parent.spent()]).toEqual(["interrupted", "interrupted", null]);
});

test("a child inherits the deadline, the memory and the cancellation", () => {
  const stop = new AbortController();
  const child = new Budget({ timeoutSeconds: 0, memoryBytes: 10, signal: stop.signal }).child({ workSeconds: 1e9 });
  expect(child.spent()).toBe("timeout");
  const untimed = child.child({ timeoutSeconds: null });
  untimed.check(10);
  expect(() => untimed.check(11)).toThrow(new LimitReached("memory"));
  stop.abort();
  expect(child.spent()).toBe("interrupted");
});

test("a time share is a fraction of the remaining time, and unlimited without a deadline", () => {
  // a quarter of 4e6 seconds is 1e9 milliseconds; the limit is so large that the test's own time does not matter
  const quarter = new Budget({ timeoutSeconds: 4e6 }).child({ timeShare: 1 / 4 });
  expect(quarter.millisecondsLeft() / 1e9).toBeCloseTo(1);
  expect(new Budget().child({ timeShare: 1 / 4 }).millisecondsLeft()).toBe(Infinity);
});
