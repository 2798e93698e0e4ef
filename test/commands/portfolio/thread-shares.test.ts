// How `check` divides the processors among its strategies.
import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { type EngineName, engineNames } from "../../../src/commands/answer/index.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { type Forecast, silentReporter } from "../../../src/semantics/verdict/report.ts";
import { joinCoverage, noCoverage } from "../../../src/semantics/verdict/walk-coverage.ts";
import { runCheckPortfolio } from "../../../src/commands/portfolio/check-portfolio.ts";
import type { StrategyExecutor } from "../../../src/commands/portfolio/executors.ts";
import { requestOf } from "../../../src/commands/portfolio/plan-check.ts";
import { outlookOfSearch, outlookOfWalks } from "../../../src/commands/portfolio/outlook.ts";
import { decide } from "../../../src/commands/portfolio/policy.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { evidenceFor } from "../../earned.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { nodes } from "../../soundness/model-of-lines.ts";

/** A model with `size` nodes. With more than four, the proof also tries a smaller model. */
const withNodes = (size: number): Problem =>
  problemOf(
    "---- MODULE M ----\nCONSTANT Node\nVARIABLE x\nInit == x \\in Node\nNext == x' \\in Node\n====",
    `INIT Init NEXT Next CONSTANT ${nodes(size)}`,
  );
const [small, large] = [withNodes(3), withNodes(7)];

const threadsOf = (name: EngineName, problem: Problem, workers: number) =>
  strategies[name].threadsOf?.(workers, problem, {}) ?? 1;

interface Threads {
  /** The mean number of threads of the explicit search in the last five seconds. */
  readonly explicit: number;
  /** The maximum number of threads that were busy at once. */
  readonly maxBusy: number;
}

/**
 * Simulates `check` on `workers` processors for ten seconds. The explicit search reports this forecast, and the
 * strategies in `ending` give up immediately.
 */
async function simulate(
  workers: number,
  forecast: Omit<Forecast, "states">,
  ending: readonly EngineName[] = [],
): Promise<Threads> {
  const tick = 0.01; // seconds
  const tasks: { name: string; threads: number; work: (threads: number) => void }[] = [];
  const executor: StrategyExecutor = ({ name }, listener) => {
    let worked = 0;
    const work = (threads: number) => {
      worked += tick * (name === "explore" ? threads : 1);
      listener.worked(worked);
    };
    const task = { name, threads: 0, work };
    const progress = { depth: 0, seconds: 0, terms: 0, forecast: { states: 1, ...forecast } };
    const outlook = outlookOfSearch(progress, 0, { trend: "open" });
    if (name === "explore" && outlook !== undefined) listener.emit({ kind: "outlook", outlook }, 0);
    if (ending.some((one) => one === name)) {
      listener.emit(
        { kind: "answer", answer: evidenceFor({ kind: "unknown", depth: -1, reason: "memory", detail: "" }) },
        0,
      );
      listener.ended();
    } else tasks.push(task);
    const allow = (seconds: number, threads = 1) => {
      task.threads = seconds > 0 ? threads : 0;
    };
    return { isInline: false, allow, stop: async () => {} };
  };
  const abort = new AbortController();
  const done = runCheckPortfolio({
    requests: engineNames.map((name) => requestOf(name, { options: {} }, threadsOf(name, large, workers))),
    objective: { options: { timeoutSeconds: 1000 } },
    hidesStates: false,
    executor,
    workers,
    run: { budget: new Budget({ signal: abort.signal }), reporter: silentReporter },
  });
  let explicit = 0;
  let maxBusy = 0;
  for (let time = 0; time < 10; time += tick) {
    // let the scheduler react
    for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
    const working = tasks.filter(({ threads }) => threads > 0).map((task) => ({ ...task }));
    const busy = working.reduce((sum, { threads }) => sum + threads, 0);
    maxBusy = Math.max(maxBusy, busy);
    for (const { name, threads, work } of working) {
      if (name === "explore" && time >= 5) explicit += (threads * tick) / 5;
      work(threads);
    }
  }
  abort.abort();
  await done;
  return { explicit, maxBusy };
}

test.each([
  [8, 6],
  [2, 1.5],
])("of %d threads, a converging explicit search gets at least %d", async (workers, minThreads) => {
  const { explicit, maxBusy } = await simulate(workers, { seconds: 5, trend: "converging", threads: workers });
  expect(explicit).toBeGreaterThanOrEqual(minThreads);
  expect(maxBusy).toBe(workers);
});

test("an explicit search with no end in sight gets the threads that the others cannot use", async () => {
  const { explicit, maxBusy } = await simulate(16, { seconds: 1000, trend: "growing", threads: 16 });
  // the walks hold four threads, and each of the other four engines one
  expect(Math.round(explicit)).toBe(8);
  expect(maxBusy).toBe(16);
});

test("if only the bound matters, the bounded search starts alone and keeps its thread", () => {
  const options = { length: 10, looksBeyond: false };
  const runners = (["bounded", "explore", "walks"] as const).map((name, id) => {
    const outlook = { trend: name === "explore" ? "finishing" : "open" } as const;
    return { ...requestOf(name, { options }), id, hasStarted: false, outlook, outlookAt: 0 };
  });
  const unstarted = runners.map((runner) => ({ ...runner, outlook: { trend: "open" } as const }));
  const areRunning = (seconds: number) => [...decide(unstarted, seconds, 2).weights.values()].map((w) => w > 0);
  expect(areRunning(0.5)).toEqual([true, false, false]);
  expect(areRunning(1.5)).toEqual([true, true, true]);
  const [bounded, explore, walks] = decide(runners, 5, 2).weights.values();
  expect(bounded).toBeGreaterThan(explore + walks);
});

test.each([
  [undefined, true],
  [10, false],
])("with the length %s, chained layers lead if a thread of the walks guesses integers: %s", (length, leads) => {
  const thread = { ...noCoverage, guided: { cells: 1, isGrowing: true } };
  const coverage = joinCoverage([thread, { ...thread, guessesIntegers: true }]);
  const open = { trend: "open" } as const;
  const ofWalks = outlookOfWalks({ depth: 0, seconds: 0, terms: 0, coverage }, 0, open) ?? open;
  const runners = engineNames.map((name, id) => {
    const outlook = name === "walks" ? ofWalks : open;
    return { ...requestOf(name, { options: { length } }), id, hasStarted: true, outlook, outlookAt: 0 };
  });
  expect(decide(runners, 1, 2).leader === "chained").toBe(leads);
});

test("the proof holds at most the two threads that it can use", () => {
  const counts = [1, 2, 5, 6, 16, 64];
  expect(counts.map((workers) => threadsOf("proof", large, workers))).toEqual([1, 1, 1, 2, 2, 2]);
});

test("the bounded search holds one thread, and so does a proof without a smaller model", () => {
  expect([threadsOf("bounded", large, 64), threadsOf("proof", small, 64)]).toEqual([1, 1]);
});

test("an explicit search with no end in sight keeps its first share, until the others end", async () => {
  const forecast = { seconds: 1e9, trend: "growing", threads: 2 } as const;
  // its weight is 3 of 11.65
  expect((await simulate(2, forecast)).explicit).toBeCloseTo(0.51, 1);
  expect((await simulate(2, forecast, ["bounded", "walks", "proof", "chained", "diagrams"])).explicit).toBeGreaterThan(
    1.9,
  );
});
