// The policy, and the outlooks that it acts on.
import { expect, test } from "vitest";
import type { Trend } from "../../../src/semantics/verdict/report.ts";
import { outlookOfBounded, outlookOfSearch } from "../../../src/commands/portfolio/outlook.ts";
import { decide, type Runner } from "../../../src/commands/portfolio/policy.ts";

const runner = (name: string, more: Partial<Runner> = {}): Runner => ({
  id: name.charCodeAt(0),
  name,
  weight: 1,
  hasStarted: true,
  outlook: { trend: "open" },
  outlookAt: 0,
  ...more,
});

const worker = { hasStarted: false, heap: 512, warmUp: 1 };
const guessing = runner("a", { weight: 5, data: "tries", outlook: { trend: "open", guessesIntegers: true } });
const solving = runner("b", { data: "solves" });
const alone = (outlook: Partial<Runner["outlook"]>, outlookAt = 0) =>
  runner("a", { startsAlone: true, outlook: { trend: "open", ...outlook }, outlookAt });
const waiting = runner("b", { hasStarted: false });
const tooWide = runner("a", { data: "tries", outlook: { trend: "open", isTooWide: true } });
const finishing = runner("c", { data: "tries", outlook: { trend: "finishing" } });

test.each<[string, readonly Runner[], number, readonly number[]]>([
  // Columns: the rule, the runners on two threads, the second, and their weights.
  ["an outlook scales a weight", [runner("a", { outlook: { trend: "promising" } }), runner("b")], 0, [5, 1]],
  ["a strategy waits for its delay", [runner("a"), runner("b", { hasStarted: false, delay: 2 })], 1, [1, 0]],
  ["unless nothing else runs", [runner("a", { hasStarted: false, delay: 5 })], 1, [1]],
  ["a worker starts once its share has earned its warm-up", [runner("a"), runner("b", worker)], 1, [1, 1]],
  [
    "which takes longer beside a finishing one",
    [runner("a", { outlook: { trend: "finishing" } }), runner("b", worker)],
    12,
    [24, 0],
  ],
  ["a trend may count as open at first", [runner("a", { outlook: { trend: "promising", openUntil: 2 } })], 1, [1]],
  ["but not later", [runner("a", { outlook: { trend: "promising", openUntil: 2 } })], 2, [5]],
  ["a strategy yields to one whose answer is preferred", [runner("a"), runner("b", { yieldsTo: "a" })], 0, [1, 0.25]],
  [
    "a relative weight is that of all others",
    [runner("a"), runner("b"), runner("c", { isRelative: true })],
    0,
    [1, 1, 2],
  ],
  [
    "a concluding prover pauses the others",
    [runner("a", { outlook: { trend: "concluding" } }), runner("b")],
    9,
    [1, 0],
  ],
  ["but not forever", [runner("a", { outlook: { trend: "concluding" } }), runner("b")], 10, [1, 1]],
  ["a head start raises the weight", [runner("a", { headStart: 2 }), runner("b")], 1, [24, 1]],
  ["guessed integers move weight to one that solves for them", [guessing, solving, runner("c")], 1, [2, 4, 1]],
  ["ever less as time passes", [guessing, solving], 9, [expect.closeTo(4), expect.closeTo(2)]],
  ["but none of a finishing one", [guessing, solving, finishing], 1, [2, 4, 24]],
  ["and none while no integer is guessed", [runner("a", { data: "tries" }), solving], 1, [1, 1]],
  ["a head start ends", [runner("a", { headStart: 2 }), runner("b")], 2, [1, 1]],
  ["a search starts alone", [alone({}), waiting], 0.4, [1, 0]],
  ["but only briefly without a forecast", [alone({}), waiting], 0.5, [1, 1]],
  ["and not at all with no end in sight", [alone({ secondsLeft: 100 }), waiting], 0.4, [1, 1]],
  ["it stays alone while a circuit may bring its end in sight", [alone({ secondsLeft: 30 }), waiting], 0.7, [1, 0]],
  ["unless that circuit is late", [alone({ secondsLeft: 30 }), waiting], 0.9, [1, 1]],
  ["it stays alone while it is nearly done", [alone({ secondsLeft: 1 }, 2), waiting], 3, [1, 0]],
  ["but not forever", [alone({ secondsLeft: 1 }, 3), waiting], 3.4, [1, 1]],
  ["an earlier winner does not wait for it", [alone({}), { ...waiting, headStart: 2 }], 0, [1, 24]],
  ["nor does a favoured strategy", [alone({}), { ...waiting, isFavoured: true }], 0, [1, 24]],
  ["afterwards the others catch up", [alone({ trend: "finishing", secondsLeft: 30 }), runner("b")], 1.5, [1, 1]],
  ["for a while", [alone({ trend: "finishing", secondsLeft: 30 }), runner("b")], 2, [24, 1]],
  ["a wide choice favours the solvers", [tooWide, solving, runner("c", { data: "solves all" })], 1, [1, 5, 60]],
  ["and the proof", [tooWide, runner("b", { data: "proves" }), runner("c")], 1, [1, 5, 1]],
  ["for some time", [tooWide, solving, runner("c", { data: "solves all" })], 30, [1, 1, 1]],
])("%s", (_, runners, seconds, weights) => {
  expect([...decide(runners, seconds, 2).weights.values()]).toEqual(weights);
});

test("on many threads, no search starts alone", () => {
  expect([...decide([alone({}), waiting], 0, 8).weights.values()]).toEqual([1, 1]);
});

test.each<[string, distinct: number, queue: number, seconds: number, true | undefined]>([
  ["too wide with thousands of successors", 60_001, 60_000, 1e6, true],
  ["not if it is in reach all the same", 60_001, 60_000, 5, undefined],
  ["nor with many initial states", 60_000, 60_000, 1e6, undefined],
  ["nor with long levels", 90_000, 60_000, 1e6, undefined],
])("a search is %s", (_, distinct, queue, seconds, expected) => {
  const forecast = { states: 1, seconds, trend: "growing", threads: 1 } as const;
  const progress = { depth: 0, seconds: 0, terms: 0, forecast, states: { generated: distinct, distinct, queue } };
  expect(outlookOfSearch(progress, 0, { trend: "open" })?.isTooWide).toBe(expected);
});

test.each<[Trend, seconds: number, depth: number, outlook: string, until: number | undefined]>([
  ["converging", 600, 5, "finishing", 1200],
  ["converging", 5, 300, "finishing", 1200],
  ["converging", 601, 5, "open", undefined],
  ["slowing", 600, 5, "finishing", 90],
  ["slowing", 601, 5, "open", undefined],
  ["growing", 5, 5, "open", 90],
  ["growing", 5, 300, "open", undefined],
  ["growing", 1e6, 5, "open", undefined],
])("levels that are %s with %d work seconds left, at depth %d: %s", (trend, seconds, depth, expected, until) => {
  const progress = { depth, seconds: 0, terms: 0, forecast: { states: 1, seconds, trend, threads: 2 } };
  for (const spent of [0.1, 50])
    expect(outlookOfSearch(progress, spent, { trend: "open" })).toEqual({
      trend: expected,
      until,
      secondsLeft: seconds,
      threads: 2,
    });
});

test.each<[string, number, boolean, number, number | undefined, string | undefined]>([
  ["says nothing after its first steps", 3, true, 0.001, undefined, undefined],
  ["is promising if the bound is in reach", 5, true, 0.15, undefined, "promising"],
  ["is finishing if little is left", 9, true, 1.5, undefined, "finishing"],
  ["stays open if its steps are costly", 5, true, 0.5, undefined, "open"],
  ["keeps its outlook within a step", 10, false, 2, undefined, undefined],
  ["loses it in a step that takes long", 10, false, 4, undefined, "open"],
  ["has none with a given length", 9, true, 1.5, 10, undefined],
])("the bounded search %s", (_, depth, done, spent, length, expected) => {
  const progress = { depth, done, seconds: 0, terms: 0 };
  expect(outlookOfBounded(progress, spent, { trend: "open" }, { length })?.trend).toBe(expected);
});
