// The policy that decides when `check` ends.
import { unmet } from "../eval/verdict/obligation.ts";
import { tuning } from "../runtime/index.ts";
import {
  type Attempt,
  depthOf,
  isBounded,
  isGrowing,
  isInexact,
  isShortest,
  refusalIn,
  violationsIn,
} from "./attempt.ts";
import { isRefuted } from "./failures.ts";
import { strengthOf } from "./rank.ts";
import { coversBehaviours, coversStates, isAuxiliary, isProver, onlyFindsViolations, traits } from "./traits.ts";

/** The user's options that determine how long `check` runs. */
export interface Goal {
  /** The steps that must be covered. */
  readonly length: number;
  /**
   * "all": no length was given, so a complete answer is worth waiting for. "length": only behaviours up to the given
   * length matter. "beyond": longer behaviours count too.
   */
  readonly asksFor: "all" | "length" | "beyond";
  readonly hasTimeLimit: boolean;
  readonly maxErrors: number;
  /** False: the forecast of the explicit search does not keep the run going. */
  readonly waitsForSearch?: boolean;
  /** The user has listed the engines, so an auxiliary one is waited for like any other. */
  readonly hasListedEngines?: boolean;
}

/**
 * Returns the second of the schedule at which `check` ends: 0 for now, `Infinity` for not yet. A run ends on a complete
 * answer, on a shortest counterexample, or when all strategies have ended. Otherwise it uses the whole time limit if
 * there is one, or else a work budget, which is extended while a strategy makes progress.
 */
export function endOfRun(states: readonly Attempt[], goal: Goal): number {
  const end = endOfBudget(states, goal);
  const isOpen = end > 0 && goal.asksFor === "all" && violationsIn(states).length === 0;
  const awaited = states.filter((state) => goal.waitsForSearch !== false || !coversStates(state));
  return isOpen ? Math.max(end, ...awaited.map((state) => extensionFor(state, end))) : end;
}

/** Like `endOfRun`, but without the extension for strategies that make progress. */
export function endOfBudget(states: readonly Attempt[], goal: Goal): number {
  const { minBeyondBound, maxBeyondBound, minExtraWork } = tuning.check;
  const isAwaited = (s: Attempt): boolean => !isAuxiliary(s) || goal.hasListedEngines === true || isMinimizing(s);
  if (!states.some((s) => s.isRunning && isAwaited(s)) || refusalIn(states) !== undefined) return 0;
  if (violationsIn(states).length > 0) return endOfShortening(states, goal);
  // a success that was reported as a partial result must not outlive its refutation
  if (states.some(isRefuted) && states.some((s) => s.answer !== null && strengthOf(s.answer.verdict) !== "unknown"))
    return 0;
  const awaitsSearch = needsExplicitSearch(states);
  if (!awaitsSearch && states.some((s) => isComplete(s, states))) return 0;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (states.some((s) => s.beyond !== undefined) && states.some((s) => isBounded(s) && !isInexact(s))) return 0;
  // all states are checked; the open property is not about single states, so random walks cannot decide it
  if (states.some(hasSeenAll) && states.every((s) => !s.isRunning || onlyFindsViolations(s))) return 0;
  // an explicit search that has ended without a complete answer was a sample, or has stopped at the bound
  const searched = states.find((s) => coversStates(s) && !s.isRunning && isBounded(s));
  if (goal.hasTimeLimit && (searched === undefined || !isInexact(searched))) return Infinity;
  const bounded = states.find(coversBehaviours) ?? searched ?? lastToEnd(states);
  if (bounded === undefined || bounded.isRunning) return Infinity;
  const minimum = goal.asksFor === "length" ? minExtraWork : minBeyondBound;
  const rest = states.some(isBounded) && !awaitsSearch ? Math.max(minimum, bounded.seconds) : maxBeyondBound;
  return bounded.seconds + Math.min(maxBeyondBound, rest);
}

/** Returns when a run that has found a counterexample ends. */
function endOfShortening(states: readonly Attempt[], goal: Goal): number {
  const { minExtraWork, maxShortening } = tuning.check;
  const violations = violationsIn(states);
  const first = Math.min(...violations.map((v) => v.seconds));
  const isBoundOpen = depthOf(states) < goal.length;
  if (states.some((s) => s.isRunning && findsMoreErrors(s, goal)))
    return isBoundOpen ? Infinity : first + maxShortening;
  if (isShortest(violations[0], states)) return 0;
  const isBoundRequested = goal.asksFor !== "all" && isBoundOpen && states.some((s) => s.isThorough && s.isRunning);
  return (
    first +
    (isBoundRequested || violations.some(isMinimizing)
      ? maxShortening
      : Math.min(maxShortening, Math.max(minExtraWork, first)))
  );
}

/** Whether a strategy has yet to finish minimizing its first counterexample. */
export const isMinimizing = (state: Attempt): boolean =>
  state.isRunning &&
  state.isRestarted !== true &&
  state.answer !== null &&
  strengthOf(state.answer.verdict) === "violated";

/** Whether several counterexamples are wanted, and this strategy is the one to find them. */
export const findsMoreErrors = (state: Pick<Attempt, "engine">, { maxErrors }: Pick<Goal, "maxErrors">): boolean =>
  maxErrors > 1 && traits[state.engine].honours.includes("maxErrors") && !onlyFindsViolations(state);

/**
 * Returns the second up to which a strategy's progress extends an undecided run. `end` is the end of the plain budget.
 */
function extensionFor(state: Attempt, end: number): number {
  const { maxGuided, proof, uncertain } = tuning.check.extensions;
  if (!state.isRunning) return 0;
  if (isGrowing(state)) return maxGuided;
  if (isProver(state)) {
    const { progress, spent, refutedAt = 0 } = state;
    if (spent >= proof.work) return 0;
    if (progress?.unit === "frame" && progress.depth > 0) return proof.until;
    return Math.max(uncertain * end, Math.min(proof.until, proof.afterHoudini * refutedAt));
  }
  if (state.forecast === null) return 0;
  const { trend, seconds } = state.forecast;
  const { maxLeft, until } = tuning.check.extensions[trend];
  if (seconds > maxLeft) return 0;
  // growth over so many levels comes from counters, which are usually unbounded
  return trend === "growing" && state.depth > tuning.forecast.steadyLevels ? uncertain * end : until;
}

/**
 * Returns the strategy that ended last, or undefined while any is running, except those that never end by themselves.
 */
function lastToEnd(states: readonly Attempt[]): Attempt | undefined {
  const others = states.filter((s) => !onlyFindsViolations(s));
  return others.some((s) => s.isRunning) ? undefined : others.sort((a, b) => a.seconds - b.seconds).at(-1);
}

/** Whether the explicit search is still at work on an obligation that no other engine can decide. */
function needsExplicitSearch(states: readonly Attempt[]): boolean {
  const isOpen = states.some(({ answer }) => unmet(answer?.obligations).some(({ kind }) => kind === "postcondition"));
  return isOpen && states.some((s) => coversStates(s) && s.isRunning);
}

/** Whether the engine found no error in any reachable state, but cannot decide some other property. */
export const hasSeenAll = ({ answer }: Attempt): boolean =>
  answer?.verdict.kind === "unknown" && answer.verdict.otherwise === "no error";

/**
 * Whether the engine's answer covers all reachable states. A VIEW hides some from the explicit search, so its answer
 * does not count while the bounded search, which sees them, is running.
 */
function isComplete({ answer }: Attempt, states: readonly Attempt[]): boolean {
  if (answer === null || strengthOf(answer.verdict) !== "complete") return false;
  const { verdict } = answer;
  const isViewed = "within" in verdict && verdict.within?.some((r) => r.kind === "VIEW") === true;
  return !isViewed || !states.some((s) => coversBehaviours(s) && s.isRunning);
}
