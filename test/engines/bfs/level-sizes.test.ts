// The forecast of a search's total number of states from the sizes of its breadth-first levels.
import { expect, test } from "vitest";
import { LevelSizes } from "../../../src/engines/bfs/level-sizes.ts";

/** Returns the forecast after levels of these sizes. `next` estimates the following level. */
function forecastOf(sizes: readonly number[], next?: number) {
  const levels = new LevelSizes();
  for (const size of sizes) levels.add(size);
  return levels.forecast(next);
}

const series = (length: number, size: (level: number) => number) => Array.from({ length }, (_, level) => size(level));

/** The levels of 24 independent switches, which have 2^24 states. Level k has "24 choose k" of them. */
const switches = series(25, (k) => series(k, (i) => (24 - i) / (i + 1)).reduce((a, b) => a * b, 1));

test.each([
  [10, "growing"],
  [13, "slowing"],
  [18, "converging"],
])(
  "after %d of 25 levels of a finite model, they are %s and the forecast is within a factor of two",
  (count, trend) => {
    const forecast = forecastOf(switches.slice(0, count));
    expect(forecast?.trend).toBe(trend);
    expect(Math.abs(Math.log2((forecast?.states ?? 0) / 2 ** 24))).toBeLessThan(1);
  },
);

test.each([
  ["two counters", series(600, (k) => k + 1)],
  ["four counters", series(60, (k) => ((k + 1) * (k + 2) * (k + 3)) / 6)],
  ["a growing log", series(20, (k) => 3 ** k)],
])("the levels of %s keep growing", (_, sizes) => {
  expect(forecastOf(sizes)?.trend).toBe("growing");
});

test.each([
  ["alone", series(300, () => 1)],
  ["with a period", series(300, (k) => [2, 9, 4][k % 3])],
  ["after a wide start", series(300, (k) => (k < 20 ? 1000 : 3))],
])("an endless counter %s has no forecast", (_, sizes) => {
  expect(forecastOf(sizes)).toBeNull();
});

test("initial states without new successors are all states", () => {
  expect(forecastOf([50_000])).toBeNull();
  expect(forecastOf([50_000], 0)).toEqual({ states: 50_000, trend: "converging" });
});

test("levels that grow again long after a wide start do not converge", () => {
  expect(forecastOf(series(600, (k) => (k === 0 ? 3000 : k)))?.trend).toBe("growing");
});

test("levels that keep shrinking long after a wide start converge", () => {
  expect(forecastOf(series(600, (k) => (k === 0 ? 3000 : 700 - k)))?.trend).toBe("converging");
});

test("wide steady levels may end, but do not count as converging", () => {
  const forecast = forecastOf(series(1000, () => 1600));
  expect(forecast?.trend).toBe("growing");
  expect(forecast?.states).toBeLessThan(3 * 1000 * 1600);
});
