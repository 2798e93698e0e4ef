// The benchmark beside TLC and Manyan reads a search's counts, and extrapolates the time of a stopped one.
import { expect, test } from "vitest";
import { runSearch, type Search, wholeSeconds } from "../../bench/performance/compiled/run-search.ts";

const printing = (text: string, exit: number): Promise<Search> =>
  runSearch(
    [process.execPath, "-e", `console.log(${JSON.stringify(text)}); process.exitCode = ${exit}`],
    ".",
    Infinity,
  );

test("only a success has totals, and only a limit is no failure", async () => {
  const text =
    "Progress(2): 900 states generated, 80 distinct states found\n1,146 states generated, 288 distinct states found";
  const [complete, limited, violated] = await Promise.all([0, 124, 12].map((exit) => printing(text, exit)));
  expect(complete.totals).toEqual({ generated: 1146, distinct: 288 });
  expect(wholeSeconds(complete, 5000)).toBe(complete.seconds);
  expect([limited.totals, limited.failure, limited.samples.at(-1)?.[1]]).toEqual([null, null, 1146]);
  expect(wholeSeconds(violated, 5000)).toBeNull();
});

test("a slow start counts once in an extrapolated time", () => {
  const samples = [
    [0, 0],
    [20, 100],
    [60, 4100],
  ] as const;
  const stopped: Search = { seconds: 61, samples, totals: null, failure: null };
  expect(wholeSeconds(stopped, 10_100)).toBe(120);
  expect(wholeSeconds({ ...stopped, samples: [[0, 0]] }, 10_100)).toBeNull();
});
