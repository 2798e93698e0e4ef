import { expect, test } from "vitest";
import { compareRuns, type Run } from "../../bench/performance/ablation/compare-runs.ts";
import { heuristics } from "../../bench/performance/ablation/heuristics.ts";
import { withTuning } from "../override-tuning.ts";

test.each(heuristics.filter(({ off }) => off.tuning))("the switch of $name can be set", async ({ off }) => {
  await expect(withTuning(off.tuning ?? {}, () => "set")).resolves.toBe("set");
});

test("a gain counts only where both runs decide the model", () => {
  const passes = (work: number, certificate?: number): Run => ({ outcome: "no error", work, certificate });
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
    shorterCertificate: ["faster"],
    contradictions: [],
  });
  expect(compareRuns([{ model: "wrong", on: passes(1), off: { outcome: "error", work: 1 } }])).toMatchObject({
    contradictions: ["wrong"],
  });
});
