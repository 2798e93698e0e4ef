import { expect, test } from "vitest";
import type { EngineName } from "../../src/answer/index.ts";
import { type Attempt, newAttempt } from "../../src/portfolio/attempt.ts";
import { checkWeight } from "../../src/portfolio/check-weight.ts";

/** A search that took so many processor seconds for each number of steps. */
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
    what: "nobody can tell yet",
    states: [search("bounded", [0.1]), search("explore", [0.1, 0.2])],
    first: "bounded",
  },
])("$what", ({ states, first }) => {
  const lead = (seconds: number) =>
    checkWeight("bounded", states, seconds, 10) - checkWeight("explore", states, seconds, 10);
  expect(lead(5) > 0 ? "bounded" : "explore").toBe(first);
  expect(lead(0.5)).toBe(0); // too early
});
