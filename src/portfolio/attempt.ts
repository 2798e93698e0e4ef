import type { EngineName } from "../answer/index.ts";
import { isDisagreement } from "../certificate/cross-check/disagreement.ts";
import type { StepProgress } from "../eval/verdict/report.ts";
import type { Counterexample } from "../eval/verdict/verdict.ts";
import { isUnlistable } from "../eval/explicit/index.ts";
import type { Result } from "./result.ts";
import type { Failure, StrategyEvent } from "./strategy.ts";
import { compareResults, skipsStates, type Strength, strengthOf, traceLength, violatesLiveness } from "./rank.ts";

/** The events of one strategy so far. */
export interface Attempt<Name extends string = EngineName> {
  readonly engine: Name;
  readonly isRunning: boolean;
  /** The best of its answers: it may be asked again for a shorter trace, and may go on beyond the bound. */
  readonly answer: Result | null;
  /** An error that it has met beyond the bound. */
  readonly beyond?: Counterexample;
  /** It knows that an error is reachable, perhaps without a trace; see `vetoProofs`. */
  readonly isErrorReachable?: boolean;
  readonly failure: Failure | null;
  /** The latest that it has told. */
  readonly progress: StepProgress | null;
  /** Steps that it has finished without an error; -1 for none. */
  readonly depth: number;
  /** The work seconds that it took for each number of steps. */
  readonly finished: readonly number[];
  /** Whether it goes step by step and looks at every state on the way. */
  readonly isThorough: boolean;
  /** When it gave its first answer, or failed, in seconds of the schedule; 0 before. */
  readonly seconds: number;
}

/** `hasView`: a VIEW or a hidden input may hide states from the explicit search. */
export function newAttempt<Name extends string>(engine: Name, hasView = false): Attempt<Name> {
  const isThorough = engine === "bounded" || (engine === "explore" && !hasView);
  return {
    engine,
    isRunning: true,
    answer: null,
    failure: null,
    progress: null,
    depth: -1,
    finished: [],
    isThorough,
    seconds: 0,
  };
}

/** Returns the attempt after an event at `seconds` of the schedule; `spent`: the strategy's own work seconds. */
export function afterEvent<Name extends string>(
  state: Attempt<Name>,
  event: Exclude<StrategyEvent, { kind: "note" }>,
  seconds: number,
  spent = seconds,
): Attempt<Name> {
  switch (event.kind) {
    case "progress": {
      const { done, depth, unit, isErrorReachable } = event.progress;
      if (isErrorReachable !== undefined) return { ...state, progress: event.progress, isErrorReachable };
      const isStep = done === true && unit !== "frame";
      if (!isStep || depth <= state.depth) return { ...state, progress: event.progress };
      const finished = [...state.finished, ...Array.from({ length: depth - state.depth }, () => spent)];
      return { ...state, progress: event.progress, depth, finished };
    }
    case "bound":
      return strengthOf(event.answer.verdict) === "unknown"
        ? { ...state, beyond: event.answer.details.beyond ?? state.beyond }
        : { ...state, answer: event.answer, seconds: isViolated(state) ? state.seconds : seconds };
    case "answer": {
      const { answer } = event;
      const { verdict } = answer;
      const depth = verdict.kind === "holds" || verdict.kind === "unknown" ? verdict.depth : -1;
      const isThorough = state.isThorough && answer.details.isShortest !== false; // false: of a part of the behaviours
      const beyond = answer.details.beyond ?? state.beyond;
      const ended = { ...state, beyond, isRunning: false, isThorough, depth: Math.max(state.depth, depth) };
      if (state.answer === null) return { ...ended, answer, seconds };
      if (strengthOf(verdict) === "unknown") return ended; // it knows what it knew
      // asked again for a shorter trace, it has found none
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

const isViolated = ({ answer }: Attempt<string>): boolean =>
  answer !== null && strengthOf(answer.verdict) === "violated";

/** Whether the strategy is a guided search that still finds new cells. */
export const isGrowing = ({ isRunning, progress }: Attempt): boolean =>
  isRunning && progress?.coverage?.guided?.isGrowing === true;

/** Whether the engine has found no error up to a bound. */
export const isBounded = ({ answer }: Attempt): boolean => answer !== null && strengthOf(answer.verdict) === "bounded";

/** Whether the strategy found no error, but may have skipped states. */
export const isInexact = ({ answer }: Attempt): boolean => answer !== null && skipsStates(answer.verdict);

/** Returns the steps of the counterexample that a strategy has found. */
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
  const bounded = states.find(({ engine }) => engine === "bounded");
  return ranked(states, "violated").filter((state) => state === bounded || !mayDoWithoutList(state, bounded, states));
}

/** Whether the error is that a set such as Nat cannot be listed, and the bounded search, which need not list it to choose
 *  an element, may still be able to answer. */
function mayDoWithoutList({ answer }: Attempt, bounded: Attempt | undefined, states: readonly Attempt[]): boolean {
  if (answer?.verdict.kind !== "evaluation-error" || !isUnlistable(answer.verdict.diagnostic)) return false;
  if (bounded === undefined) return false;
  const isDecided = bounded.answer !== null && strengthOf(bounded.answer.verdict) !== "unknown";
  const hasPassed = bounded.depth >= answer.verdict.trace.states.length - 1 && bounded.depth >= 0;
  return bounded.isRunning || isDecided || hasPassed || states.some(isBounded);
}

/** The answer of the bounded search where it finds the model wrong. Other engines also refuse what only they do not
 *  support. */
export function refusalIn(states: readonly Attempt[]): Result | undefined {
  return states
    .flatMap(({ engine, answer }) => (engine === "bounded" && answer?.verdict.kind === "error" ? [answer] : []))
    .at(0);
}

/** Whether no behaviour leads to an error in fewer steps than the one that was `found`: its engine goes step by step, or
 *  one that does has seen all shorter behaviours. */
export function isShortest(found: Attempt, states: readonly Attempt[]): boolean {
  const length = lengthOf(found);
  // the explicit search does not look for loops step by step
  const thorough = states.filter((s) => s.isThorough && (s.engine === "bounded" || !isLiveness(found)));
  return length === 0 || thorough.some((s) => s.engine === found.engine || s.depth >= length - 1);
}
