import { addCounts, type Counts, type SearchStatistics } from "../shared/states/counters.ts";
import { groupSize } from "../shared/symmetry/detected-orbits.ts";
import type { Expansion } from "./expansion/expansion.ts";
import type { BreadthFirstSettings } from "./explore-options.ts";
import type { StateStore } from "./store/state-store.ts";

/** Returns the counts of a breadth-first search, with those of the checkpoint that it has resumed. */
export function countsOf(expansion: Expansion, { checkpoints }: BreadthFirstSettings): Counts {
  const saved = checkpoints?.saved == null ? [] : [checkpoints.saved.counts];
  return addCounts([...saved, ...expansion.counts]);
}

export const reductionOf = ({ orbits }: BreadthFirstSettings): Pick<SearchStatistics, "detectedPermutations"> =>
  orbits === undefined ? {} : { detectedPermutations: groupSize(orbits) };

/** Returns the statistics of a breadth-first search that takes so many bytes. */
export function statisticsOf(
  expansion: Expansion,
  { set, spilledStates }: StateStore,
  settings: BreadthFirstSettings,
  bytes: number,
): SearchStatistics {
  const { generated, distinct, degrees, actions, possible, violations } = countsOf(expansion, settings);
  const { discovered, isShared, compiled, tools } = expansion;
  const saved = settings.checkpoints?.saved;
  const resumedStates = saved?.counts.distinct ?? 0;
  const diskBytes = settings.disk?.peakBytes ?? 0;
  return {
    generated,
    distinct,
    queue: Math.max(resumedStates, discovered) - tools.facts.shared.expanded,
    depth: distinct === 0 ? 0 : expansion.diameter,
    degrees,
    isShared: isShared || saved?.isShared === true,
    actions,
    possible,
    bytes,
    ...reductionOf(settings),
    ...(tools.problem.symmetry !== null && { usesSymmetry: true }),
    ...(compiled && { compiled }),
    ...(settings.maxViolations === undefined ? {} : { violations }),
    ...(diskBytes === 0 ? {} : { diskBytes, spilledStates, spilledFingerprints: set.spilled, resumedStates }),
  };
}
