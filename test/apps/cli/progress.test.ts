import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { lineProgress, liveProgress } from "../../../src/apps/cli/progress.ts";

let written = "";
let now = 0;
let width = 80;
const options = {
  length: 10,
  color: false,
  write: (text: string): void => {
    written += text;
  },
  overwrite: (text: string): void => {
    written += `<over>${text}`;
  },
  now: () => now,
  startedAt: 0,
  width: () => width,
};

beforeEach(() => {
  vi.useFakeTimers();
  written = "";
  now = 0;
});
afterEach(() => vi.useRealTimers());

test("lines for a pipe: one a finished step, and one every half minute", () => {
  const progress = lineProgress(options);
  progress.step({ depth: 0, seconds: 0.4, terms: 120, solver: "sat", done: true });
  progress.step({ depth: 1, seconds: 0.5, terms: 4120, phase: "solve", solver: "sat" });
  expect(written).toBe("step 0 of 10 · no error · 0.4 s · 120 terms · sat\n");
  now = 30_000;
  vi.advanceTimersByTime(30_000);
  progress.note("a note");
  progress.end();
  progress.step({ depth: 1, seconds: 31, terms: 4120, done: true });
  expect(written).toBe(
    "step 0 of 10 · no error · 0.4 s · 120 terms · sat\nstill at step 1 of 10 · solve · 30.0 s · 4,120 terms · sat\na note\n",
  );
});

test("an induction shows its obligation, and no step", () => {
  const progress = lineProgress({ ...options, length: null });
  progress.step({ depth: 1, seconds: 0.5, terms: 12, phase: "Inv => Safe", solver: "sat" });
  now = 30_000;
  vi.advanceTimersByTime(30_000);
  progress.end();
  expect(written).toBe("still at Inv => Safe · 30.0 s · 12 terms · sat\n");
});

test("a search of many short steps fills no log", () => {
  const progress = lineProgress(options);
  for (let depth = 0; depth < 100_000; depth++) {
    now = depth / 20; // 5 seconds
    progress.step({ depth, seconds: now / 1000, terms: 0, done: true });
  }
  progress.end();
  expect(written.split("\n").length - 1).toBe(34);
});

test("a step that takes long after the last one that was finished", () => {
  const progress = lineProgress(options);
  progress.step({ depth: 3, seconds: 1, terms: 5, done: true });
  written = "";
  now = 30_000;
  vi.advanceTimersByTime(30_000);
  progress.end();
  expect(written).toBe("still running after step 3 of 10 · 30.0 s · 5 terms\n");
});

test("a live line is written over, keeps counting, and is gone at the end", () => {
  const progress = liveProgress(options);
  now = 1000;
  progress.step({ depth: 2, seconds: 1, terms: 10, phase: "NoSplitBrain" });
  expect(written).toBe("<over>step 2 of 10 · NoSplitBrain · 1.0 s · 10 terms");
  written = "";
  progress.step({ depth: 2, seconds: 1, terms: 11, phase: "solve" });
  expect(written).toBe("");
  now = 1500;
  vi.advanceTimersByTime(500);
  expect(written).toBe("<over>step 2 of 10 · solve · 1.5 s · 11 terms");
  written = "";
  progress.end();
  expect(written).toBe("<over>");
});

test("a live line fits the terminal, also after a resize", () => {
  const progress = liveProgress(options);
  width = 24;
  progress.step({ depth: 2, seconds: 1, terms: 10, phase: "NoSplitBrain" });
  width = 10;
  vi.advanceTimersByTime(500);
  progress.end();
  width = 80;
  expect(written).toBe("<over>step 2 of 10 · 0.0 s<over>step 2 of<over>");
});

test("the status line says what is known, what runs, and the forecast", () => {
  const progress = liveProgress({ ...options, width: () => 80 });
  const common = { depth: 3, seconds: 0, terms: 0 };
  const line = (): string | undefined => {
    vi.advanceTimersByTime(500);
    return written.split("<over>").at(-1);
  };
  const states = { generated: 90_000, distinct: 12_000, queue: 1 };
  const explore = { ...common, engine: "explore", states, plan: { leader: "explore", awaits: "an answer" } };
  progress.step({ ...common, engine: "bounded", done: true });
  progress.step({ ...common, engine: "proof", unit: "frame", depth: 9, done: true });
  progress.step(explore);
  expect(line()).toBe("checked to step 3 · exploring (12K states) · 2 more engines · 0 s");
  now = 5000;
  progress.step({ ...explore, forecast: { states: 1e6, seconds: 240, threads: 2, trend: "converging" } });
  expect(line()).toBe("checked to step 3 · exploring (12K states) · about 2 min left · 5 s");
  progress.step({ ...explore, cycles: { property: "Live", done: 2, total: 8 } });
  expect(line()).toBe("checked to step 3 · checking Live (part 3 of 8) in 12K states · 5 s");
  progress.step({ ...common, engine: "bounded", depth: 4, plan: { leader: "bounded", awaits: "a shorter trace" } });
  expect(line()).toBe("error found, seeking a shorter trace · bounded search at step 4 · 5 s");
  progress.end();
});

test.each([
  [120, "step 21 · 21,389,058 states generated · 2,376,562 distinct (182,812/s) · 1,204,117 queued · 13.0 s"],
  [80, "step 21 · 2,376,562 distinct (182,812/s) · 1,204,117 queued · 13.0 s"],
  [60, "step 21 · 2,376,562 distinct (182,812/s) · 13.0 s"],
  [30, "step 21 · 13.0 s"],
  [10, "step 21"],
  [7, "step"],
])("a line of %i columns loses whole parts, and never a part of a number", (columns, line) => {
  now = 13_000;
  const progress = liveProgress({ ...options, width: () => columns });
  const states = { generated: 21_389_058, distinct: 2_376_562, queue: 1_204_117 };
  progress.step({ depth: 21, seconds: 13, terms: 0, states });
  expect(written).toBe(`<over>${line}`);
  progress.end();
});
