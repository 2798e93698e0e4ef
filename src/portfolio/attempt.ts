// An attempt is the record that a portfolio keeps of one strategy. This file updates it from the strategy's events, and
// answers the questions that the scheduling and merging policies have about all attempts of a run.
//
// There are two clocks, and both count work instead of wall time. "Seconds of the schedule" are common to all
// strategies. "Work seconds" are the work of one strategy.
import type { Details, EngineName } from "../answer/index.ts";
import { isDisagreement } from "../certificate/cross-check/disagreement.ts";
import type { Forecast, StepProgress } from "../eval/verdict/report.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../eval/verdict/verdict.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";
import { endsRun } from "../eval/verdict/ends-run.ts";
import type { Failure, Result, StrategyEvent } from "./strategy.ts";
import {
  compareResults,
  hasViolation,
  skipsStates,
  type Strength,
  strengthOf,
  traceLength,
  violatesLiveness,
} from "./rank.ts";
import { failedChecks } from "./further-errors.ts";
import type { Outlook } from "./outlook.ts";
import { type Row, strategies } from "./strategies.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";
import { type Coverage, maySkipStates } from "../eval/verdict/coverage.ts";

/** The state of one strategy, accumulated from its events. */
export interface Attempt<Name extends string = EngineName> {
  readonly engine: Name;
  readonly covers: Row["covers"];
  readonly isRunning: boolean;
  /** Whether it has ended once, and was restarted to look for a shorter trace. */
  readonly isRestarted?: boolean;
  /** Its best answer so far. It may give several: when it is restarted, or when it continues beyond the bound. */
  readonly answer: Evidence<Details> | null;
  /** Every counterexample of its results, including those that a later one has replaced. */
  readonly found: readonly Counterexample[];
  /** The errors that it has gone on after, and the second of the schedule of the latest. */
  readonly failures: readonly Evidence<Details>[];
  readonly failedAt: number;
  /** The checks that it was restarted without, since other strategies had found errors of them. */
  readonly startedWithout: readonly string[];
  /** The coverage of its partial results that needs no bound. */
  readonly proved: readonly Coverage[];
  /** A counterexample that it found beyond the bound. */
  readonly beyond?: Counterexample;
  /** It knows that an error is reachable, perhaps without a trace; see `vetoProofs`. */
  readonly isErrorReachable?: boolean;
  readonly failure: Failure | null;
  /** Its latest progress report. */
  readonly progress: StepProgress | null;
  /**
   * Its report after its last finished step. Unlike `progress`, this does not depend on timing, even in a parallel
   * search.
   */
  readonly lastStep: StepProgress | null;
  readonly forecast: Forecast | null;
  /** Its latest outlook, and the second of the schedule in which it reported that. */
  readonly outlook: Outlook;
  readonly outlookAt: number;
  /** The work seconds that it had spent at its last event. */
  readonly spent: number;
  /** The number of steps that it has finished without an error; -1 if not even the initial states. */
  readonly depth: number;
  /** Whether it searches depth by depth and checks every state on the way. */
  readonly isThorough: boolean;
  /** When it gave its first answer or failed, in seconds of the schedule; 0 until then. */
  readonly seconds: number;
}

/** Returns the initial attempt of a strategy that does not search depth by depth. */
export function bareAttempt<Name extends string>(engine: Name): Attempt<Name> {
  return {
    engine,
    covers: "everything",
    isRunning: true,
    answer: null,
    failure: null,
    progress: null,
    lastStep: null,
    forecast: null,
    found: [],
    failures: [],
    failedAt: 0,
    startedWithout: [],
    proved: [],
    depth: -1,
    outlook: { trend: "open" },
    outlookAt: 0,
    isThorough: false,
    seconds: 0,
    spent: 0,
  };
}

/**
 * Returns the initial attempt of a strategy of `check`. `hasView` is true if a VIEW or a hidden input may merge states.
 */
export function newAttempt(engine: EngineName, hasView = false): Attempt {
  const { covers } = strategies[engine];
  return { ...bareAttempt(engine), covers, isThorough: covers === "behaviours" || (covers === "states" && !hasView) };
}

/**
 * Returns the attempt after an event that arrives at `seconds` of the schedule, when the strategy has worked for
 * `spent` work seconds.
 */
export function afterEvent<Name extends string>(
  attempt: Attempt<Name>,
  event: StrategyEvent,
  seconds: number,
  spent = seconds,
): Attempt<Name> {
  switch (event.kind) {
    case "note":
      return attempt;
    case "progress":
      return event.progress.hasRefutedCandidates === true ? attempt : afterProgress(attempt, event.progress, spent);
    case "outlook":
      // a search that has started again, as under another symmetry, keeps its outlook until it is past its earlier depth
      return attempt.covers === "states" && (attempt.progress?.depth ?? 0) < attempt.depth
        ? attempt
        : { ...attempt, outlook: event.outlook, outlookAt: seconds };
    case "bound":
      if (event.answer.details.hasKeptGoing === true) return afterFailure(attempt, event.answer, seconds);
      return afterPartialResult(withFound(attempt, event.answer), event.answer, seconds);
    case "answer":
      return afterAnswer(withFound(attempt, event.answer), event.answer, seconds);
    case "failure": {
      // a refuted search has missed behaviours, so its steps do not show that a trace is a shortest one
      const isThorough = attempt.isThorough && !isDisagreement(event.message);
      return { ...attempt, isRunning: false, isThorough, seconds, failure: event };
    }
  }
}

/** A reachable error that the strategy knew of is this one. */
const afterFailure = <Name extends string>(
  attempt: Attempt<Name>,
  failure: Result,
  seconds: number,
): Attempt<Name> => ({
  ...attempt,
  failures: [...attempt.failures, failure],
  failedAt: seconds,
  isErrorReachable: false,
  isThorough: attempt.isThorough && failure.details.isShortest !== false,
});

/** Returns the checks that the strategy has stopped checking. */
export const droppedBy = ({ failures, startedWithout }: Attempt<string>): readonly string[] => [
  ...failedChecks(failures),
  ...startedWithout,
];

/** Returns each failure of a run, with `details.isShortest`. */
export const failuresIn = (attempts: readonly Attempt[]): readonly Result[] =>
  attempts.flatMap((attempt) =>
    attempt.failures.map((answer) => ({
      ...answer,
      details: { ...answer.details, isShortest: isShortest({ ...attempt, answer }, attempts) },
    })),
  );

const withFound = <Name extends string>(attempt: Attempt<Name>, { findings }: Evidence<Details>): Attempt<Name> => ({
  ...attempt,
  found: [...findings.filter(isCounterexample), ...attempt.found],
});

/** Whether the attempt keeps its counterexample: it was restarted for a shorter one, and this result has no better one. */
const keepsViolation = (attempt: Attempt<string>, result: Evidence<Details>): boolean =>
  attempt.answer !== null &&
  isViolated(attempt) &&
  compareResults(attempt.answer, result) < 0 &&
  (attempt.isRestarted === true || !hasViolation(result));

function afterPartialResult<Name extends string>(
  attempt: Attempt<Name>,
  partial: Evidence<Details>,
  seconds: number,
): Attempt<Name> {
  const proofs = partial.covered.filter(
    (coverage) => coverage.isDepthFirst === true || (coverage.extent === "all" && !maySkipStates(coverage)),
  );
  const updated = { ...attempt, proved: [...attempt.proved, ...proofs] };
  const strength = strengthOf(verdictOf(partial));
  if (strength === "unknown") return { ...updated, beyond: partial.details.beyond ?? attempt.beyond };
  if (keepsViolation(attempt, partial)) return updated;
  return { ...updated, answer: partial, seconds: isViolated(attempt) ? attempt.seconds : seconds };
}

function afterAnswer<Name extends string>(
  attempt: Attempt<Name>,
  answer: Evidence<Details>,
  seconds: number,
): Attempt<Name> {
  const verdict = verdictOf(answer);
  const depth = verdict.kind === "holds" || verdict.kind === "unknown" ? verdict.depth : -1;
  // a search that cannot vouch for a shortest trace has covered only some behaviours
  const hasSampledChoices = answer.omissions.some(({ reason }) => reason === "values");
  const isThorough = attempt.isThorough && answer.details.isShortest !== false && !hasSampledChoices;
  const beyond = answer.details.beyond ?? attempt.beyond;
  const ended = { ...attempt, beyond, isRunning: false, isThorough, depth: Math.max(attempt.depth, depth) };
  if (attempt.answer === null) return { ...ended, answer, seconds };
  if (strengthOf(verdict) === "unknown") return ended; // keep the earlier answer
  if (keepsViolation(attempt, answer)) return ended;
  return { ...ended, answer, seconds: isViolated(attempt) ? attempt.seconds : seconds };
}

function afterProgress<Name extends string>(
  attempt: Attempt<Name>,
  progress: StepProgress,
  spent: number,
): Attempt<Name> {
  const { done, depth, unit, forecast = attempt.forecast, isErrorReachable = attempt.isErrorReachable } = progress;
  // a search that has started again has no better forecast until it is past its earlier depth
  const updated = {
    ...attempt,
    progress,
    forecast: depth > attempt.depth ? forecast : attempt.forecast,
    isErrorReachable,
    spent,
  };
  if (done !== true || unit === "frame" || depth <= attempt.depth) return updated;
  return { ...updated, depth, lastStep: progress };
}

/** Returns the strength of the strategy's own verdict; "unknown" if it has none yet. */
const strengthIn = ({ answer }: Attempt<string>): Strength => (answer ? strengthOf(verdictOf(answer)) : "unknown");

const isViolated = (attempt: Attempt<string>): boolean => strengthIn(attempt) === "violated";

/** Whether the strategy has found an error, or that there is none. */
export const hasResult = (attempt: Attempt<string>): boolean => strengthIn(attempt) !== "unknown";

/** Returns the verdict of the strategy's own evidence; undefined if it has none yet. */
export const ownVerdict = ({ answer }: Attempt<string>): Verdict | undefined =>
  answer === null ? undefined : verdictOf(answer);

/** Returns the attempt of the bounded search, which alone sees past a VIEW and chooses from sets such as Nat. */
export const boundedIn = (attempts: readonly Attempt[]): Attempt | undefined =>
  attempts.find(({ covers }) => covers === "behaviours");

/** Returns the attempt of the explicit search, which alone counts states and decides a POSTCONDITION. */
export const explicitIn = (attempts: readonly Attempt[]): Attempt | undefined =>
  attempts.find(({ covers }) => covers === "states");

/** Returns the depth up to which some strategy has checked all behaviours, or -1. */
export const depthOf = (attempts: readonly Attempt[]): number =>
  Math.max(-1, ...attempts.filter((s) => s.isThorough).map((s) => s.depth));

/** Whether the engine has found no error up to a bound. */
export const isBounded = (attempt: Attempt): boolean => strengthIn(attempt) === "bounded";

/** Whether the strategy found no error, but may have skipped states. */
export const isInexact = ({ answer }: Attempt): boolean => answer !== null && skipsStates(verdictOf(answer));

/** Returns the length in steps of the strategy's counterexample. */
export const lengthOf = ({ answer }: Attempt): number => (answer === null ? 0 : traceLength(verdictOf(answer)));

/** Returns the attempts that have a result, or one of this strength, the best first. */
export function ranked<Name extends string>(
  attempts: readonly Attempt<Name>[],
  strength?: Strength,
): readonly Attempt<Name>[] {
  return attempts
    .flatMap((attempt) => (attempt.answer === null ? [] : [{ attempt, result: attempt.answer }]))
    .filter(({ attempt }) => strength === undefined || strengthIn(attempt) === strength)
    .sort((a, b) => compareResults(a.result, b.result))
    .map(({ attempt }) => attempt);
}

/** Returns the attempts that have found an error of the spec, the best first. */
export function violationsIn(attempts: readonly Attempt[]): readonly Attempt[] {
  const bounded = boundedIn(attempts);
  return ranked(attempts, "violated").filter(
    (attempt) => isFinal(attempt) || !mayAvoidEnumeration(attempt, bounded, attempts),
  );
}

const isFinal = (attempt: Attempt): boolean => endsRun(ownVerdict(attempt), attempt.covers === "behaviours");

/**
 * Whether the bounded search, which can choose an element of a set such as Nat symbolically, may still give an answer.
 * Precondition: the attempt's error does not end the run by itself.
 */
function mayAvoidEnumeration(attempt: Attempt, bounded: Attempt | undefined, attempts: readonly Attempt[]): boolean {
  const error = ownVerdict(attempt);
  if (error?.kind !== "evaluation-error" || bounded === undefined) return false;
  const hasPassed = bounded.depth >= error.trace.states.length - 1 && bounded.depth >= 0;
  return bounded.isRunning || hasResult(bounded) || hasPassed || attempts.some(isBounded);
}

/**
 * Returns an answer that rejects the model: that of the bounded search, or one with a failed evaluation. Other rejections
 * do not count, because they may concern a feature that only that engine lacks.
 */
export function refusalIn(attempts: readonly Attempt[]): Evidence<Details> | undefined {
  return attempts.find((s) => isFinal(s) && ownVerdict(s)?.kind === "error")?.answer ?? undefined;
}

/**
 * Whether the counterexample of `found` is a shortest one: either its engine searches depth by depth, or such an engine
 * has checked all shorter behaviours.
 */
export function isShortest(found: Attempt, attempts: readonly Attempt[]): boolean {
  const length = lengthOf(found);
  const isLasso = found.answer !== null && violatesLiveness(verdictOf(found.answer));
  // the explicit search does not find lassos in order of length
  const checks = failedChecks(found.answer === null ? [] : [found.answer]);
  const thorough = attempts
    .filter((s) => s.isThorough && (s.covers === "behaviours" || !isLasso))
    .filter(({ startedWithout }) => !checks.some((name) => startedWithout.includes(name)));
  return length === 0 || thorough.some((s) => s.engine === found.engine || s.depth >= length - 1);
}
