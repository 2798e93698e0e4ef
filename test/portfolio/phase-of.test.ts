// The phase of a run decides which search gets the larger share.
import { expect, test } from "vitest";
import type { EngineName } from "../../src/answer/index.ts";
import { type Attempt, newAttempt } from "../../src/portfolio/attempt.ts";
import { phaseOf } from "../../src/portfolio/phase-of.ts";
import { goalOf } from "../../src/portfolio/plan-check.ts";
import { tuning } from "../../src/runtime/index.ts";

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
  const boundedLead = (seconds: number) => {
    const weights = tuning.check.weights[phaseOf(attempts, goalOf({}), seconds)];
    return weights.bounded - weights.explore;
  };
  expect(boundedLead(5) > 0 ? "bounded" : "explore").toBe(leader);
  expect(phaseOf(attempts, goalOf({}), 0.5)).toBe("opening"); // in the first moments, the progress does not matter
});

test.each([
  // Columns: the trend of the explicit search's levels, the work seconds that it has left, the current second, and the
  // phase.
  ["converging", 20, 5, "converging"],
  ["slowing", 20, 5, "converging"],
  ["growing", 20, 5, "promising"],
  ["converging", 200, 5, "promising"],
  ["converging", 200, 50, "converging"],
  ["growing", 1e6, 0.5, "hopeless"],
] as const)("levels that are %s with %d work seconds left, at second %d: %s", (trend, left, seconds, phase) => {
  const explore = { ...search("explore", [0.1]), forecast: { states: 1, seconds: left, trend, threads: 2 } };
  expect(phaseOf([search("bounded", [0.1]), explore], goalOf({}), seconds)).toBe(phase);
});
