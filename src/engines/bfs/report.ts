import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import type { Untaken } from "../../semantics/verdict/untaken.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { SearchStatistics } from "../shared/states/counters.ts";
import type { ExploreResult } from "./explore-result.ts";
import { isRefutation } from "../../semantics/verdict/fact.ts";
import { factsBehind } from "../../semantics/verdict/facts-behind.ts";

/** The state-space statistics of a search that found no state. */
export const nothing: SearchStatistics = {
  generated: 0,
  distinct: 0,
  queue: 0,
  depth: 0,
  degrees: [],
  isShared: false,
  actions: [],
  possible: [],
  bytes: 0,
};

const optionalCounts = [
  "violations",
  "diskBytes",
  "spilledStates",
  "spilledFingerprints",
  "resumedStates",
  "detectedPermutations",
] as const;

/** Returns the result of a search with these findings and statistics. It covers nothing yet. */
export function report(
  findings: readonly Verdict[],
  warnings: readonly Diagnostic[],
  search: SearchStatistics,
  untaken?: readonly Untaken[],
): ExploreResult {
  return {
    ...evidenceOf(findings),
    facts: factsBehind(warnings).filter(isRefutation), // a checkpoint stores a refuted circuit as its warning
    warnings,
    details: { untaken, search },
    depth: Math.max(0, search.depth - 1),
    engine: "explicit",
    solver: "none",
    stats: {
      solverSeconds: 0,
      terms: 0,
      generated: search.generated,
      distinct: search.distinct,
      queue: search.queue,
      searchDepth: search.depth,
      ...(search.compiled && {
        compiledStates: search.compiled.states,
        trappedStates: search.compiled.trapped,
        comparedStates: search.compiled.crossChecked,
        circuits: search.compiled.circuits,
      }),
      ...Object.fromEntries(
        optionalCounts.flatMap((name) => (search[name] === undefined ? [] : [[name, search[name]]])),
      ),
    },
  };
}
