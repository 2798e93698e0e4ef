import type { EngineName } from "../../answer/index.ts";
import type { StepProgress } from "../../engines/report.ts";
import type { Counterexample, Verdict } from "../../engines/verdict.ts";
import { isUnlistable } from "../../explicit/index.ts";
import type { SentAnswer } from "./engine-messages.ts";
import type { EngineEvent } from "./start-engine.ts";

/** What an engine has told so far. */
export interface EngineState {
  readonly engine: EngineName;
  readonly isRunning: boolean;
  /** The best of its answers: it may be asked again for a shorter trace, and may go on beyond the bound. */
  readonly answer: SentAnswer | null;
  /** An error that it has met beyond the bound. */
  readonly beyond?: Counterexample;
  readonly failure: { readonly kind: "memory" | "nesting" | "bug"; readonly message: string } | null;
  /** The latest that it has told. */
  readonly progress: StepProgress | null;
  /** Steps that it has finished without an error; -1 for none. */
  readonly depth: number;
  /** The processor seconds that it took for each number of steps. */
  readonly finished: readonly number[];
  /** Whether it goes step by step and looks at every state on the way. */
  readonly isThorough: boolean;
  /** When it gave its first answer, or failed, counted from the start of the run; 0 before. */
  readonly seconds: number;
}

/** `hasView`: a VIEW or a hidden input may hide states from the explicit search. */
export function newState(engine: EngineName, hasView = false): EngineState {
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

/** The state after the engine has told something, `seconds` after the start of the run; `spent`: those of a processor that
 *  it took itself. */
export function afterEvent(
  state: EngineState,
  event: Exclude<EngineEvent, { kind: "note" | "thread" }>,
  seconds: number,
  spent = seconds,
): EngineState {
  switch (event.kind) {
    case "progress": {
      const { done, depth, unit } = event.progress;
      const isStep = done === true && unit !== "frame";
      if (!isStep || depth <= state.depth) return { ...state, progress: event.progress };
      const finished = [...state.finished, ...Array.from({ length: depth - state.depth }, () => spent)];
      return { ...state, progress: event.progress, depth, finished };
    }
    case "bound":
      return strengthOf(event.answer.verdict) === "unknown"
        ? { ...state, beyond: event.answer.details.beyond ?? state.beyond }
        : { ...state, answer: event.answer, seconds };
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
      return { ...ended, answer, seconds: isBounded(state) ? seconds : state.seconds };
    }
    case "failure":
      return { ...state, isRunning: false, seconds, failure: { kind: event.failure, message: event.message } };
  }
}

/** How much an answer says, strongest first. */
export type Strength = "violated" | "complete" | "bounded" | "unknown";

export function strengthOf(verdict: Verdict): Strength {
  switch (verdict.kind) {
    case "proved":
      return "complete";
    case "holds":
      return verdict.complete ? "complete" : "bounded";
    case "unknown":
    case "error": // the engine does not take this model
      return "unknown";
    default:
      return "violated";
  }
}

/** Whether the engine has found no error up to a bound. */
export const isBounded = ({ answer }: EngineState): boolean =>
  answer !== null && strengthOf(answer.verdict) === "bounded";

/** Whether the engine has found no error, but may have skipped states: because of a VIEW, or of a hidden input. */
export function isInexact({ answer }: EngineState): boolean {
  if (answer?.verdict.kind !== "holds") return false;
  return answer.verdict.sampled !== undefined || answer.verdict.within?.some(({ kind }) => kind === "VIEW") === true;
}

/** Steps from an initial state to the error that an engine has found, with the one that closes a loop. */
export function lengthOf({ answer }: EngineState): number {
  if (answer === null || !("trace" in answer.verdict)) return 0;
  const { states, loop } = answer.verdict.trace;
  return Math.max(0, loop === undefined ? states.length - 1 : states.length);
}

function isLiveness({ answer }: EngineState): boolean {
  return answer?.verdict.kind === "violated" && answer.verdict.of === "liveness";
}

/** The engines that have found an error, those with the shortest traces first, and of these liveness last. */
export function violationsIn(states: readonly EngineState[]): readonly EngineState[] {
  const bounded = states.find(({ engine }) => engine === "bounded");
  return states
    .filter(({ answer }) => answer !== null && strengthOf(answer.verdict) === "violated")
    .filter((state) => state === bounded || !mayDoWithoutList(state, bounded, states))
    .sort((a, b) => lengthOf(a) - lengthOf(b) || Number(isLiveness(a)) - Number(isLiveness(b)));
}

/** Whether the error is that a set such as Nat cannot be listed, and the bounded search, which need not list it to choose
 *  an element, may still be able to answer. */
function mayDoWithoutList(
  { answer }: EngineState,
  bounded: EngineState | undefined,
  states: readonly EngineState[],
): boolean {
  if (answer?.verdict.kind !== "evaluation-error" || !isUnlistable(answer.verdict.diagnostic)) return false;
  if (bounded === undefined) return false;
  const isDecided = bounded.answer !== null && strengthOf(bounded.answer.verdict) !== "unknown";
  return bounded.isRunning || isDecided || states.some(isBounded);
}

/** The answer of the bounded search where it finds the model wrong. Other engines also refuse what only they do not
 *  support. */
export function refusalIn(states: readonly EngineState[]): SentAnswer | undefined {
  return states
    .flatMap(({ engine, answer }) => (engine === "bounded" && answer?.verdict.kind === "error" ? [answer] : []))
    .at(0);
}

/** Whether no behaviour leads to an error in fewer steps than the one that was `found`: its engine goes step by step, or
 *  one that does has seen all shorter behaviours. */
export function isShortest(found: EngineState, states: readonly EngineState[]): boolean {
  const length = lengthOf(found);
  // the explicit search does not look for loops step by step
  const thorough = states.filter((s) => s.isThorough && (s.engine === "bounded" || !isLiveness(found)));
  return length === 0 || thorough.some((s) => s.engine === found.engine || s.depth >= length - 1);
}
