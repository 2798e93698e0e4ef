import { expect, test } from "vitest";
import { checkpoint, spendSeconds } from "../../src/runtime/index.ts";
import { sideTask } from "../../src/runtime/side-task.ts";

const { signal } = new AbortController();

// Before each `advance` the caller does 4 work seconds, so the side task's allowance of a quarter grows by 1. At the
// first one it does nothing, because the delay of 5 has not passed.
test.each<[workNeeded: number, progressAfterEachAdvance: readonly (number | "done")[]]>([
  [4, [0, 2, 3, "done", "done"]],
  [Infinity, [0, 2, 3, 4, 5]],
])("a side task that needs %d work seconds gets only its share", async (needed, expected) => {
  let spent = 0;
  let hasEnded = false;
  const compute = async (own: AbortSignal): Promise<string> => {
    for (; spent < needed && !own.aborted; spent++) {
      await checkpoint(own);
      spendSeconds(1);
    }
    hasEnded = true;
    return "done";
  };
  const task = sideTask(compute, { share: 0.25, delay: 5 }, signal);
  for (const progress of expected) {
    spendSeconds(4);
    expect((await task.advance()) ?? spent).toBe(progress);
  }
  await task.stop();
  expect(hasEnded).toBe(true);
});

test("the caller gets the error of a side task", async () => {
  const task = sideTask(() => Promise.reject(new Error("broken")), { share: 1, delay: 0 }, signal);
  spendSeconds(1);
  await expect(task.advance()).rejects.toThrow("broken");
});
