// Decides when a search uses a symmetry that the model does not declare. It starts without one, so that a small model
// pays nothing and keeps its count of states.
import type { Problem } from "../../core/ir/ir.ts";
import { Asymmetry } from "../../semantics/evaluator/index.ts";
import type { Reporter, StepProgress } from "../../semantics/verdict/report.ts";
import { tuning, workwatch } from "../../runtime/index.ts";
import { detectedOrbits, groupSize, type Orbits } from "../shared/symmetry/detected-orbits.ts";
import type { ExploreOptions } from "./explore-options.ts";
import type { ExploreResult } from "./explore-result.ts";

/** Runs a search from the initial states, reduced by `orbits` if they are given. */
type Search = (reporter: Reporter, orbits?: Orbits) => Promise<ExploreResult>;

/** Returns the result of `search`, under a detected group if that is sound and likely to save work. */
export async function withDetectedSymmetry(
  problem: Problem,
  options: ExploreOptions,
  reporter: Reporter,
  search: Search,
): Promise<ExploreResult> {
  const { delay, minWork, minGroupSize, maxSlowdown, retrySeconds } = tuning.symmetry.detected;
  const isEager = options.detectsSymmetry === "eager";
  let groups: readonly Orbits[] | undefined;
  const candidates = (): readonly Orbits[] =>
    (groups ??= withSubgroups(detectedOrbits(problem)).filter((g) => groupSize(g) >= (isEager ? 2 : minGroupSize)));
  const first = { depth: -1, seconds: 0 };
  const isLong = ({ depth, forecast }: StepProgress, seconds: number): boolean => {
    Object.assign(first, { depth, seconds });
    const isDue = seconds > minWork && (forecast?.seconds ?? seconds) > delay;
    return (isEager || (isDue && depth + 1 !== options.depth)) && candidates().length > 0;
  };
  const whole = await searchUntil(isLong, reporter, search);
  if (whole !== null) return whole;
  const isSlow = ({ depth }: StepProgress, seconds: number): boolean =>
    depth <= first.depth && seconds > maxSlowdown * first.seconds + delay;
  const spent = workwatch();
  for (const orbits of candidates()) {
    options.disk?.release();
    const reduced = await searchUntil(isSlow, reporter, (own) => search(own, orbits));
    if (reduced !== null) return reduced;
    if (spent() > retrySeconds) break;
  }
  options.disk?.release();
  return search(reporter);
}

/** Whether the options ask for detection, and for nothing that needs every state or outlives a restart. */
export function mayDetectSymmetry(options: ExploreOptions): boolean {
  const { detectsSymmetry, checkpoints, maxViolations, onState, onLeftOut, profiler } = options;
  const conflicting = [checkpoints, maxViolations, onState, onLeftOut, profiler];
  return detectsSymmetry !== undefined && conflicting.every((option) => option === undefined);
}

/** Returns the group, and then the group without each orbit: a CHOOSE often distinguishes the values of only one. */
const withSubgroups = (orbits: Orbits): readonly Orbits[] => [
  orbits,
  ...orbits.map((_, i) => orbits.toSpliced(i, 1)).reverse(),
];

class Restart extends Error {}

/** Returns null if the search breaks its symmetry, or if `stops` accepts its progress and its work seconds. */
async function searchUntil(
  stops: (progress: StepProgress, seconds: number) => boolean,
  reporter: Reporter,
  search: Search,
): Promise<ExploreResult | null> {
  const seconds = workwatch();
  const step = (progress: StepProgress): void => {
    reporter.step(progress);
    // only the end of a level is independent of the timing of threads
    if (progress.done === true && progress.states?.queue !== 0 && stops(progress, seconds())) throw new Restart();
  };
  try {
    return await search({ ...reporter, step });
  } catch (error) {
    if (error instanceof Restart || error instanceof Asymmetry) return null;
    throw error;
  }
}
