// A recording has what each strategy of `check` emits on one model when it runs alone, as numbers.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Details, EngineName } from "../../../src/commands/answer/index.ts";
import { unknownIn, verdictOf } from "../../../src/semantics/verdict/conclude.ts";
import { type Coverage, cover } from "../../../src/semantics/verdict/coverage.ts";
import { evidenceOf } from "../../../src/semantics/verdict/evidence.ts";
import { evaluation } from "../../../src/semantics/verdict/obligation.ts";
import { notChecked } from "../../../src/semantics/verdict/omission.ts";
import { unknownVerdict, type Verdict } from "../../../src/semantics/verdict/verdict.ts";
import type { Forecast, StepProgress } from "../../../src/semantics/verdict/report.ts";
import { outlookOfDiagrams, outlookOfSearch } from "../../../src/commands/portfolio/outlook.ts";
import type { Outlook } from "../../../src/commands/task/strategy-events.ts";
import { reach, skipsStates, strengthOf, traceLength, violatesLiveness } from "../../../src/commands/portfolio/rank.ts";
import type { Result, StrategyEvent } from "../../../src/commands/task/strategy-events.ts";

/** The work seconds of an event, its index in `kinds`, and its arguments. */
export type Entry = readonly [at: number, kind: number, first: number, second: number, ...more: number[]];

export interface Stream {
  readonly events: readonly Entry[];
  /** The processor seconds that the strategy had used after some amounts of work, warm-up included. */
  readonly costs: readonly (readonly [work: number, seconds: number])[];
}

export interface Recording {
  /** The line of `models.tsv`, from 1. */
  readonly model: number;
  /** 1 or 0. */
  readonly hidesStates: number;
  readonly isTemporal: number;
  readonly streams: Readonly<Partial<Record<EngineName, Stream>>>;
}

const kinds = ["depth", "outlook", "bound", "answer", "failure", "forecast", "diagram"] as const;
const growths = ["growing", "slowing", "converging"] as const;
const trends = ["stalled", "open", "promising", "finishing", "concluding"] as const;
const results = [
  ...["unknown", "rejected", "seen all", "bounded", "sampled", "complete", "complete in a view"],
  ...["violation", "long violation", "lasso"],
] as const;

export const recordingsFile = "bench/performance/policy/recordings.jsonl";

export function readRecordings(root: string): readonly Recording[] {
  const lines = readFileSync(join(root, recordingsFile), "utf8").trim().split("\n");
  return lines.map((line): Recording => JSON.parse(line));
}

/** Appends an event, unless it tells the policy nothing new. Of many depths, it keeps those that are a tenth apart. */
export function append(entries: Entry[], event: StrategyEvent, at: number): void {
  if (event.kind === "progress") appendMeasures(entries, event.progress, at);
  if (event.kind === "outlook" && entries.some(isMeasure)) return;
  const numbers = numbersOf(event);
  if (numbers === null) return;
  const [kind, first] = numbers;
  const last = entries.findLast((entry) => entry[1] === kind);
  const isSame = last?.slice(1).join() === numbers.join();
  if (kinds[kind] === "depth" && last !== undefined && first <= last[2] * (first > 50 ? 1.1 : 1)) return;
  if (kinds[kind] === "outlook" && isSame) return;
  entries.push([Math.round(at * 1000) / 1000, ...numbers]);
}

const isMeasure = ([, kind]: Entry): boolean => kinds[kind] === "forecast" || kinds[kind] === "diagram";

/** Forecasts and the sizes of diagrams are recorded in place of their outlooks, so that these rules can be tuned too. */
function appendMeasures(entries: Entry[], { forecast, diagram, depth }: StepProgress, at: number): void {
  const short = (value: number): number => Number(value.toPrecision(3));
  const work = Math.round(at * 1000) / 1000;
  if (at < 1.05 * (entries.findLast(isMeasure)?.[0] ?? 0) + 0.01) return;
  if (diagram !== undefined) entries.push([work, kinds.indexOf("diagram"), short(diagram.states), diagram.nodes]);
  if (forecast === undefined) return;
  const { trend = "growing", seconds = 1e15, threads = 1 } = forecast ?? {};
  entries.push([work, kinds.indexOf("forecast"), growths.indexOf(trend), threads, short(seconds), depth]);
}

function numbersOf(event: StrategyEvent): readonly [number, number, number, ...number[]] | null {
  if (event.kind === "note" || event.kind === "veto") return null;
  if (event.kind === "progress")
    return event.progress.done === true && event.progress.unit !== "frame" ? [0, event.progress.depth, 0] : null;
  const kind = kinds.indexOf(event.kind);
  if (event.kind === "outlook") {
    const { trend, threads = 1, until = 0, guessesIntegers } = event.outlook;
    return [kind, trends.indexOf(trend), threads, until, ...(guessesIntegers ? [1] : [])];
  }
  if (event.kind === "failure") return [kind, 0, 0];
  const verdict = verdictOf(event.answer);
  const steps = "trace" in verdict ? traceLength(verdict) : reach(verdict);
  return [kind, results.indexOf(nameOf(event.answer)), Number.isFinite(steps) ? steps : 0];
}

function nameOf(result: Result): (typeof results)[number] {
  const verdict = verdictOf(result);
  switch (strengthOf(verdict)) {
    case "violated":
      if (violatesLiveness(verdict)) return "lasso";
      return result.details.isShortest === false ? "long violation" : "violation";
    case "complete":
      return skipsStates(verdict) ? "complete in a view" : "complete";
    case "bounded":
      return skipsStates(verdict) ? "sampled" : "bounded";
    default:
      if (verdict.kind === "error") return "rejected";
      return unknownIn(result)?.otherwise === "no error" ? "seen all" : "unknown";
  }
}

/** Returns the forecast of an entry, if it is one. */
function forecastOf([, kind, growth, used, seconds]: Entry, threads: number): Forecast | undefined {
  if (kinds[kind] !== "forecast") return undefined;
  return { states: 0, trend: growths[growth], seconds, threads: used > 1 ? threads : 1 };
}

/** Returns an event with the same meaning for the policy. A search that used several threads can use all `threads`. */
export function eventOf(entry: Entry, threads: number): StrategyEvent {
  const [at, kind, first, second, third, depth = 0] = entry;
  const name = kinds[kind];
  if (name === "depth") return { kind: "progress", progress: { depth: first, done: true, seconds: 0, terms: 0 } };
  if (name === "outlook") {
    const outlook = { trend: trends[first], threads: second > 1 ? threads : 1, until: third || undefined };
    return { kind: name, outlook: { ...outlook, guessesIntegers: entry[5] === 1 || undefined } };
  }
  if (name === "forecast" || name === "diagram") {
    const open: Outlook = { trend: "open" };
    const progress = { depth, seconds: 0, terms: 0 };
    const forecast = forecastOf(entry, threads);
    const outlook =
      name === "forecast"
        ? outlookOfSearch({ ...progress, forecast }, at, open)
        : outlookOfDiagrams({ ...progress, diagram: { states: first, nodes: second } }, at, open);
    return { kind: "outlook", outlook: outlook ?? open };
  }
  if (name === "failure") return { kind: name, failure: "memory", message: "" };
  return { kind: name, answer: { ...resultOf(results[first], second), engine: "recorded" } };
}

function resultOf(name: (typeof results)[number], steps: number): Result {
  const covering = (extent: Coverage["extent"], more: Partial<Coverage> = {}): Result =>
    evidenceOf([], [{ ...cover([evaluation], { extent, depth: steps, within: [] }), ...more }]);
  const violation = (of: "invariant" | "liveness", details: Details = {}): Result => {
    const states = Array.from({ length: steps + 1 }, () => ({ values: [], action: null }));
    const verdict: Verdict = { kind: "violated", of, property: "P", conjunct: null, trace: { variables: [], states } };
    return { ...evidenceOf([verdict]), details };
  };
  const byName: Readonly<Record<typeof name, () => Result>> = {
    unknown: () => evidenceOf([unknownVerdict("", steps)]),
    rejected: () => evidenceOf([{ kind: "error", diagnostics: [] }]),
    "seen all": () => ({ ...covering("all"), omissions: notChecked(["P"]) }),
    bounded: () => covering("bound"),
    sampled: () => covering("bound", { sampled: "random values" }),
    complete: () => covering("all"),
    "complete in a view": () => covering("all", { within: [{ kind: "VIEW", name: "V" }] }),
    violation: () => violation("invariant"),
    "long violation": () => violation("invariant", { isShortest: false }),
    lasso: () => violation("liveness"),
  };
  return byName[name]();
}

/** Returns the events of a stream. If its recording ends while it minimizes a trace, that trace is its answer there. */
export function eventsOf({ events, costs }: Stream): readonly Entry[] {
  const last = events.findLast(([, kind]) => ["bound", "answer", "failure"].includes(kinds[kind]));
  if (last === undefined || kinds[last[1]] !== "bound" || last[2] < results.indexOf("violation")) return events;
  return [
    ...events,
    [Math.max(costs[costs.length - 1][0], events[events.length - 1][0]), kinds.indexOf("answer"), last[2], last[3]],
  ];
}
