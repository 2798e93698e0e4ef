// There are two clocks, and both count work instead of wall time. "Seconds of the schedule" are common to all
// strategies. "Work seconds" are the work of one strategy.
import { isDisagreement } from "../../engines/shared/cross-check/disagreement.ts";
import { unknownIn, verdictOf } from "../../semantics/verdict/conclude.ts";
import { type Coverage, maySkipStates } from "../../semantics/verdict/coverage.ts";
import type { Omission } from "../../semantics/verdict/omission.ts";
import type { Forecast, StepProgress } from "../../semantics/verdict/report.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../semantics/verdict/verdict.ts";
import { failedChecks } from "./further-errors.ts";
import type { Outlook } from "../task/strategy-events.ts";
import { compareResults, hasViolation, skipsStates, type Strength, strengthOf } from "./rank.ts";
import { type Row, type StrategyName, strategies } from "./strategies.ts";
import type { Failure, Result, StrategyEvent } from "../task/strategy-events.ts";
import { isBoundedSearch, isExplicitSearch } from "./roles.ts";

/** The row of one strategy of a run, with its state, which is accumulated from its events. */
export interface Attempt extends Row {
  readonly engine: StrategyName;
  readonly isRunning: boolean;
  /** Its best answer so far. It may give several: when it is restarted, or when it continues beyond the bound. */
  readonly answer: Result | null;
  /** The second of the schedule of that answer, of its first counterexample, or of its failure or cancellation. */
  readonly seconds: number;
  /** Every counterexample of its results, including those that a later one has replaced. */
  readonly found: readonly Counterexample[];
  /** The errors that it has gone on after, and the second of the schedule of the latest. */
  readonly checkErrors: readonly Result[];
  readonly checkErrorAt: number;
  /** The checks that it was restarted without, since other strategies had found errors of them. */
  readonly startedWithout: readonly string[];
  /** The length of the trace after which it was restarted, to look for a shorter or a further one. */
  readonly restartedFor?: number;
  /** The coverage of its partial results that needs no bound. */
  readonly proved: readonly Coverage[];
  /** A counterexample that it found beyond the bound. */
  readonly beyond?: Counterexample | undefined;
  /** Why its last result lacks states. An earlier result may still be its `answer`. */
  readonly lostStates?: Omission | undefined;
  /** It knows that an error is reachable, perhaps without a trace; see `vetoProofs`. */
  readonly isErrorReachable?: boolean | undefined;
  /** Set if it has crashed, or run out of memory. */
  readonly failure?: Failure;
  /** Its latest report, and the one after its last finished step, which does not depend on timing. */
  readonly progress?: StepProgress;
  readonly lastStep?: StepProgress;
  /** Its latest forecast, and the work seconds that it had spent at its latest report. */
  readonly forecast?: Forecast | null | undefined;
  readonly spent?: number;
  /** Its latest outlook, and the second of the schedule in which it reported that. */
  readonly outlook: Outlook;
  readonly outlookAt: number;
  /** The number of steps that it has finished without an error; -1 if not even the initial states. */
  readonly depth: number;
  /** Whether it searches depth by depth and checks every state on the way. */
  readonly isThorough: boolean;
}

/** Returns the initial attempt of a strategy. `hasView` is true if a VIEW or a hidden input may merge states. */
export function newAttempt(engine: StrategyName, hasView = false): Attempt {
  const row = strategies[engine];
  const isThorough = isBoundedSearch(row) || (isExplicitSearch(row) && !hasView);
  const results = {
    answer: null,
    seconds: 0,
    found: [],
    checkErrors: [],
    checkErrorAt: 0,
    startedWithout: [],
    proved: [],
  };
  return {
    ...row,
    ...results,
    engine,
    isRunning: true,
    outlook: { trend: "open" },
    outlookAt: 0,
    depth: -1,
    isThorough,
  };
}

/** Returns the attempt after an event that arrives at `seconds` of the schedule, and after `spent` work seconds. */
export function afterEvent(attempt: Attempt, event: StrategyEvent, seconds: number, spent = seconds): Attempt {
  switch (event.kind) {
    case "note":
      return attempt;
    case "veto":
      return { ...attempt, isErrorReachable: event.isErrorReachable };
    case "progress":
      return event.progress.hasRefutedCandidates === true ? attempt : afterProgress(attempt, event.progress, spent);
    case "outlook":
      // a search that has started again, as under another symmetry, keeps its outlook until it is past its earlier depth
      if (isExplicitSearch(attempt) && (attempt.progress?.depth ?? 0) < attempt.depth) return attempt;
      return { ...attempt, outlook: event.outlook, outlookAt: seconds };
    case "bound":
      return afterPartialResult(attempt, event.answer, seconds);
    case "answer":
      return afterAnswer(attempt, event.answer, seconds);
    case "failure": {
      // a refuted search has missed behaviours, so its steps do not show that a trace is a shortest one
      const isThorough = attempt.isThorough && !isDisagreement(event.message);
      return { ...attempt, isRunning: false, isThorough, seconds, failure: event };
    }
  }
}

function afterProgress(attempt: Attempt, progress: StepProgress, spent: number): Attempt {
  const { done, depth, unit, forecast = attempt.forecast } = progress;
  const updated = { ...attempt, progress, spent };
  // a search that has started again has no better forecast until it is past its earlier depth
  if (depth <= attempt.depth) return updated;
  return { ...updated, forecast, ...(done === true && unit !== "frame" && { depth, lastStep: progress }) };
}

function afterPartialResult(attempt: Attempt, partial: Result, seconds: number): Attempt {
  const proofs = partial.covered.filter((one) => one.isDepthFirst || (one.extent === "all" && !maySkipStates(one)));
  const { hasKeptGoing, isShortest = true } = partial.details;
  if (!hasKeptGoing) return { ...withResult(attempt, partial, seconds), proved: [...attempt.proved, ...proofs] };
  const checkErrors = [...attempt.checkErrors, partial];
  const isThorough = attempt.isThorough && isShortest;
  // a reachable error that the strategy knew of is this one
  return { ...attempt, checkErrors, checkErrorAt: seconds, isErrorReachable: false, isThorough };
}

function afterAnswer(attempt: Attempt, answer: Result, seconds: number): Attempt {
  const verdict = verdictOf(answer);
  const depth = Math.max(attempt.depth, verdict.kind === "holds" || verdict.kind === "unknown" ? verdict.depth : -1);
  // a search that cannot vouch for a shortest trace has covered only some behaviours
  const hasSampledChoices = answer.omissions.some(({ reason }) => reason === "values");
  const isThorough = attempt.isThorough && answer.details.isShortest !== false && !hasSampledChoices;
  const lostStates = answer.omissions.find(({ reason }) => reason === "states");
  const ended = { ...withResult(attempt, answer, seconds), isRunning: false, isThorough, depth, lostStates };
  return attempt.answer === null ? { ...ended, answer, seconds } : ended;
}

/** A decided result replaces the answer. A counterexample gives way only to a better result or, unless the strategy was
 *  restarted, to its minimized form. */
function withResult(attempt: Attempt, result: Result, seconds: number): Attempt {
  const { answer, restartedFor } = attempt;
  const found = [...result.findings.filter(isCounterexample), ...attempt.found];
  const updated = { ...attempt, found, beyond: result.details.beyond ?? attempt.beyond };
  if (strengthOf(verdictOf(result)) === "unknown") return updated;
  if (answer === null || !hasViolation(answer)) return { ...updated, answer: result, seconds };
  const isMinimized = restartedFor === undefined && hasViolation(result);
  return isMinimized || compareResults(result, answer) <= 0 ? { ...updated, answer: result } : updated;
}

/** Returns the verdict of the strategy's own evidence; undefined if it has none yet. */
export const ownVerdict = ({ answer }: Attempt): Verdict | undefined => (answer ? verdictOf(answer) : undefined);

export const strengthIn = ({ answer }: Attempt): Strength => (answer ? strengthOf(verdictOf(answer)) : "unknown");

/** Whether the strategy has found an error, or that there is none. */
export const hasResult = (attempt: Attempt): boolean => strengthIn(attempt) !== "unknown";

/** Whether the strategy has found no error up to a bound. */
export const isBounded = (attempt: Attempt): boolean => strengthIn(attempt) === "bounded";

/** Whether the strategy found no error, but may have skipped states. */
export const isInexact = ({ answer }: Attempt): boolean => answer !== null && skipsStates(verdictOf(answer));

/** Whether the strategy found no error in any reachable state, but cannot decide some other property. */
export const hasSeenAll = ({ answer }: Attempt): boolean => unknownIn(answer)?.otherwise === "no error";

/** Whether the cross-check has refuted this strategy's result. */
export const isRefuted = ({ failure }: Attempt): boolean => failure !== undefined && isDisagreement(failure.message);

/** Returns the checks that the strategy has stopped checking. */
export const droppedBy = (a: Attempt): readonly string[] => [...failedChecks(a.checkErrors), ...a.startedWithout];
