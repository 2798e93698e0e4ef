// The scheduling policy of `check`, on scripted engines; see `scripted-check.ts`.
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { tuning } from "../../src/runtime/index.ts";
import { type Outcome, run, type Script, slow } from "./scripted-check.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

test.each<{ readonly what: string; readonly script: Script; readonly verdict: string; readonly seconds: number }>([
  { what: "the bounded search wins", script: { bounded: [[4, "wrong 7"]] }, verdict: "violated 7", seconds: 4 },
  { what: "the explicit search wins", script: { explore: [[4, "wrong 7"]] }, verdict: "violated 7", seconds: 4 },
  {
    what: "random walks win, and the bounded search has seen all shorter behaviours",
    script: {
      walks: [[4, "wrong 7"]],
      bounded: [
        [2, "step 6"],
        [300, "bounded 10"],
      ],
    },
    verdict: "violated 7",
    seconds: 4,
  },
  {
    what: "the proof finds a counterexample",
    script: { proof: [[4, "wrong 1"]], bounded: [[2, "step 0"]] },
    verdict: "violated 1",
    seconds: 4,
  },
])("$what", async ({ script, verdict, seconds }) => {
  expect(await run({ ...slow, ...script })).toEqual({ verdict, seconds, asked: [] });
});

test.each<{ readonly what: string; readonly script: Script; readonly verdict: string; readonly seconds: number }>([
  { what: "all states", script: { explore: [[3, "all 12"]] }, verdict: "holds 12", seconds: 3 },
  {
    what: "a proof waits for the postcondition",
    script: { proof: [[3, "proved partly"]], explore: [[20, "all 4"]] },
    verdict: "holds 4",
    seconds: 20,
  },
  {
    what: "an error beyond the bound waits for the bound",
    script: { walks: [[1, "beyond 30"]], bounded: [[40, "bounded 10"]] },
    verdict: "holds 10",
    seconds: 40,
  },
  {
    what: "an error beyond the bound hides none within it",
    script: { walks: [[1, "beyond 30"]], bounded: [[40, "wrong 9"]] },
    verdict: "violated 9",
    seconds: 40,
  },
  {
    what: "a sample does not end the run",
    script: { explore: [[1, "sampled 1"]], bounded: [[9, "wrong 5"]] },
    verdict: "violated 5",
    seconds: 9,
  },
  { what: "a proof", script: { proof: [[3, "proved"]] }, verdict: "proved", seconds: 3 },
  {
    what: "a VIEW may hide an error that the bounded search finds",
    script: { explore: [[3, "viewed 12"]], bounded: [[6, "wrong 2"]] },
    verdict: "violated 2",
    seconds: 6,
  },
  {
    what: "a VIEW hides nothing within the bound",
    script: { explore: [[3, "viewed 12"]], bounded: [[6, "bounded 10"]] },
    verdict: "holds 12",
    seconds: 6,
  },
  { what: "the others have 5 seconds more", script: { bounded: [[1, "bounded 10"]] }, verdict: "holds 10", seconds: 6 },
  { what: "the others have as long again", script: { bounded: [[9, "bounded 10"]] }, verdict: "holds 10", seconds: 18 },
  { what: "the others have 60 seconds", script: { bounded: [[80, "bounded 10"]] }, verdict: "holds 10", seconds: 140 },
  {
    what: "the explicit search has seen longer behaviours",
    script: { bounded: [[1, "bounded 10"]], explore: [[2, "step 14"]] },
    verdict: "holds 14",
    seconds: 6,
  },
  {
    what: "the explicit search has passed the bound first",
    script: {
      explore: [
        [7, "passed 10"],
        [9, "step 11"],
        [300, "all 20"],
      ],
    },
    verdict: "holds 11",
    seconds: 14,
  },
  {
    what: "the explicit search goes on beyond the bound",
    script: {
      explore: [
        [7, "passed 10"],
        [9, "all 20"],
      ],
    },
    verdict: "holds 20",
    seconds: 9,
  },
  {
    what: "the explicit search has passed the bound, and runs out of memory",
    script: {
      explore: [
        [7, "passed 10"],
        [9, "memory"],
      ],
    },
    verdict: "holds 10",
    seconds: 14,
  },
  {
    what: "beyond the bound walks need a set that cannot be enumerated",
    script: {
      explore: [
        [7, "passed 10"],
        [300, "all 20"],
      ],
      walks: [[8, "unlisted 20"]],
    },
    verdict: "holds 10",
    seconds: 14,
  },
  {
    what: "an engine uses the time that it has",
    script: { bounded: [[1, "bounded 10"]], walks: [[4, "wrong 12"]], explore: [[2, "step 11"]] },
    verdict: "violated 12",
    seconds: 4,
  },
  {
    what: "what the bounded search cannot be asked",
    script: { bounded: [[1, "refused"]], explore: [[2, "all 3"]] },
    verdict: "error",
    seconds: 1,
  },
  {
    what: "what a proof cannot be asked",
    script: { proof: [[1, "refused"]], explore: [[2, "all 3"]] },
    verdict: "holds 3",
    seconds: 2,
  },
  {
    what: "all states are seen, and walks cannot decide what is left",
    script: { explore: [[1, "undecided 3"]], bounded: [[2, "unknown"]], proof: [[3, "unknown"]] },
    verdict: "unknown incomplete 3",
    seconds: 3,
  },
  {
    what: "a set that only the bounded search can do without",
    script: {
      explore: [[1, "unlisted 3"]],
      walks: [[1, "unlisted 20"]],
      bounded: [[3, "bounded 10"]],
      proof: [[8, "unknown"]],
    },
    verdict: "holds 10",
    seconds: 8,
  },
  {
    what: "a set that no engine can do without",
    script: { explore: [[1, "unlisted 3"]], walks: [[1, "unlisted 20"]], bounded: [[4, "unknown"]] },
    verdict: "evaluation-error 3",
    seconds: 4,
  },
  {
    what: "all have ended",
    script: { bounded: [[1, "unknown"]], explore: [[2, "memory"]], walks: [[3, "unknown"]], proof: [[2, "unknown"]] },
    verdict: "unknown incomplete -1",
    seconds: 3,
  },
])("without an error: $what", async ({ script, verdict, seconds }) => {
  expect(await run({ ...slow, proof: [[1, "unknown"]], ...script })).toEqual({ verdict, seconds, asked: [] });
});

test("chained layers can end a run with a violation, and are not restarted for a shorter one", async () => {
  const script: Script = { ...slow, bounded: [[1, "bounded 10"]], chained: [[3, "wrong 30"]] };
  expect(await run(script)).toMatchObject({ verdict: "violated 30 or fewer", asked: ["bounded 29"] });
});

test("growing coverage extends only an undecided run without a length, and up to a cap", async () => {
  const growing: Script = { ...slow, bounded: [[1, "bounded 10"]], walks: [[1, "growing"]], proof: [[1, "unknown"]] };
  const outcomes = [
    await run(growing),
    await run({
      ...growing,
      walks: [
        [1, "growing"],
        [20, "levelled"],
      ],
    }),
    await run({ ...growing, proof: [[3, "proved"]] }),
    await run(growing, null, Infinity, false, 10),
  ];
  expect(outcomes.map(({ seconds }) => seconds)).toEqual([tuning.check.extensions.maxGuided, 20, 3, 2]);
});

test("the depth of an explicit search under a VIEW does not count", async () => {
  const script: Script = {
    ...slow,
    bounded: [[1, "bounded 10"]],
    explore: [[2, "step 14"]],
  };
  expect((await run(script, null, Infinity, true)).verdict).toBe("holds 10");
  expect((await run({ ...script, walks: [[3, "wrong 13"]] }, null, Infinity, true)).verdict).toBe(
    "violated 13 or fewer",
  );
  expect((await run({ ...script, walks: [[3, "wrong 13"]] })).verdict).toBe("violated 13");
});

test.each<{ readonly what: string; readonly script: Script; readonly outcome: Outcome }>([
  {
    what: "free engines look for a shorter trace",
    script: {
      bounded: [
        [1, "bounded 10"],
        [5, "wrong 15"],
      ],
      walks: [
        [3, "wrong 30"],
        [4, "wrong 20"],
      ],
    },
    outcome: { verdict: "violated 15", seconds: 5, asked: ["bounded 29", "walks 29", "walks 19"] },
  },
  {
    what: "of loops only the bounded search finds a shortest one",
    script: { bounded: [[5, "loop 3"]], explore: [[4, "loop 7"]] },
    outcome: { verdict: "violated 3", seconds: 5, asked: [] },
  },
  {
    what: "an engine that finds no shorter trace keeps its own",
    script: {
      bounded: [
        [3, "part 7"],
        [4, "bounded 6"],
      ],
    },
    outcome: { verdict: "violated 7 or fewer", seconds: 6, asked: ["bounded 6"] },
  },
  {
    what: "showing that no trace is shorter gets a second",
    script: { bounded: [[9, "wrong 7"]], walks: [[1, "wrong 64"]] },
    outcome: { verdict: "violated 64 or fewer", seconds: 2, asked: ["walks 63"] },
  },
  {
    what: "a trace that is being minimized is waited for",
    script: {
      walks: [
        [1, "found 64"],
        [7, "wrong 20"],
      ],
    },
    outcome: { verdict: "violated 20 or fewer", seconds: 7, asked: [] },
  },
  {
    what: "beyond the bound, as long again and no longer",
    script: { explore: [[2, "step 10"]], walks: [[3, "wrong 30"]] },
    outcome: { verdict: "violated 30 or fewer", seconds: 6, asked: ["walks 29"] },
  },
  {
    what: "10 seconds at most",
    script: {
      bounded: [[2, "step 4"]],
      walks: [
        [30, "wrong 40"],
        [35, "wrong 30"],
      ],
    },
    outcome: { verdict: "violated 30 or fewer", seconds: 40, asked: ["walks 39", "walks 29"] },
  },
])("a long trace: $what", async ({ script, outcome }) => {
  expect(await run({ ...slow, ...script })).toEqual(outcome);
});

test.each<{
  readonly what: string;
  readonly script: Script;
  readonly limit?: number;
  readonly interrupt?: number;
  readonly verdict: string;
  readonly seconds: number;
}>([
  {
    what: "the time limit leaves the steps that are done",
    script: { bounded: [[2, "step 4"]] },
    limit: 7,
    verdict: "unknown timeout 4",
    seconds: 7,
  },
  {
    what: "the time limit is the reason, not what another engine does not support",
    script: { bounded: [[2, "step 4"]], explore: [[1, "unknown"]] },
    limit: 7,
    verdict: "unknown timeout 4",
    seconds: 7,
  },
  {
    what: "with a time limit the others have all of it",
    script: { bounded: [[1, "bounded 10"]] },
    limit: 20,
    verdict: "holds 10",
    seconds: 20,
  },
  {
    what: "Ctrl-C leaves a violation",
    script: { proof: [[3, "wrong 9"]] },
    interrupt: 4,
    verdict: "violated 9 or fewer",
    seconds: 4,
  },
  {
    what: "Ctrl-C leaves the steps that are done",
    script: { explore: [[2, "step 3"]] },
    interrupt: 4,
    verdict: "unknown interrupted 3",
    seconds: 4,
  },
  {
    what: "a full heap leaves the others at work",
    script: {
      bounded: [
        [1, "step 2"],
        [2, "memory"],
      ],
      explore: [[9, "all 4"]],
    },
    verdict: "holds 4",
    seconds: 9,
  },
])("$what", async ({ script, limit = null, interrupt, verdict, seconds }) => {
  expect(await run({ ...slow, ...script }, limit, interrupt)).toEqual({ verdict, seconds, asked: [] });
});

test("an error that is known to be reachable vetoes a complete search, with or without its trace", async () => {
  const ending = (last: string): Script => ({
    bounded: [[1, "unknown"]],
    walks: [[1, "unknown"]],
    explore: [[3, "all 12"]],
    proof: [
      [2, "reachable"],
      [5, last],
    ],
  });
  expect((await run(ending("wrong 20"))).verdict).toMatch(/^violated 20/);
  expect((await run(ending("memory"))).verdict).toMatch(/^unknown/);
});

const settled: Script = { ...slow, bounded: [[1, "bounded 10"]], proof: [[1, "unknown"]] };

test.each<readonly [what: string, script: Script, verdict: string, seconds: number]>([
  [
    "a converging search",
    {
      explore: [
        [2, "forecast 500 converging"],
        [200, "all 40"],
      ],
    },
    "holds 40",
    200,
  ],
  [
    "no search beyond ten minutes",
    {
      explore: [
        [2, "forecast 700 converging"],
        [200, "all 40"],
      ],
    },
    "holds 10",
    6,
  ],
  [
    "a growing search that may end",
    {
      explore: [
        [2, "forecast 100 growing"],
        [60, "all 40"],
      ],
    },
    "holds 40",
    60,
  ],
  [
    "a growing search, for a while",
    {
      explore: [
        [2, "forecast 100 growing"],
        [200, "all 40"],
      ],
    },
    "holds 10",
    90,
  ],
  [
    "a search until it loses its forecast",
    {
      explore: [
        [2, "forecast 9 converging"],
        [20, "forecast"],
      ],
    },
    "holds 10",
    20,
  ],
  [
    "IC3 on a finite system",
    {
      proof: [
        [2, "frame 3"],
        [50, "proved"],
      ],
    },
    "proved",
    50,
  ],
  [
    "IC3 until it has had its work",
    {
      proof: [
        [2, "frame 3"],
        [60, "frame 4"],
        [80, "proved"],
      ],
    },
    "holds 10",
    60,
  ],
  [
    "Houdini while it refutes candidates",
    {
      proof: [
        [8, "refuted"],
        [18, "refuted"],
        [40, "proved"],
      ],
    },
    "proved",
    40,
  ],
  [
    "Houdini until it is stuck",
    {
      proof: [
        [8, "refuted"],
        [40, "proved"],
      ],
    },
    "holds 10",
    20,
  ],
  [
    "hundreds of growing levels, half as long again",
    {
      explore: [
        [2, "forecast 100 growing"],
        [3, "step 300"],
        [60, "all 900"],
      ],
    },
    "holds 300",
    9,
  ],
  ["another proof, half as long again", { proof: [[50, "proved"]] }, "holds 10", 9],
])("the run waits for %s", async (_, script, verdict, seconds) => {
  expect(await run({ ...settled, ...script })).toEqual({ verdict, seconds, asked: [] });
});

test("beyond a written length, the run waits a second or as long again, whatever converges", async () => {
  const script: Script = {
    ...settled,
    explore: [
      [1, "forecast 20 converging"],
      [20, "all 40"],
    ],
  };
  const late: Script = { ...script, bounded: [[4, "bounded 10"]] };
  const outcomes = [await run(script, null, Infinity, false, 10), await run(late, null, Infinity, false, 10)];
  expect(outcomes.map(({ seconds }) => seconds)).toEqual([2, 8]);
  expect((await run(script, 30, Infinity, false, 10)).verdict).toBe("holds 40");
});

test("under a written length, a shorter trace is worth the whole budget", async () => {
  const script: Script = { ...slow, bounded: [[9, "wrong 7"]], walks: [[1, "wrong 9"]] };
  expect(await run(script, null, Infinity, false, 10)).toMatchObject({ verdict: "violated 7", seconds: 9 });
});

test("for several counterexamples the run waits for the bounded search, and restarts it at a longer trace", async () => {
  const near: Script = { ...slow, explore: [[1, "wrong 4"]], bounded: [[30, "wrong 4"]] };
  const far: Script = {
    ...slow,
    explore: [[2, "wrong 14"]],
    bounded: [
      [1, "bounded 10"],
      [5, "wrong 14"],
    ],
  };
  expect(await run(near, null, Infinity, false, undefined, 2)).toMatchObject({ seconds: 30, asked: [] });
  expect(await run(far, null, Infinity, false, undefined, 2)).toMatchObject({ seconds: 5, asked: ["bounded 14"] });
});
