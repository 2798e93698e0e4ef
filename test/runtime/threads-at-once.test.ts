// A run uses no more threads than processors, and gives the same result on any number of them.
import { afterEach, expect, test, vi } from "vitest";
import { processors } from "../../src/base/platform.node.ts";
import { explore } from "../../src/engines/bfs/explore.ts";
import type { StartHelper } from "../../src/engines/bfs/expansion/helper-thread.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { check, explore as exploreModel, simulate } from "../../src/index.ts";
import { Budget } from "../../src/runtime/index.ts";
import { Scheduler } from "../../src/runtime/scheduler.ts";
import { threadsAtOnce } from "../../src/runtime/threads-at-once.node.ts";
import { localHelpers } from "../engines/bfs/local-helpers.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

afterEach(() => void vi.unstubAllEnvs());

function onProcessors<T>(count: number | "", run: () => T): T {
  vi.stubEnv("TALUS_MAX_THREADS", String(count));
  return run();
}

test("the processors limit the threads, unless those are eager", () => {
  expect(onProcessors("", () => threadsAtOnce(100_000))).toBe(processors());
  expect(onProcessors(4, () => [threadsAtOnce(3), threadsAtOnce(28), threadsAtOnce(28, true)])).toEqual([3, 4, 28]);
  expect(() => onProcessors(0, () => threadsAtOnce(2))).toThrow("TALUS_MAX_THREADS takes a positive integer, not '0'");
});

/** Returns how many of eight tasks a scheduler lets run at once. */
async function maxRunning(isEager: boolean): Promise<number> {
  const scheduler = new Scheduler<never>({ workers: 8, isEager, budget: new Budget() });
  const running = new Set<number>();
  let max = 0;
  for (let task = 0; task < 8; task++)
    scheduler.add({
      weight: () => 1,
      onEvent: () => {},
      start: (listener) => ({
        isInline: false,
        stop: async () => {},
        allow(seconds) {
          if (seconds === 0 || running.has(task)) return;
          max = Math.max(max, running.add(task).size);
          setImmediate(() => running.delete(task) && listener.ended());
        },
      }),
    });
  await scheduler.run(() => Infinity);
  return max;
}

test("a scheduler runs one task for each processor", async () => {
  expect(await onProcessors(3, () => maxRunning(false))).toBe(3);
  expect(await onProcessors(3, () => maxRunning(true))).toBe(8);
});

test("a search starts one thread for each processor", async () => {
  const model = modelOfLines(
    ["VARIABLE x", "Init == x \\in 0..1199", "Next == x' = (x + 1200) % 3600"],
    "INIT Init NEXT Next",
  );
  const problem = pose(model).problem ?? expect.unreachable();
  const search = async (): Promise<{ threads: number; distinct: number }> => {
    const startHelper = vi.fn<StartHelper>(localHelpers(problem));
    const options = { ...plainOptions, workers: 4, startHelper, budget: new Budget() };
    const { distinct } = (await explore(problem, options, silentReporter)).details.search;
    return { threads: startHelper.mock.calls.length + 1, distinct };
  };
  for (const count of [1, 2, 16])
    expect(await onProcessors(count, search)).toEqual({ threads: Math.min(4, count), distinct: 3600 });
});

/** A violation that only some walks find, after 10 steps or more. */
const dials = modelOfLines(
  [
    "VARIABLE d",
    "Init == d = [i \\in 1..4 |-> 0]",
    "Next == \\E i \\in 1..4 : d' = [d EXCEPT ![i] = (@ + 1) % 7]",
    "Closed == d # <<3, 1, 4, 2>>",
  ],
  "INIT Init NEXT Next INVARIANT Closed",
);

test("the counted work of a search does not depend on the processors", async () => {
  const wide = modelOfLines(
    ["VARIABLE x", "Init == x \\in 0..19999", "Next == x' = (x + 20000) % 60000"],
    "INIT Init NEXT Next",
  );
  const work = async (): Promise<number> =>
    (await exploreModel(wide, { workers: 3 })).stats.workSeconds ?? expect.unreachable();
  expect(await onProcessors(2, work)).toBeCloseTo(await onProcessors(16, work), 2);
});

test.each([
  ["simulate", () => simulate(dials, { workers: 3, seed: 5, walks: 6000, minimize: "none" })],
  ["check", () => check(dials, { workers: 6, seed: 5, engines: ["bounded", "walks"], length: 10 })],
])("%s gives the same trace on 2 and on 16 processors", async (_, run) => {
  const [few, many] = [await onProcessors(2, run), await onProcessors(16, run)];
  expect(few.verdict.kind).toBe("violated");
  expect(many.verdict).toEqual(few.verdict);
  expect(many.engine).toBe(few.engine);
});
