// The policy that decides when `check` ends. All times are seconds of the schedule, which count work and not wall time.
// Each `Attempt` is the current state of one strategy. docs/guide/which-command.md has a table of the budgets.
import { tuning } from "../runtime/index.ts";
import {
  type Attempt,
  depthOf,
  hasResult,
  isBounded,
  isCompact,
  isGrowing,
  isInexact,
  isShortest,
  ownVerdict,
  refusalIn,
  violationsIn,
} from "./attempt.ts";
import { isRefuted } from "./failures.ts";
import { hasViolation, isEndedBySpec, strengthOf } from "./rank.ts";
import {
  coversBehaviours,
  coversStates,
  isAuxiliary,
  isProver,
  onlyFindsViolations,
  strategies,
} from "./strategies.ts";
import { unknownIn, verdictOf } from "../eval/verdict/conclude.ts";
import type { Obligation } from "../eval/verdict/obligation.ts";
import { completed } from "./join-attempts.ts";

/** The user's options that determine how long `check` runs. */
export interface Goal {
  /** The bound: all behaviours of up to this many steps must be covered. */
  readonly length: number;
  /**
   * The kind of answer that the user wants:
   * - "all": no length was given, so a complete answer is worth waiting for.
   * - "length": only behaviours up to the given length matter.
   * - "beyond": a length was given, but longer behaviours count too.
   */
  readonly asksFor: "all" | "length" | "beyond";
  readonly hasTimeLimit: boolean;
  readonly maxErrors: number;
  /** False: the forecast of the explicit search does not keep the run going. */
  readonly waitsForSearch?: boolean;
  /** The user has listed the engines, so an auxiliary one is waited for like any other. */
  readonly hasListedEngines?: boolean;
  /** The obligations of the model. Without them, each strategy's answer counts on its own. */
  readonly obligations?: readonly Obligation[];
}

/**
 * Returns the second of the schedule at which `check` ends: 0 for now, `Infinity` for not yet. A run ends on a complete
 * answer, on a shortest counterexample, or when all strategies have ended. Otherwise it uses the whole time limit if
 * there is one, or else a work budget, which is extended while a strategy makes progress.
 */
export function endOfRun(attempts: readonly Attempt[], goal: Goal): number {
  const end = endOfBudget(completed(attempts, goal.obligations), goal);
  const isOpen = end > 0 && goal.asksFor === "all" && violationsIn(attempts).length === 0;
  const awaited = attempts.filter((attempt) => goal.waitsForSearch !== false || !coversStates(attempt));
  return isOpen ? Math.max(end, ...awaited.map((attempt) => extensionFor(attempt, end))) : end;
}

/** Like `endOfRun`, but without the extension for strategies that make progress. */
function endOfBudget(attempts: readonly Attempt[], goal: Goal): number {
  const isAwaited = (s: Attempt): boolean => !isAuxiliary(s) || goal.hasListedEngines === true || isMinimizing(s);
  if (!attempts.some((s) => s.isRunning && isAwaited(s)) || refusalIn(attempts) !== undefined) return 0;
  if (violationsIn(attempts).length > 0) return endOfShortening(attempts, goal);
  return isSettled(attempts, goal) ? 0 : endOfOpenRun(attempts, goal);
}

/** Whether more work cannot improve the answer of a run without a counterexample. */
function isSettled(attempts: readonly Attempt[], goal: Goal): boolean {
  // a success that was reported as a partial result must not outlive its refutation by the cross-check
  if (attempts.some(isRefuted) && attempts.some(hasResult)) return true;
  if (attempts.some((s) => isEndedBySpec(ownVerdict(s)))) return true;
  if (attempts.some((s) => coversStates(s) && overflowsWithinBound(s.answer, goal))) return true;
  if (!needsExplicitSearch(attempts, goal) && attempts.some((s) => isComplete(s, attempts))) return true;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (attempts.some((s) => s.beyond !== undefined) && attempts.some((s) => isBounded(s) && !isInexact(s))) return true;
  // all states are checked; the open property is not about single states, so random walks cannot decide it
  const mayDecide = (s: Attempt): boolean =>
    s.isRunning && !onlyFindsViolations(s) && (!isAuxiliary(s) || isCompact(s));
  return attempts.some(hasSeenAll) && !attempts.some(mayDecide);
}

/** Returns when a run ends that may still get a stronger answer: some time after the bound is covered. */
function endOfOpenRun(attempts: readonly Attempt[], goal: Goal): number {
  const { minBeyondBound, maxBeyondBound, minExtraWork } = tuning.check;
  // an explicit search that has ended without a complete answer was a sample, or has stopped at the bound
  const searched = attempts.find((s) => coversStates(s) && !s.isRunning && isBounded(s));
  if (goal.hasTimeLimit && (searched === undefined || !isInexact(searched))) return Infinity;
  const bounded = attempts.find(coversBehaviours) ?? searched ?? lastToEnd(attempts);
  if (bounded === undefined || bounded.isRunning) return Infinity;
  const minimum = goal.asksFor === "length" ? minExtraWork : minBeyondBound;
  const hasAnswer = attempts.some(isBounded) && !needsExplicitSearch(attempts, goal);
  const extraWork = hasAnswer ? Math.max(minimum, bounded.seconds) : maxBeyondBound;
  return bounded.seconds + Math.min(maxBeyondBound, extraWork);
}

/** Returns when a run that has found a counterexample ends. */
function endOfShortening(attempts: readonly Attempt[], goal: Goal): number {
  const { minExtraWork, maxShortening } = tuning.check;
  const violations = violationsIn(attempts);
  const foundAt = Math.min(...violations.map((v) => v.seconds));
  const isBoundOpen = depthOf(attempts) < goal.length;
  if (attempts.some((s) => s.isRunning && findsMoreErrors(s, goal)))
    return isBoundOpen ? Infinity : foundAt + maxShortening;
  if (isShortest(violations[0], attempts)) return 0;
  const isBoundRequested = goal.asksFor !== "all" && isBoundOpen && attempts.some((s) => s.isThorough && s.isRunning);
  if (isBoundRequested || violations.some(isMinimizing)) return foundAt + maxShortening;
  return foundAt + Math.min(maxShortening, Math.max(minExtraWork, foundAt));
}

/** Whether a strategy has yet to finish minimizing its first counterexample. */
export const isMinimizing = (attempt: Attempt): boolean =>
  attempt.isRunning && attempt.isRestarted !== true && hasViolation(attempt.answer);

/** Whether several counterexamples are wanted, and this strategy is the one to find them. */
export const findsMoreErrors = (attempt: Pick<Attempt, "engine">, { maxErrors }: Pick<Goal, "maxErrors">): boolean =>
  maxErrors > 1 && strategies[attempt.engine].honours.includes("maxErrors") && !onlyFindsViolations(attempt);

/**
 * Returns the second up to which a strategy's progress extends an undecided run. `end` is the end of the plain budget.
 */
function extensionFor(attempt: Attempt, end: number): number {
  const { maxGuided, maxDiagrams, proof, uncertain } = tuning.check.extensions;
  if (!attempt.isRunning) return 0;
  if (isGrowing(attempt)) return maxGuided;
  if (isCompact(attempt)) return maxDiagrams;
  if (isProver(attempt)) {
    const { progress, spent, refutedAt = 0 } = attempt;
    if (spent >= proof.work) return 0;
    // IC3 has built a frame, so the system is finite and it will end
    if (progress?.unit === "frame" && progress.depth > 0) return proof.until;
    return Math.max(uncertain * end, Math.min(proof.until, proof.afterHoudini * refutedAt));
  }
  if (attempt.forecast === null) return 0;
  const { trend, seconds } = attempt.forecast;
  const { maxLeft, until } = tuning.check.extensions[trend];
  if (seconds > maxLeft) return 0;
  // growth over so many levels comes from counters, which are usually unbounded
  return trend === "growing" && attempt.depth > tuning.forecast.steadyLevels ? uncertain * end : until;
}

/**
 * Returns the strategy that ended last, or undefined while any is running, except those that never end by themselves.
 */
function lastToEnd(attempts: readonly Attempt[]): Attempt | undefined {
  const others = attempts.filter((s) => !onlyFindsViolations(s));
  return others.some((s) => s.isRunning) ? undefined : others.sort((a, b) => a.seconds - b.seconds).at(-1);
}

/** Whether the explicit search is still at work on an obligation that no other engine can decide. */
function needsExplicitSearch(attempts: readonly Attempt[], { obligations = [] }: Goal): boolean {
  const isOpen = obligations.some(({ kind }) => kind === "postcondition");
  return isOpen && attempts.some((s) => coversStates(s) && s.isRunning);
}

/** Whether a behaviour within the bound overflows the call stack. No engine can cover the bound then, since the symbolic
 *  ones follow fewer calls, and each further overflow would take seconds. */
export function overflowsWithinBound(answer: Attempt["answer"], { length }: Goal): boolean {
  const unknown = unknownIn(answer);
  return unknown?.cause === "recursion" && unknown.depth + 1 < length;
}

/** Whether the engine found no error in any reachable state, but cannot decide some other property. */
export const hasSeenAll = ({ answer }: Attempt): boolean => unknownIn(answer)?.otherwise === "no error";

/**
 * Whether the engine's answer covers all reachable states. A VIEW hides some from the explicit search, so its answer
 * does not count while the bounded search, which sees them, is running.
 */
function isComplete({ answer }: Attempt, attempts: readonly Attempt[]): boolean {
  if (answer === null || strengthOf(verdictOf(answer)) !== "complete") return false;
  const verdict = verdictOf(answer);
  const isViewed = "within" in verdict && verdict.within?.some((r) => r.kind === "VIEW") === true;
  return !isViewed || !attempts.some((s) => coversBehaviours(s) && s.isRunning);
}
