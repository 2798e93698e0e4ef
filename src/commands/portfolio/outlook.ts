// How each strategy judges its own prospects, since only it knows its levels, frames or nodes. An outlook must follow
// from counted work alone, never from timing.
import type { StepProgress, Trend } from "../../semantics/verdict/report.ts";
import { asksForAll, defaultLength, type Options } from "../task/options.ts";
import type { Outlook } from "../task/strategy-events.ts";
import { tuning } from "../../runtime/index.ts";

/** An explicit search is in reach if it is forecast to need at most this much more work. */
const searchInReach = 600;

/** One that is not in reach is too wide if its states have this many distinct successors on average. */
const wideBranching = 1000;

/** The work of a bounded search grows about as this power of its depth, from `minDepth` on. It is promising if it is
 *  forecast to cover the default bound with `inReach` in all, and finishing if at most `soon` of that is left.
 *  That earns it nothing before the second `evenStart`. */
const boundedForecast = { exponent: 4, minDepth: 4, inReach: 3, soon: 1, evenStart: 2 } as const;

/** Returns the outlook after a report at `spent` work seconds; undefined if the report says nothing new. `options` are
 *  those of the strategy. */
export type OutlookEstimator = (
  progress: StepProgress,
  spent: number,
  before: Outlook,
  options?: Options,
) => Outlook | undefined;

/** The explicit search is finishing if the growth of its levels has slowed or ended, and its forecast is in reach. Until
 *  then a finite model looks like an infinite one, so the search keeps its weight. */
export const outlookOfSearch: OutlookEstimator = ({ forecast, depth, states }) => {
  if (forecast === undefined) return undefined;
  const { seconds = Infinity, threads = 1, trend = "growing" } = forecast ?? {};
  const isInReach = seconds <= searchInReach;
  const until = isInReach ? patienceFor(trend, depth) : undefined;
  const { distinct = 0, queue = 0 } = states ?? {};
  const expanded = distinct - queue;
  return {
    trend: isInReach && trend !== "growing" ? "finishing" : "open",
    until,
    secondsLeft: seconds,
    isTooWide: (!isInReach && expanded > 0 && queue >= wideBranching * expanded) || undefined,
    threads,
  };
};

/** Returns the second up to which an undecided run waits for an explicit search in reach. */
function patienceFor(trend: Trend, depth: number): number | undefined {
  const { converging, search } = tuning.policy.patience;
  if (trend === "converging") return converging;
  // levels that have long kept their size, or long grown, belong to a counter, which is usually unbounded
  return trend === "growing" && depth > tuning.forecast.steadyLevels ? undefined : search;
}

/** The bounded search is promising if it is about to cover the default bound: the run then has an answer, and the search
 *  frees its share. With a given length, its weight is high anyway. */
export const outlookOfBounded: OutlookEstimator = ({ depth, done }, spent, _, options = {}) => {
  const { inReach, soon, exponent, minDepth, evenStart } = boundedForecast;
  const isAmidCheapStep = done !== true && spent <= inReach;
  if (!asksForAll(options) || depth < minDepth || isAmidCheapStep) return undefined;
  const total = spent * Math.max(1, defaultLength / depth) ** exponent;
  if (total > inReach) return { trend: "open" };
  return { trend: total - spent <= soon ? "finishing" : "promising", openUntil: evenStart };
};

/** Guided search makes progress while it finds new kinds of states. */
export const outlookOfWalks: OutlookEstimator = ({ coverage }) => {
  if (coverage?.guided === undefined) return undefined;
  const { guided, guessesIntegers } = coverage;
  if (!guided.isGrowing) return { trend: "stalled", guessesIntegers };
  return { trend: "open", until: tuning.policy.patience.sample, guessesIntegers };
};

/** On a finite system, IC3 will end. Domains that Next has not closed are only a sample, and may widen forever. A round of
 *  Houdini earns the time for another. */
export const outlookOfProof: OutlookEstimator = ({ unit, hasOpenDomains, hasRefutedCandidates }, _, before) => {
  const { sample, search } = tuning.policy.patience;
  if (unit === "frame") return { trend: "promising", until: hasOpenDomains === true ? sample : search };
  return hasRefutedCandidates && { ...before, renewsWait: true };
};

/** A diagram is promising while it is far smaller than its set of states. */
export const outlookOfDiagrams: OutlookEstimator = ({ diagram }) => {
  if (diagram === undefined) return undefined;
  const isCompact = diagram.states >= tuning.diagrams.minStatesPerNode * diagram.nodes;
  return isCompact ? { trend: "promising", until: tuning.policy.patience.sample } : { trend: "open" };
};

/** One prover of several is concluding while it prints and validates its invariant. It yields to the others while it
 *  reports one that is too weak. */
export const outlookOfProver: OutlookEstimator = ({ isCertifying, isReporting }, _, { trend }) => {
  if (isReporting !== undefined) return { trend: isReporting ? "stalled" : "open" };
  return isCertifying === (trend !== "concluding") ? { trend: isCertifying ? "concluding" : "open" } : undefined;
};
