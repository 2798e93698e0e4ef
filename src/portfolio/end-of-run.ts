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
import { coversBehaviours, coversStates, isProver, onlyFindsViolations, traits } from "./traits.ts";

/** What the user has said about the effort of `check`. */
export interface Goal {
  /** The steps that must be covered. */
  readonly length: number;
  /** "all": no length was written, so a complete answer is worth waiting for. "length": the written length is the
   *  question. "beyond": longer behaviours count too. */
  readonly asksFor: "all" | "length" | "beyond";
  readonly hasTimeLimit: boolean;
  readonly maxErrors: number;
  /** False: the forecast of the explicit search does not keep the run going. */
  readonly waitsForSearch?: boolean;
}

/** Returns the second of the schedule at which `check` ends: 0 for now, `Infinity` for not yet. It ends with a complete
 *  answer, with a shortest counterexample, or when all strategies have. Otherwise they get the whole time limit if there
 *  is one, and else a counted budget, which is longer while one of them makes progress. */
export function endOfRun(states: readonly Attempt[], goal: Goal): number {
  const end = endOfBudget(states, goal);
  const isOpen = end > 0 && goal.asksFor === "all" && violationsIn(states).length === 0;
  const awaited = states.filter((state) => goal.waitsForSearch !== false || !coversStates(state));
  return isOpen ? Math.max(end, ...awaited.map((state) => patienceFor(state, end))) : end;
}

/** `endOfRun` without the wait for strategies that make progress. */
export function endOfBudget(states: readonly Attempt[], goal: Goal): number {
  const { minBeyondBound, maxBeyondBound, minNicety } = tuning.check;
  if (states.every((s) => !s.isRunning) || refusalIn(states) !== undefined) return 0;
  if (violationsIn(states).length > 0) return endOfShortening(states, goal);
  // a success that was reported as a partial result must not outlive its refutation
  if (states.some(isRefuted) && states.some((s) => s.answer !== null && strengthOf(s.answer.verdict) !== "unknown"))
    return 0;
  const awaitsSearch = needsExplicitSearch(states);
  if (!awaitsSearch && states.some((s) => isComplete(s, states))) return 0;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (states.some((s) => s.beyond !== undefined) && states.some((s) => isBounded(s) && !isInexact(s))) return 0;
  // what is undecided is more than states, in which alone walks find errors
  if (states.some(hasSeenAll) && states.every((s) => !s.isRunning || onlyFindsViolations(s))) return 0;
  // an explicit search that has ended without a complete answer was a sample, or has stopped at the bound
  const searched = states.find((s) => coversStates(s) && !s.isRunning && isBounded(s));
  if (goal.hasTimeLimit && (searched === undefined || !isInexact(searched))) return Infinity;
  const bounded = states.find(coversBehaviours) ?? searched ?? lastToEnd(states);
  if (bounded === undefined || bounded.isRunning) return Infinity;
  const least = goal.asksFor === "length" ? minNicety : minBeyondBound;
  const rest = states.some(isBounded) && !awaitsSearch ? Math.max(least, bounded.seconds) : maxBeyondBound;
  return bounded.seconds + Math.min(maxBeyondBound, rest);
}

/** The end of a run that has a counterexample. */
function endOfShortening(states: readonly Attempt[], goal: Goal): number {
  const { minNicety, maxShortening } = tuning.check;
  const violations = violationsIn(states);
  const first = Math.min(...violations.map((v) => v.seconds));
  const isBoundOpen = depthOf(states) < goal.length;
  if (states.some((s) => s.isRunning && findsMoreErrors(s, goal)))
    return isBoundOpen ? Infinity : first + maxShortening;
  if (isShortest(violations[0], states)) return 0;
  const isAsked = goal.asksFor !== "all" && isBoundOpen && states.some((s) => s.isThorough && s.isRunning);
  return (
    first +
    (isAsked || violations.some(isMinimizing) ? maxShortening : Math.min(maxShortening, Math.max(minNicety, first)))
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

/** The second until which the progress of a strategy keeps an undecided run going; `end`: that of its budget. */
function patienceFor(state: Attempt, end: number): number {
  const { maxGuided, proof, uncertain } = tuning.check.patience;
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
  const { fits, until } = tuning.check.patience[trend];
  if (seconds > fits) return 0;
  // so many levels that still grow come from counters, which are more often unbounded than not
  return trend === "growing" && state.depth > tuning.forecast.steadyLevels ? uncertain * end : until;
}

/** The strategy that ended last, once only those are left that never end by themselves. */
function lastToEnd(states: readonly Attempt[]): Attempt | undefined {
  const others = states.filter((s) => !onlyFindsViolations(s));
  return others.some((s) => s.isRunning) ? undefined : others.sort((a, b) => a.seconds - b.seconds).at(-1);
}

/** Whether the explicit search is still at work on an obligation that no other engine can decide. */
function needsExplicitSearch(states: readonly Attempt[]): boolean {
  const isOpen = states.some(({ answer }) => unmet(answer?.obligations).some(({ kind }) => kind === "postcondition"));
  return isOpen && states.some((s) => coversStates(s) && s.isRunning);
}

/** Whether the engine has found no error in any reachable state, and cannot decide something besides. */
export const hasSeenAll = ({ answer }: Attempt): boolean =>
  answer?.verdict.kind === "unknown" && answer.verdict.otherwise === "no error";

/** Whether the engine knows all reachable states. A VIEW hides some from the explicit search; the bounded search looks at
 *  them. */
function isComplete({ answer }: Attempt, states: readonly Attempt[]): boolean {
  if (answer === null || strengthOf(answer.verdict) !== "complete") return false;
  const { verdict } = answer;
  const isViewed = "within" in verdict && verdict.within?.some((r) => r.kind === "VIEW") === true;
  return !isViewed || !states.some((s) => coversBehaviours(s) && s.isRunning);
}
