// Budgets and their children.
import { expect, test } from "vitest";
import { Budget, LimitReached, spendSeconds } from "../../src/runtime/index.ts";

test("a child is spent by its own work or signal, and its parent is not", () => {
  const [parent, stop] = [new Budget(), new AbortController()];
  const [counted, stopped] = [parent.child({ workSeconds: 2 }), parent.child({ signal: stop.signal })];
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

test("a share of the time is a fraction of what is left, and no limit where there is none", () => {
  expect(new Budget({ timeoutSeconds: 4e6 }).child({ timeShare: 1 / 4 }).millisecondsLeft() / 1e9).toBeCloseTo(1);
  expect(new Budget().child({ timeShare: 1 / 4 }).millisecondsLeft()).toBe(Infinity);
});
