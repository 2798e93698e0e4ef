// The outlook of a strategy decides its share of the processors.
import { expect, test } from "vitest";
import { type EngineName, engineNames } from "../../src/answer/index.ts";
import type { Trend } from "../../src/eval/verdict/report.ts";
import { type Attempt, newAttempt } from "../../src/portfolio/attempt.ts";
import { delayOf, outlookOf, processorsIn, weightOf } from "../../src/portfolio/outlook.ts";
import { goalOf } from "../../src/portfolio/plan-check.ts";

/** Returns the attempt of a search that has completed each depth after the given work seconds. */
const search = (engine: EngineName, finished: readonly number[], hasView = false): Attempt => ({
  ...newAttempt(engine, hasView),
  finished,
  depth: finished.length - 1,
});

/** The work seconds after which a fast and a slow search have completed each depth. */
const doubling = [0.1, 0.2, 0.4, 0.8, 1.6];
const slow = [0.1, 0.5, 1.5, 4];

test.each<{ readonly what: string; readonly attempts: readonly Attempt[]; readonly leader: EngineName }>([
  {
    what: "the explicit search is far ahead",
    attempts: [search("bounded", slow), search("explore", doubling)],
    leader: "explore",
  },
  {
    what: "the bounded search is ahead",
    attempts: [search("bounded", doubling), search("explore", slow)],
    leader: "bounded",
  },
  {
    what: "both will be done at the same time",
    attempts: [search("bounded", doubling), search("explore", doubling)],
    leader: "bounded",
  },
  {
    what: "steps that a VIEW hides do not count",
    attempts: [search("bounded", slow), search("explore", doubling, true)],
    leader: "bounded",
  },
  {
    what: "there is no forecast yet",
    attempts: [search("bounded", [0.1]), search("explore", [0.1, 0.2])],
    leader: "bounded",
  },
])("if $what, $leader gets the larger share", ({ attempts, leader }) => {
  const leaderAt = (seconds: number) => {
    const [bounded, explore] = attempts.map((attempt) => weightOf(attempt, { attempts, seconds }, goalOf({})));
    return bounded > explore ? "bounded" : "explore";
  };
  expect(leaderAt(5)).toBe(leader);
  expect(leaderAt(0.5)).toBe("bounded"); // in the first moments, the progress does not matter
});

const forecasting = (trend: Trend, seconds: number): Attempt => ({
  ...search("explore", [0.1]),
  forecast: { states: 1, seconds, trend, threads: 2 },
});

test.each([
  ["converging", 20, 5, "leading"],
  ["slowing", 20, 5, "leading"],
  ["growing", 20, 5, "promising"],
  ["converging", 200, 5, "promising"],
  ["converging", 200, 50, "leading"],
  ["growing", 200, 5, "open"],
  ["growing", 1e6, 0.5, "poor"],
] as const)("levels that are %s with %d work seconds left, at second %d: %s", (trend, left, seconds, outlook) => {
  const moment = { attempts: [forecasting(trend, left), search("bounded", [0.1])], seconds };
  expect(outlookOf(moment.attempts[0], moment, goalOf({}))).toBe(outlook);
  // a round waits only for a leading search
  expect(processorsIn(moment, goalOf({})) < 3).toBe(outlook === "leading");
});

function startingOrder(explicit: Attempt, goal: ReturnType<typeof goalOf>) {
  const attempts = engineNames.map((name) => (name === "explore" ? explicit : newAttempt(name)));
  const delay = (attempt: Attempt) => delayOf(attempt, attempts, true, goal);
  return attempts.toSorted((a, b) => delay(a) - delay(b)).map(({ engine }) => engine);
}

test.each([
  ["converging", 1, ["explore", "walks", "proof", "bounded", "diagrams", "chained"]],
  ["growing", 1e6, ["bounded", "walks", "proof", "explore", "diagrams", "chained"]],
] as const)("after a trial with %s levels and %d work seconds left, the order is %j", (trend, left, order) => {
  expect(startingOrder(forecasting(trend, left), goalOf({}))).toEqual(order);
});

test("with a temporal property, the diagrams start before the solvers", () => {
  const result = { status: "unchecked", reason: "" } as const;
  const goal = { ...goalOf({}), obligations: [{ kind: "temporal" as const, name: "P", required: true, result }] };
  const order = ["explore", "walks", "diagrams", "bounded", "chained", "proof"];
  expect(startingOrder(forecasting("growing", 200), goal)).toEqual(order);
});
