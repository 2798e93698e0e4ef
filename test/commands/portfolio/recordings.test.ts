// The policy of `check`, replayed on recordings of its strategies. `npm run bench -- policy` prints the details.
import { expect, test } from "vitest";
import { readRecordings } from "../../../bench/performance/policy/recording.ts";
import { bestAlone, replay, scoreOf } from "../../../bench/performance/policy/replay.ts";

test.each([
  // Columns: cores; then the geometric mean and the maximum of `check` over its best engine. Lower them with a gain.
  [2, 1.74, 4],
  [16, 1.36, 2],
])("on %i cores, the policy loses no answer and gets no slower", async (cores, mean, worst) => {
  const runs = [];
  for (const recording of readRecordings(".")) {
    const best = bestAlone(recording, cores);
    if (best.winner !== undefined) runs.push({ best, check: await replay(recording, cores) });
  }
  const score = scoreOf(runs);
  expect(score.lost).toBe(0);
  expect(score.mean).toBeLessThan(mean);
  expect(score.worst).toBeLessThan(worst);
});

// No engine completes model 48, and the bounded search alone covers ten steps in under 5 processor seconds.
test("on one core, the bounded search soon gives an undecided model an answer", async () => {
  const [recording] = readRecordings(".").filter(({ model }) => model === 48);
  expect((await replay(recording, 1, 40)).firstResult).toBeLessThan(30);
});
