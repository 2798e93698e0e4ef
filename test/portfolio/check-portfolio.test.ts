import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { EngineName } from "../../src/answer/index.ts";
import { noSpan } from "../../src/base/span.ts";
import { noCoverage } from "../../src/eval/verdict/coverage.ts";
import { silentReporter } from "../../src/eval/verdict/report.ts";
import type { Verdict } from "../../src/eval/verdict/verdict.ts";
import { bestOf } from "../../src/portfolio/best-of.ts";
import { isLast, type StrategyEvent } from "../../src/portfolio/strategy.ts";
import type { Result } from "../../src/portfolio/result.ts";
import { runCheckPortfolio } from "../../src/portfolio/check-portfolio.ts";
import type { StrategyExecutor } from "../../src/portfolio/executors.ts";
import { checkStrategies } from "../../src/portfolio/strategies.ts";
import { linkedSignal, tuning } from "../../src/runtime/index.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

/** What engines tell, and after how many seconds: `step 3` (no error up to 3 steps), `bounded 10`, `all 7`, `proved`,
 *  `passed 10` (no error up to 10 steps, and it goes on), `wrong 5` (an error after 5 steps), `unlisted 5` (after 5 steps a set was asked for that cannot be listed), `unknown`, `memory`. Where an engine is asked again, it goes on in its list. */
type Script = Readonly<Partial<Record<EngineName, readonly (readonly [number, string])[]>>>;

function verdictOf(text: string): Verdict {
  const [what, number = "0"] = text.split(" ");
  const depth = Number(number);
  const state = { values: [], action: null };
  switch (what) {
    case "bounded":
    case "passed":
      return { kind: "holds", depth, complete: false };
    case "all":
      return { kind: "holds", depth, complete: true };
    case "viewed":
      return { kind: "holds", depth, complete: true, within: [{ kind: "VIEW", name: "V" }] };
    case "sampled":
      return { kind: "holds", depth, complete: false, sampled: "random values" };
    case "refused":
      return { kind: "error", diagnostics: [] };
    case "proved":
      return { kind: "proved", invariant: "", properties: [] };
    case "undecided": // a property of whole behaviours
      return { kind: "unknown", depth, reason: "incomplete", detail: "", otherwise: "no error" };
    case "unlisted": // Nat, say
      return {
        kind: "evaluation-error",
        in: "next",
        property: null,
        diagnostic: { code: "E514", severity: "error", message: "", span: noSpan },
        trace: { variables: [], states: Array.from({ length: depth + 1 }, () => state) },
      };
    case "loop":
    case "wrong": {
      const trace = { variables: [], states: Array.from({ length: depth + 1 }, () => state) };
      const of = what === "loop" ? "liveness" : "invariant";
      return { kind: "violated", of, property: "Inv", conjunct: null, trace };
    }
    default:
      return { kind: "unknown", depth: -1, reason: "incomplete", detail: text };
  }
}

function eventOf(text: string): StrategyEvent {
  const [what, number] = text.split(" ");
  if (what === "step")
    return { kind: "progress", progress: { depth: Number(number), done: true, seconds: 0, terms: 0 } };
  if (what === "reachable")
    return { kind: "progress", progress: { depth: 0, seconds: 0, terms: 0, isErrorReachable: true } };
  if (what === "growing" || what === "levelled") {
    const coverage = { ...noCoverage, guided: { cells: 1, isGrowing: what === "growing" } };
    return { kind: "progress", progress: { depth: 0, seconds: 0, terms: 0, coverage } };
  }
  if (what === "memory" || what === "bug") return { kind: "failure", failure: what, message: "" };
  const error = verdictOf(`wrong ${number}`);
  const answer: Result = {
    kind: "checked",
    command: "check",
    verdict: verdictOf(text),
    others: [],
    depth: 0,
    engine: "an engine",
    solver: null,
    warnings: [],
    stats: {},
    details: {},
  };
  // an error beyond the bound; an error that a job found in a part; a proof that leaves the postcondition open
  if (what === "beyond" && "trace" in error)
    return { kind: "bound", answer: { ...answer, details: { beyond: error } } };
  if (what === "part") return { kind: "answer", answer: { ...answer, verdict: error, details: { isShortest: false } } };
  if (text === "proved partly") {
    const open = {
      kind: "postcondition",
      name: "P",
      required: true,
      result: { status: "unchecked", reason: "" },
    } as const;
    return { kind: "answer", answer: { ...answer, obligations: [open] } };
  }
  return { kind: what === "passed" ? "bound" : "answer", answer };
}

interface Outcome {
  readonly verdict: string;
  readonly seconds: number;
  readonly asked: readonly string[];
}

async function run(
  script: Script,
  limit: number | null = null,
  interrupt = Infinity,
  hasView = false,
  bound?: number,
): Promise<Outcome> {
  const left = Object.fromEntries(Object.entries(script).map(([engine, lines]) => [engine, [...lines]]));
  const asked: string[] = [];
  const { round, warmUp } = tuning.scheduler;
  let seconds = 0;
  const running = new Set<() => void>();
  // Each strategy has a processor, and works exactly as fast as the schedule.
  const executor: StrategyExecutor = ({ strategy: { name }, options: { length, walkLength } }, listener) => {
    const lines = left[name] ?? [];
    const began = seconds + warmUp;
    asked.push(`${name} ${length ?? walkLength ?? ""}`.trim());
    const work = () => {
      while (running.has(work) && lines.length > 0 && lines[0][0] <= seconds + 2 * round) {
        const [[at, text]] = lines.splice(0, 1);
        listener.emit(eventOf(text), at - began);
        if (isLast(eventOf(text))) running.delete(work);
      }
      listener.worked(seconds + 2 * round - began);
      if (!running.has(work)) listener.ended();
    };
    running.add(work);
    return { isInline: false, allow: () => {}, stop: async () => void running.delete(work) };
  };
  const abort = new AbortController();
  const afterRound = async () => {
    seconds += round;
    vi.advanceTimersByTime(round * 1000);
    if (seconds >= interrupt) abort.abort();
    for (const work of running) work();
  };
  const attempts = await runCheckPortfolio({
    requests: checkStrategies.map((strategy) => ({
      strategy,
      options: strategy.name === "bounded" ? { length: 10, bound } : {},
    })),
    hidesStates: hasView,
    executor,
    workers: 4,
    run: { signal: linkedSignal(abort.signal, abort.signal, afterRound), left: () => limit, reporter: silentReporter },
    onResult: () => {},
  });
  const { verdict, details } = bestOf(attempts, abort.signal.aborted ? "interrupted" : "timeout");
  const steps = "trace" in verdict ? verdict.trace.states.length - 1 : "depth" in verdict ? verdict.depth : "";
  const reason = verdict.kind === "unknown" ? ` ${verdict.reason}` : "";
  const longer = details.isShortest === false ? " or fewer" : "";
  return {
    verdict: `${verdict.kind}${reason} ${steps}${longer}`.trim(),
    seconds: Math.round(seconds),
    asked: asked.slice(4),
  };
}

const slow: Script = {
  bounded: [[300, "bounded 10"]],
  explore: [[300, "memory"]],
  walks: [[300, "unknown"]],
  proof: [[300, "unknown"]],
};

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
    script: { explore: [[1, "unlisted 3"]], walks: [[1, "unlisted 20"]], bounded: [[3, "bounded 10"]] },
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
  expect(await run({ ...slow, ...script })).toEqual({ verdict, seconds, asked: [] });
});

test("growing coverage extends only an undecided run without a length, and up to a cap", async () => {
  const growing: Script = { ...slow, bounded: [[1, "bounded 10"]], walks: [[1, "growing"]] };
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
  expect(outcomes.map(({ seconds }) => seconds)).toEqual([tuning.check.maxGuided, 20, 3, 6]);
});

test("a VIEW hides states from the explicit search, whose steps then say nothing", async () => {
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
    outcome: { verdict: "violated 7 or fewer", seconds: 13, asked: ["bounded 6"] },
  },
  {
    what: "a trace within the bound is worth the whole budget",
    script: { bounded: [[9, "wrong 7"]], walks: [[1, "wrong 64"]] },
    outcome: { verdict: "violated 7", seconds: 9, asked: ["walks 63"] },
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
