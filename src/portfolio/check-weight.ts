import type { EngineName } from "../answer/index.ts";
import { tuning } from "../runtime/index.ts";
import { type Attempt, isBounded } from "./attempt.ts";
import { endOfRun } from "./end-of-run.ts";

/** Returns the weight of a strategy of `check` after so many seconds. All are equal at first. Then the bounded search
 *  leads, unless the explicit search will finish `length` steps long before it; beyond the bound the proof leads. */
export function checkWeight(name: EngineName, attempts: readonly Attempt[], seconds: number, length: number): number {
  const { equalFor, forecastAfter, farBehind, explicitLeads, proofLeads } = tuning.check;
  if (seconds < equalFor) return 1;
  const [bounded, explore] = (["bounded", "explore"] as const).map((one) => attempts.find((a) => a.engine === one));
  if (explore !== undefined && isBounded(explore)) return proofLeads[name];
  const isBehind =
    seconds > forecastAfter &&
    explore?.isThorough === true &&
    bounded?.isRunning === true &&
    workTo(length, bounded) > farBehind * workTo(length, explore);
  return isBehind ? explicitLeads[name] : tuning.strategies[name].weight;
}

/** `checkWeight` while guided search finds new cells: it has a guaranteed share, and leads the time that the run takes only
 *  for its sake. */
export function guidedWeight(name: EngineName, attempts: readonly Attempt[], seconds: number, length: number): number {
  const { guidedLeads, guidedShare, maxGuided } = tuning.check;
  if (seconds < maxGuided && seconds >= endOfRun(attempts, length, false)) return guidedLeads[name];
  const weight = checkWeight(name, attempts, seconds, length);
  return name === "walks" && seconds >= guidedShare.after ? Math.max(weight, guidedShare.weight) : weight;
}

/** Forecasts the work seconds until a search has done `length` steps, if the cost of a step keeps growing at its recent
 *  rate. `Infinity`: too few steps to tell. */
function workTo(length: number, { finished, isRunning }: Attempt): number {
  const last = finished.length - 1;
  if (last >= length) return 0;
  if (last < 3 || !isRunning) return Infinity;
  const step = finished[last] - finished[last - 1];
  const growth = Math.max(1.001, Math.sqrt(step / Math.max(0.001, finished[last - 2] - finished[last - 3])));
  return (step * growth * (growth ** (length - last) - 1)) / (growth - 1);
}
