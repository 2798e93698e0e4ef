// Divides the processors among the strategies of `check`. Each has one weight, which its outlook scales. An outlook
// follows from what the strategy reports: the forecast of a search, the growth of coverage, a counterexample.
import type { EngineName } from "../answer/index.ts";
import { tuning } from "../runtime/index.ts";
import { type Attempt, isBounded, isCompact, lengthOf, violationsIn } from "./attempt.ts";
import { type Goal, isMinimizing } from "./end-of-run.ts";
import {
  coversBehaviours,
  coversStates,
  isAuxiliary,
  mainEngines,
  onlyFindsViolations,
  strategies,
} from "./strategies.ts";

/** How likely a strategy is to end the run soon. */
export type Outlook = "open" | keyof typeof tuning.check.outlooks;

/** A run of `check` at one second of its schedule. */
export interface Moment {
  readonly attempts: readonly Attempt[];
  readonly seconds: number;
}

/** Returns the outlook of one of the attempts. */
export function outlookOf(attempt: Attempt, { attempts, seconds }: Moment, goal: Goal): Outlook {
  const violations = violationsIn(attempts);
  if (violations.some(isMinimizing)) return isMinimizing(attempt) ? "promising" : "open";
  // only a search that covers all shorter behaviours can show that a trace is a shortest one
  if (coversBehaviours(attempt) && violations.length > 0)
    return lengthOf(violations[0]) <= goal.length ? "promising" : "open";
  const isBoundNear = seconds > tuning.check.forecastAfter && isExplicitAhead(attempts, goal);
  if (coversBehaviours(attempt)) return isBoundNear ? "poor" : "open";
  if (coversStates(attempt)) {
    const outlook = outlookOfSearch(attempt, seconds);
    return isBoundNear && outlook !== "leading" ? "promising" : outlook;
  }
  const isLate = attempt.spent > tuning.check.auxiliary.work;
  if (isCompact(attempt)) return isLate ? "promising" : "leading";
  if (isAuxiliary(attempt)) return isLate ? "poor" : "open";
  if (!onlyFindsViolations(attempt) || violations.length > 0) return "open";
  // walks add little beside a search that will see every state
  const isSearchEnding = attempts.some(
    (a) => coversStates(a) && a.isRunning && ["promising", "leading"].includes(outlookOfSearch(a, seconds)),
  );
  return isSearchEnding || attempt.progress?.coverage?.guided?.isGrowing === false ? "poor" : "open";
}

/** Returns the outlook of the explicit search by its forecast. */
function outlookOfSearch(search: Attempt, seconds: number): Outlook {
  const { lead, hopeless, extensions } = tuning.check;
  const { forecast, depth } = search;
  // levels that have long kept their size belong to an endless counter
  if (forecast === null) return depth > tuning.forecast.steadyLevels ? "poor" : "open";
  if (forecast.seconds > hopeless) return "poor";
  // while its levels grow, a finite model looks like an infinite one
  const isGrowing = forecast.trend === "growing";
  if (forecast.seconds / forecast.threads <= lead * Math.max(1, seconds)) return isGrowing ? "promising" : "leading";
  return forecast.seconds <= extensions.growing.maxLeft && (!isGrowing || isBounded(search)) ? "promising" : "open";
}

/** Returns the delay and the weight of a strategy in a run for this goal. */
function rowOf(engine: EngineName, { obligations = [] }: Goal): { readonly delay: number; readonly weight: number } {
  const { strategies: rows, temporal } = tuning.check;
  const isTemporal = obligations.some(({ kind }) => kind === "temporal");
  return (isTemporal ? { ...rows, ...temporal } : rows)[engine];
}

/** Returns the share of a strategy, relative to the others. An auxiliary one inherits nothing when they end or yield. */
export function weightOf(attempt: Attempt, moment: Moment, goal: Goal): number {
  const { strategies: rows, outlooks } = tuning.check;
  const outlook = outlookOf(attempt, moment, goal);
  const weight = rowOf(attempt.engine, goal).weight * (outlook === "open" ? 1 : outlooks[outlook]);
  const others = isAuxiliary(attempt) ? moment.attempts.filter((a) => a.isRunning && !isAuxiliary(a)) : [];
  const used = total(others.map((other) => weightOf(other, moment, goal)));
  return used === 0 ? weight : weight * Math.min(1, used / total(mainEngines.map((name) => rows[name].weight)));
}

const total = (weights: readonly number[]): number => weights.reduce((sum, weight) => sum + weight, 0);

/**
 * Returns the number of processors whose work a round waits for. If one strategy is about to end the run, its result
 * must not be delayed by the work of the others on the remaining processors; they run ahead on those.
 */
export function processorsIn(moment: Moment, goal: Goal): number {
  const running = moment.attempts.filter(({ isRunning }) => isRunning);
  const outlooks: readonly Outlook[] =
    violationsIn(moment.attempts).length > 0 ? ["leading", "promising"] : ["leading"];
  const weights = running.map((attempt) => weightOf(attempt, moment, goal));
  const leader = running[weights.indexOf(Math.max(...weights))];
  if (leader === undefined || !outlooks.includes(outlookOf(leader, moment, goal))) return Infinity;
  // scale the total so that the leader's share is the threads that it can use
  return ((leader.forecast?.threads ?? 1) * total(weights)) / Math.max(...weights);
}

/**
 * Returns the second at which a strategy starts. Each start costs about a second of JIT warm-up, so the likely winners
 * go first. `wasTried` says whether the explicit search has had its short trial in the calling thread.
 */
export function delayOf({ engine }: Attempt, attempts: readonly Attempt[], wasTried: boolean, goal: Goal): number {
  const { delay } = rowOf(engine, goal);
  const search = attempts.find(coversStates);
  const isStuck = search === undefined || (wasTried && search.depth < 0 && search.forecast === null);
  const outlook = isStuck ? "poor" : outlookOfSearch(search, 0);
  if (outlook === "poor" && coversBehaviours({ engine })) return 0;
  // the explicit search yields to the solvers, or they to it
  const isNear = outlook === "leading" || (outlook === "open" && search?.forecast === null);
  const yields = outlook === "poor" ? coversStates({ engine }) : isNear && strategies[engine].isConcrete !== true;
  return delay + (yields ? tuning.check.yieldDelay : 0);
}

/** Whether the explicit search will reach the bound long before the bounded one. */
function isExplicitAhead(attempts: readonly Attempt[], { length }: Goal): boolean {
  const [explicit, symbolic] = [attempts.find(coversStates), attempts.find(coversBehaviours)];
  if (explicit?.isThorough !== true || symbolic?.isRunning !== true) return false;
  return workTo(length, symbolic) > tuning.check.farBehind * workTo(length, explicit);
}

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
