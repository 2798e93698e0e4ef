// The state of a strategy in a portfolio, how events update it, and queries on the states of all strategies.
import type { Details, EngineName } from "../answer/index.ts";
import { mergeObligations, type Obligation } from "../eval/verdict/obligation.ts";
import { isDisagreement } from "../certificate/cross-check/disagreement.ts";
import type { Forecast, StepProgress } from "../eval/verdict/report.ts";
import type { Counterexample } from "../eval/verdict/verdict.ts";
import type { Result } from "../eval/verdict/result.ts";
import { isUnlistable } from "../eval/explicit/index.ts";
import type { Failure, StrategyEvent } from "./strategy.ts";
import { compareResults, skipsStates, type Strength, strengthOf, traceLength, violatesLiveness } from "./rank.ts";
import { coversBehaviours, traits } from "./traits.ts";

/** The state of one strategy, accumulated from its events. */
export interface Attempt<Name extends string = EngineName> {
  readonly engine: Name;
  readonly isRunning: boolean;
  /** It has ended once, and was restarted to look for a shorter trace. */
  readonly isRestarted?: boolean;
  /** Its best answer so far. It may give several: when it is restarted, or when it continues beyond the bound. */
  readonly answer: Result<Details> | null;
  /** The obligations that its partial results have proved. */
  readonly proved: readonly Obligation[];
  /** A counterexample that it found beyond the bound. */
  readonly beyond?: Counterexample;
  /** It knows that an error is reachable, perhaps without a trace; see `vetoProofs`. */
  readonly isErrorReachable?: boolean;
  readonly failure: Failure | null;
  /** Its latest progress report. */
  readonly progress: StepProgress | null;
  /** Its report after its last finished step. Unlike `progress`, that of a parallel search does not depend on
   *  timing. */
  readonly lastStep: StepProgress | null;
  readonly forecast: Forecast | null;
  /** When its Houdini last refuted candidates, in seconds of the schedule. */
  readonly refutedAt?: number;
  /** The work seconds that it had spent at its last event. */
  readonly spent: number;
  /** The number of steps that it has finished without an error; -1 if not even the initial states. */
  readonly depth: number;
  /** The work seconds that it had spent when it finished each depth. */
  readonly finished: readonly number[];
  /** Whether it searches depth by depth and checks every state on the way. */
  readonly isThorough: boolean;
  /** When it gave its first answer or failed, in seconds of the schedule; 0 until then. */
  readonly seconds: number;
}

/** Returns the attempt of a strategy that does not work step by step. */
export function bareAttempt<Name extends string>(engine: Name): Attempt<Name> {
  const unknown = { answer: null, failure: null, progress: null, lastStep: null, forecast: null };
  return {
    engine,
    isRunning: true,
    ...unknown,
    proved: [],
    depth: -1,
    finished: [],
    isThorough: false,
    seconds: 0,
    spent: 0,
  };
}

/** Returns the attempt of a strategy of `check`. `hasView`: a VIEW or a hidden input may merge states. */
export function newAttempt(engine: EngineName, hasView = false): Attempt {
  const { covers } = traits[engine];
  return { ...bareAttempt(engine), isThorough: covers === "behaviours" || (covers === "states" && !hasView) };
}

/** Returns the attempt after an event at `seconds` of the schedule; `spent`: the strategy's own work seconds. */
export function afterEvent<Name extends string>(
  state: Attempt<Name>,
  event: Exclude<StrategyEvent, { kind: "note" }>,
  seconds: number,
  spent = seconds,
): Attempt<Name> {
  switch (event.kind) {
    case "progress":
      return event.progress.hasRefutedCandidates === true
        ? { ...state, refutedAt: seconds, spent }
        : afterProgress(state, event.progress, spent);
    case "bound": {
      const { verdict, obligations = [], details } = event.answer;
      const proofs = skipsStates(verdict) ? [] : obligations.filter(({ result }) => result.status === "proved");
      const known = { ...state, proved: mergeObligations([state.proved, proofs], "strongest") };
      return strengthOf(verdict) === "unknown"
        ? { ...known, beyond: details.beyond ?? state.beyond }
        : { ...known, answer: event.answer, seconds: isViolated(state) ? state.seconds : seconds };
    }
    case "answer": {
      const { answer } = event;
      const { verdict } = answer;
      const depth = verdict.kind === "holds" || verdict.kind === "unknown" ? verdict.depth : -1;
      // false if it searched only some behaviours
      const isThorough = state.isThorough && answer.details.isShortest !== false;
      const beyond = answer.details.beyond ?? state.beyond;
      const ended = { ...state, beyond, isRunning: false, isThorough, depth: Math.max(state.depth, depth) };
      if (state.answer === null) return { ...ended, answer, seconds };
      if (strengthOf(verdict) === "unknown") return ended; // keep the earlier answer
      // it was restarted for a shorter trace, and found none
      if (strengthOf(state.answer.verdict) === "violated" && strengthOf(verdict) !== "violated") return ended;
      return { ...ended, answer, seconds: strengthOf(state.answer.verdict) === "violated" ? state.seconds : seconds };
    }
    case "failure": {
      // a refuted search has missed behaviours, so its steps do not show that a trace is a shortest one
      const isThorough = state.isThorough && !isDisagreement(event.message);
      return { ...state, isRunning: false, isThorough, seconds, failure: event };
    }
  }
}

function afterProgress<Name extends string>(
  state: Attempt<Name>,
  progress: StepProgress,
  spent: number,
): Attempt<Name> {
  const { done, depth, unit, forecast = state.forecast, isErrorReachable = state.isErrorReachable } = progress;
  // a search repeats the depths of its trial run; until it is past them, the trial's forecast is better
  const updated = {
    ...state,
    progress,
    forecast: depth > state.depth ? forecast : state.forecast,
    isErrorReachable,
    spent,
  };
  if (done !== true || unit === "frame" || depth <= state.depth) return updated;
  const finished = [...state.finished, ...Array.from({ length: depth - state.depth }, () => spent)];
  return { ...updated, depth, finished, lastStep: progress };
}

const isViolated = ({ answer }: Attempt<string>): boolean =>
  answer !== null && strengthOf(answer.verdict) === "violated";

/** Whether the strategy is a guided search that still finds new cells. */
export const isGrowing = ({ isRunning, progress }: Attempt): boolean =>
  isRunning && progress?.coverage?.guided?.isGrowing === true;

/** Returns the depth up to which some strategy has checked all behaviours, or -1. */
export const depthOf = (states: readonly Attempt[]): number =>
  Math.max(-1, ...states.filter((s) => s.isThorough).map((s) => s.depth));

/** Whether the engine has found no error up to a bound. */
export const isBounded = ({ answer }: Attempt): boolean => answer !== null && strengthOf(answer.verdict) === "bounded";

/** Whether the strategy found no error, but may have skipped states. */
export const isInexact = ({ answer }: Attempt): boolean => answer !== null && skipsStates(answer.verdict);

/** Returns the length in steps of the strategy's counterexample. */
export const lengthOf = ({ answer }: Attempt): number => (answer === null ? 0 : traceLength(answer.verdict));

const isLiveness = ({ answer }: Attempt): boolean => answer !== null && violatesLiveness(answer.verdict);

/** Returns the attempts that have a result, or one of this strength, the best first. */
export function ranked<Name extends string>(
  attempts: readonly Attempt<Name>[],
  strength?: Strength,
): readonly Attempt<Name>[] {
  return attempts
    .flatMap((attempt) => (attempt.answer === null ? [] : [{ attempt, result: attempt.answer }]))
    .filter(({ result }) => strength === undefined || strengthOf(result.verdict) === strength)
    .sort((a, b) => compareResults(a.result, b.result))
    .map(({ attempt }) => attempt);
}

/** Returns the attempts that have found an error of the spec, the best first. */
export function violationsIn(states: readonly Attempt[]): readonly Attempt[] {
  const bounded = states.find(coversBehaviours);
  return ranked(states, "violated").filter(
    (state) => state === bounded || !mayAvoidEnumeration(state, bounded, states),
  );
}

/**
 * Whether the error is only that a set such as Nat cannot be enumerated, while the bounded search, which can choose an
 * element symbolically, may still give an answer.
 */
function mayAvoidEnumeration({ answer }: Attempt, bounded: Attempt | undefined, states: readonly Attempt[]): boolean {
  if (answer?.verdict.kind !== "evaluation-error" || !isUnlistable(answer.verdict.diagnostic)) return false;
  if (bounded === undefined) return false;
  const isDecided = bounded.answer !== null && strengthOf(bounded.answer.verdict) !== "unknown";
  const hasPassed = bounded.depth >= answer.verdict.trace.states.length - 1 && bounded.depth >= 0;
  return bounded.isRunning || isDecided || hasPassed || states.some(isBounded);
}

/**
 * Returns the answer of the bounded search if it rejects the model. Rejections by other engines do not count, because
 * they may concern a feature that only that engine lacks.
 */
export function refusalIn(states: readonly Attempt[]): Result<Details> | undefined {
  return states
    .filter(coversBehaviours)
    .flatMap(({ answer }) => (answer?.verdict.kind === "error" ? [answer] : []))
    .at(0);
}

/**
 * Whether the counterexample of `found` is a shortest one: either its engine searches depth by depth, or such an engine
 * has checked all shorter behaviours.
 */
export function isShortest(found: Attempt, states: readonly Attempt[]): boolean {
  const length = lengthOf(found);
  // the explicit search does not find lassos in order of length
  const thorough = states.filter((s) => s.isThorough && (coversBehaviours(s) || !isLiveness(found)));
  return length === 0 || thorough.some((s) => s.engine === found.engine || s.depth >= length - 1);
}
