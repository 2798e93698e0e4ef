import type { Details, EngineSummary } from "../answer/index.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import { bareResult, type Result } from "../eval/verdict/result.ts";
import { type Attempt, depthOf, ranked, isShortest, refusalIn, violationsIn } from "./attempt.ts";
import { findingsOf } from "./findings-of.ts";
import { hasSeenAll } from "./end-of-run.ts";
import { coversBehaviours, onlyFindsViolations } from "./traits.ts";

/** Why a run ended while strategies were still running: the time limit, Ctrl-C, or its work budget. */
type Cut = "timeout" | "interrupted" | "budget";

type Unknown = Extract<Verdict, { kind: "unknown" }>;

/**
 * Returns the strongest answer of all engines, with a summary of each in `details.engines`. Among violations the
 * shortest trace wins, and among bounded results the greatest depth. `cut` says why running engines were stopped.
 *
 * Precondition: all engines checked the same model. `conclude` merges the obligations that the winner left open.
 */
export function bestOf(states: readonly Attempt[], cut: Cut): Result<Details> {
  const refusal = refusalIn(states);
  if (refusal !== undefined) return refusal;
  const violated = violationsIn(states).at(0);
  const beyond = states
    .flatMap((s) => s.beyond ?? [])
    .sort((a, b) => a.trace.states.length - b.trace.states.length)
    .at(0);
  // an error beyond the bound refutes a complete answer
  const complete = beyond === undefined ? ranked(states, "complete").at(0) : undefined;
  const best = violated ?? complete ?? ranked(states, "bounded").at(0);
  const answer = withGreatestDepth(best?.answer ?? undecided(states, cut), states);
  const shortest = violated === undefined ? {} : { isShortest: isShortest(violated, states) };
  const walks = states.find(onlyFindsViolations);
  const coverage = walks?.answer?.details.coverage ?? walks?.progress?.coverage;
  return {
    ...answer,
    warnings: findingsOf(answer, violated === undefined ? states : null),
    details: {
      ...answer.details,
      ...shortest,
      ...(coverage === undefined || (violated ?? complete) !== undefined ? {} : { coverage }),
      ...(beyond === undefined ? {} : { beyond }),
      engines: states.map((state) => summaryOf(state, cut)),
    },
  };
}

/**
 * Raises the depth of a bounded result to the greatest that any engine has covered. This does not apply to temporal
 * properties, since only the bounded search looks for lassos up to a depth.
 */
function withGreatestDepth(answer: Result<Details>, states: readonly Attempt[]): Result<Details> {
  const { verdict } = answer;
  if (verdict.kind !== "holds" || verdict.complete || (verdict.temporal ?? []).length > 0) return answer;
  const depth = Math.max(verdict.depth, depthOf(states));
  return { ...answer, verdict: { ...verdict, depth }, depth };
}

/**
 * Builds the result when no engine has decided: the first reason that an engine gives, and the greatest depth covered.
 */
function undecided(states: readonly Attempt[], cut: Cut): Result<Details> {
  const depth = depthOf(states);
  const first = states.find((s) => !onlyFindsViolations(s) && s.answer !== null)?.answer;
  // all engines reject the same temporal formulas, so prefer one that has also covered every reachable state
  const complete = states.find((s) => hasSeenAll(s) && rejectsFormula(s.answer))?.answer;
  const given = rejectsFormula(first) ? (complete ?? first) : first;
  // if the bounded search was stopped, report that, not another engine's unsupported feature such as Gen
  const isCut =
    cut !== "budget" &&
    !rejectsFormula(given) &&
    states.some((s) => coversBehaviours(s) && s.isRunning && s.answer === null);
  const givenUnknown = given?.verdict.kind === "unknown" ? given.verdict : null;
  const verdict =
    givenUnknown === null || (isCut && givenUnknown.reason === "incomplete") ? reasonOf(states, cut) : givenUnknown;
  return {
    ...(given ?? bareResult(verdict)),
    verdict: { ...verdict, depth: Math.max(verdict.depth, depth) },
    depth: Math.max(0, depth),
  };
}

const rejectsFormula = (answer: Result<Details> | null | undefined): boolean =>
  answer?.verdict.kind === "unknown" && answer.verdict.cause === "formula";

function reasonOf(states: readonly Attempt[], cut: Cut): Unknown {
  const unknown = { kind: "unknown", depth: -1, detail: "" } as const;
  if (states.some((s) => s.isRunning) && cut !== "budget") return { ...unknown, reason: cut };
  const failure = states.flatMap((s) => (s.failure === null ? [] : [s.failure])).at(0);
  return failure?.failure === "memory"
    ? { ...unknown, reason: "memory", detail: "the checker's memory" }
    : { ...unknown, reason: "incomplete", detail: failure?.message ?? "no engine decided this model" };
}

function summaryOf(state: Attempt, cut: Cut): EngineSummary {
  const { engine, answer, failure, depth, seconds } = state;
  const progress = cut === "budget" ? (state.lastStep ?? state.progress) : state.progress;
  const { search, walks } = answer?.details ?? {};
  const { generated, distinct } = { distinct: 0, ...(search ?? walks ?? progress?.states ?? { generated: 0 }) };
  return {
    engine,
    verdict: answer?.verdict ?? null,
    depth,
    seconds,
    states: generated === 0 ? null : { generated, distinct },
    walks: walks?.walks ?? null,
    failure: failure?.failure ?? null,
  };
}
