// Divides the processors among the strategies of `check`. A run passes through phases, and each phase has its own
// weight for each strategy. The phase depends mostly on the forecast of the explicit search, which estimates from the
// sizes of its breadth-first levels how much work is left.
import type { EngineName } from "../answer/index.ts";
import { tuning } from "../runtime/index.ts";
import { type Attempt, isBounded, isGrowing, lengthOf, violationsIn } from "./attempt.ts";
import { endOfBudget, type Goal, isMinimizing } from "./end-of-run.ts";
import { coversBehaviours, coversStates, isAuxiliary, mainEngines } from "./traits.ts";

/** A row of `tuning.check.weights`, which says what each phase is for. */
export type Phase = keyof typeof tuning.check.weights;

/**
 * Returns the phase of `check` at this second of the schedule. The phases shift effort to the strategies that make
 * progress.
 */
export function phaseOf(attempts: readonly Attempt[], goal: Goal, seconds: number): Phase {
  const { openingSeconds, forecastAfter, farBehind, lead, guidedAfter, extensions } = tuning.check;
  const violations = violationsIn(attempts);
  if (violations.some(isMinimizing)) return "minimizing";
  if (violations.length > 0) return lengthOf(violations[0]) > goal.length ? "deepShortening" : "shortening";
  const symbolic = attempts.find(coversBehaviours);
  const explicit = attempts.find(coversStates);
  const forecast = explicit?.isRunning === true ? explicit.forecast : null;
  const isPastBound = explicit !== undefined && isBounded(explicit);
  const endsSoon = forecast !== null && forecast.seconds / forecast.threads <= lead * Math.max(1, seconds);
  if (endsSoon && forecast.trend !== "growing") return "converging";
  const isHopeless = explicit !== undefined && isUnlikelyToFinish(explicit);
  if (seconds < openingSeconds && !isHopeless) return "opening";
  const isCoverageGrowing = goal.asksFor === "all" && attempts.some(isGrowing) && seconds < extensions.maxGuided;
  const isAffordable = forecast !== null && forecast.seconds <= extensions.growing.maxLeft;
  if (endsSoon || (isAffordable && (isPastBound || forecast.trend !== "growing"))) return "promising";
  if (isCoverageGrowing && seconds >= endOfBudget(attempts, { ...goal, hasTimeLimit: false })) return "guided";
  if (isPastBound && !isHopeless) return "beyondBound";
  const isSymbolicBehind =
    seconds > forecastAfter &&
    explicit?.isThorough === true &&
    symbolic?.isRunning === true &&
    workTo(goal.length, symbolic) > farBehind * workTo(goal.length, explicit);
  if (isSymbolicBehind) return "explicitAhead";
  return isHopeless || (isCoverageGrowing && seconds >= guidedAfter) ? "hopeless" : "searching";
}

/**
 * Returns the weight of a strategy in a phase. An auxiliary one does not inherit the share of those that have ended,
 * and its own drops once it has had its chance.
 */
export function weightIn(phase: Phase, attempts: readonly Attempt[], engine: EngineName): number {
  const { weights, auxiliary } = tuning.check;
  const totalWeight = (engines: readonly EngineName[]): number =>
    engines.reduce((sum, name) => sum + weights[phase][name], 0);
  const running = mainEngines.filter((name) =>
    attempts.some((attempt) => attempt.engine === name && attempt.isRunning),
  );
  if (!isAuxiliary({ engine }) || running.length === 0) return weights[phase][engine];
  const isLate = attempts.some((attempt) => attempt.engine === engine && attempt.spent > auxiliary.work);
  return (
    weights[phase][engine] * (totalWeight(running) / totalWeight(mainEngines)) * (isLate ? auxiliary.laterWeight : 1)
  );
}

/**
 * Returns the number of processors whose work a round waits for. If one strategy is about to finish, its result must
 * not be delayed by the work of the others on the remaining processors; they run ahead on those.
 */
export function processorsIn(phase: Phase, attempts: readonly Attempt[]): number {
  if (phase !== "converging" && phase !== "minimizing" && phase !== "shortening") return Infinity;
  // the leader has the greatest weight; scale the total so that its share is the threads that it can use
  const weights = attempts.filter(({ isRunning }) => isRunning).map(({ engine }) => weightIn(phase, attempts, engine));
  const threads = phase === "converging" ? explicitThreads(attempts) : 1;
  return (threads * weights.reduce((sum, weight) => sum + weight, 0)) / Math.max(...weights);
}

/** Returns the threads that the explicit search can keep busy. */
export const explicitThreads = (attempts: readonly Attempt[]): number =>
  attempts.find(coversStates)?.forecast?.threads ?? 1;

/**
 * Returns the second at which each strategy starts. `trial` is the attempt of the explicit search, and `wasTried` says
 * whether it has had its short trial in the calling thread. Each start costs about a second of JIT warm-up, so the
 * likely winners go first.
 */
export function delaysAfter(trial: Attempt | undefined, wasTried: boolean): Readonly<Record<EngineName, number>> {
  const { delays, lead } = tuning.check;
  if (trial === undefined) return delays.hopeless;
  if (isUnlikelyToFinish(trial)) return isBounded(trial) ? delays.symbolic : delays.hopeless;
  if (wasTried && trial.depth < 0 && trial.forecast === null) return delays.symbolic;
  const { forecast } = trial;
  return forecast === null || (forecast.trend !== "growing" && forecast.seconds <= 2 * lead)
    ? delays.near
    : delays.open;
}

/**
 * Whether the explicit search is unlikely to finish: it has far too many states, or its levels have long kept their
 * size.
 */
const isUnlikelyToFinish = ({ forecast, depth }: Attempt): boolean =>
  forecast === null ? depth > tuning.forecast.steadyLevels : forecast.seconds > tuning.check.hopeless;

/**
 * Forecasts the work seconds until a search reaches `length` steps, assuming that the cost per step keeps growing at
 * its recent rate. Returns `Infinity` if there are too few steps to tell.
 */
function workTo(length: number, { finished, isRunning }: Attempt): number {
  const last = finished.length - 1;
  if (last >= length) return 0;
  if (last < 3 || !isRunning) return Infinity;
  const step = finished[last] - finished[last - 1];
  const twoStepsEarlier = finished[last - 2] - finished[last - 3];
  // the factor per step; the two lower limits prevent a division by zero
  const growth = Math.max(1.001, Math.sqrt(step / Math.max(0.001, twoStepsEarlier)));
  // the remaining steps form a geometric series
  return (step * growth * (growth ** (length - last) - 1)) / (growth - 1);
}
