// The phase of a run decides which search gets the larger share.
import { expect, test } from "vitest";
import type { EngineName } from "../../src/answer/index.ts";
import { type Attempt, newAttempt } from "../../src/portfolio/attempt.ts";
import { phaseOf } from "../../src/portfolio/phase-of.ts";
import { goalOf } from "../../src/portfolio/plan-check.ts";
import { tuning } from "../../src/runtime/index.ts";

/** A search that had completed each depth after the given processor seconds. */
const search = (engine: EngineName, finished: readonly number[], hasView = false): Attempt => ({
  ...newAttempt(engine, hasView),
  finished,
  depth: finished.length - 1,
});

const doubling = [0.1, 0.2, 0.4, 0.8, 1.6];
const slow = [0.1, 0.5, 1.5, 4];

test.each<{ readonly what: string; readonly states: readonly Attempt[]; readonly first: EngineName }>([
  {
    what: "the explicit search is far ahead",
    states: [search("bounded", slow), search("explore", doubling)],
    first: "explore",
  },
  {
    what: "the bounded search is ahead",
    states: [search("bounded", doubling), search("explore", slow)],
    first: "bounded",
  },
  {
    what: "both will be done at the same time",
    states: [search("bounded", doubling), search("explore", doubling)],
    first: "bounded",
  },
  {
    what: "steps that a VIEW hides do not count",
    states: [search("bounded", slow), search("explore", doubling, true)],
    first: "bounded",
  },
  {
    what: "there is no forecast yet",
    states: [search("bounded", [0.1]), search("explore", [0.1, 0.2])],
    first: "bounded",
  },
])("$what", ({ states, first }) => {
  const lead = (seconds: number) => {
    const weights = tuning.check.weights[phaseOf(states, goalOf({}), seconds)];
    return weights.bounded - weights.explore;
  };
  expect(lead(5) > 0 ? "bounded" : "explore").toBe(first);
  expect(phaseOf(states, goalOf({}), 0.5)).toBe("opening"); // too early
});

test.each([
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
