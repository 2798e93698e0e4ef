// Runs the scheduler of `check` on engines that follow a script.
import { vi } from "vitest";
import type { Details, EngineName } from "../../src/answer/index.ts";
import { noSpan } from "../../src/base/span.ts";
import { noCoverage } from "../../src/eval/verdict/coverage.ts";
import { silentReporter } from "../../src/eval/verdict/report.ts";
import type { Verdict } from "../../src/eval/verdict/verdict.ts";
import type { Result } from "../../src/eval/verdict/result.ts";
import { bestOf } from "../../src/portfolio/best-of.ts";
import { isLast, type StrategyEvent } from "../../src/portfolio/strategy.ts";
import { runCheckPortfolio } from "../../src/portfolio/check-portfolio.ts";
import type { StrategyExecutor } from "../../src/portfolio/executors.ts";
import { goalOf } from "../../src/portfolio/plan-check.ts";
import { checkStrategies } from "../../src/portfolio/strategies.ts";
import { Budget, linkedSignal, tuning } from "../../src/runtime/index.ts";

/** The events of each engine, as pairs of a time in seconds and a text. A restarted engine continues in its list.
 *  - Progress: `step 3` (no error up to 3 steps), `frame 2`, `forecast 30 slowing` (work seconds left).
 *  - Partial results: `passed 10` (no error up to 10 steps), `found 5` (an error that is still being minimized).
 *  - Final results: `bounded 10`, `all 7`, `proved`, `wrong 5` (an error after 5 steps), `unlisted 5` (a set cannot be
 *    enumerated after 5 steps), `unknown`, `memory`. */
export type Script = Readonly<Partial<Record<EngineName, readonly (readonly [number, string])[]>>>;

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
    case "undecided": // a temporal property
      return { kind: "unknown", depth, reason: "incomplete", detail: "", otherwise: "no error" };
    case "unlisted": // such as Nat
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
  if (what === "refuted")
    return { kind: "progress", progress: { depth: 0, seconds: 0, terms: 0, hasRefutedCandidates: true } };
  if (what === "frame")
    return { kind: "progress", progress: { depth: Number(number), unit: "frame", seconds: 0, terms: 0 } };
  if (what === "forecast") {
    const trend = (["growing", "slowing", "converging"] as const).find((one) => text.endsWith(one));
    const forecast = trend === undefined ? null : { states: 1, seconds: Number(number), trend, threads: 1 };
    return { kind: "progress", progress: { depth: 1, seconds: 0, terms: 0, forecast } };
  }
  if (what === "growing" || what === "levelled") {
    const coverage = { ...noCoverage, guided: { cells: 1, isGrowing: what === "growing" } };
    return { kind: "progress", progress: { depth: 0, seconds: 0, terms: 0, coverage } };
  }
  if (what === "memory" || what === "bug") return { kind: "failure", failure: what, message: "" };
  const error = verdictOf(`wrong ${number}`);
  const answer: Result<Details> = {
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
  if (what === "found") return { kind: "bound", answer: { ...answer, verdict: error } };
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

export interface Outcome {
  readonly verdict: string;
  readonly seconds: number;
  readonly asked: readonly string[];
}

/** Runs the policy of `check` on scripted strategies, under fake timers. */
export async function run(
  script: Script,
  limit: number | null = null,
  interrupt = Infinity,
  hasView = false,
  bound?: number,
  maxErrors?: number,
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
    goal: goalOf({ length: bound, timeoutSeconds: limit ?? undefined, maxErrors }),
    hidesStates: hasView,
    executor,
    workers: checkStrategies.length,
    run: {
      budget: new Budget({ signal: linkedSignal(abort.signal, abort.signal, afterRound), timeoutSeconds: limit }),
      reporter: silentReporter,
    },
    onResult: () => {},
  });
  const { verdict, details } = bestOf(attempts, abort.signal.aborted ? "interrupted" : "timeout");
  const steps = "trace" in verdict ? verdict.trace.states.length - 1 : "depth" in verdict ? verdict.depth : "";
  const reason = verdict.kind === "unknown" ? ` ${verdict.reason}` : "";
  const longer = details.isShortest === false ? " or fewer" : "";
  return {
    verdict: `${verdict.kind}${reason} ${steps}${longer}`.trim(),
    seconds: Math.round(seconds),
    asked: asked.filter((one) => one !== "chained").slice(4),
  };
}

export const slow: Script = {
  bounded: [[300, "bounded 10"]],
  explore: [[300, "memory"]],
  walks: [[300, "unknown"]],
  proof: [[300, "unknown"]],
};
