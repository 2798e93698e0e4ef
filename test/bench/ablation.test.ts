import { expect, test } from "vitest";
import { bestOf, compareRuns, type Run } from "../../bench/performance/ablation/compare-runs.ts";
import { heuristics } from "../../bench/performance/ablation/heuristics.ts";
import { tuning } from "../../src/runtime/index.ts";
import { withTuning } from "../override-tuning.ts";

test.each(heuristics.filter(({ off }) => off.tuning))("the switch of $name can be set", async ({ off }) => {
  await expect(withTuning(off.tuning ?? {}, () => "set")).resolves.toBe("set");
});

test("each switch has one row", () => {
  const measured = heuristics.flatMap(({ off }) => Object.keys(off.tuning ?? {})).filter((name) => /^use\./.test(name));
  expect(measured.toSorted()).toEqual(
    Object.keys(tuning.use)
      .map((name) => `use.${name}`)
      .toSorted(),
  );
});

test("the best of several runs decides the model, and has the shortest result of any", () => {
  const runs: Run[] = [
    { outcome: "undecided", work: 0.1 },
    { outcome: "no error", work: 3, size: 40 },
    { outcome: "no error", work: 2, size: 90 },
  ];
  expect(bestOf(runs)).toEqual({ outcome: "no error", work: 2, size: 40 });
  expect(bestOf(runs.slice(0, 1)).outcome).toBe("undecided");
});

test("a gain counts only where both runs decide the model", () => {
  const passes = (work: number, size?: number): Run => ({ outcome: "no error", work, size });
  const open: Run = { outcome: "undecided", work: 20 };
  const comparison = compareRuns([
    { model: "faster", on: passes(1, 50), off: passes(8, 90) },
    { model: "slower", on: passes(2, 50), off: passes(1, 50) },
    { model: "needs it", on: passes(1, 50), off: open },
    { model: "suffers", on: open, off: passes(1) },
    { model: "too hard", on: open, off: open },
  ]);
  expect(comparison).toEqual({
    gain: { mean: expect.closeTo(2), max: 8 },
    onlyWith: ["needs it"],
    onlyWithout: ["suffers"],
    shorter: ["faster"],
    contradictions: [],
  });
  expect(compareRuns([{ model: "wrong", on: passes(1), off: { outcome: "error", work: 1 } }])).toMatchObject({
    contradictions: ["wrong"],
  });
});
