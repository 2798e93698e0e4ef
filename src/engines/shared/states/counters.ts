import type { Span } from "../../../base/span.ts";
import type { CircuitSample } from "../../../core/trace/hint-path.ts";

/** How often an action was taken, and how often it led to a state that was new. */
export interface ActionCount {
  readonly name: string;
  readonly span: Span;
  readonly taken: number;
  readonly found: number;
}

/** What a thread has counted. Plain data. */
export interface Counts {
  readonly generated: number;
  readonly distinct: number;
  /** Whether a constraint has kept the search from a state or a step. */
  readonly cut: boolean;
  /** Violations that the search has continued after. */
  readonly violations: number;
  /** How many states have found that many new ones when they were expanded, by that number. */
  readonly degrees: readonly number[];
  readonly actions: readonly ActionCount[];
  /** How often each predicate of _POSSIBLE was true, by their order in the Problem; null: it was never evaluated. */
  readonly possible: readonly (number | null)[];
}

/** A reason why a search is not compiled. */
export interface Obstacle {
  readonly reason: string;
  readonly span?: Span | undefined;
  readonly remedy?: string | undefined;
  /** The search is compiled, but the interpreter expands many of its states for this reason. */
  readonly isPartial?: boolean;
}

/** What a search has counted; see TLC's last lines. */
export interface SearchStatistics {
  readonly generated: number;
  readonly distinct: number;
  /** States that were found and not expanded. */
  readonly queue: number;
  /** The greatest level reached; an initial state has level 1. */
  readonly depth: number;
  readonly degrees: Counts["degrees"];
  /** Whether several threads have searched: which of the states, or actions, that lead to a new state has found it is
   *  then chance. */
  readonly isShared: boolean;
  readonly actions: Counts["actions"];
  readonly possible: Counts["possible"];
  /** Bytes of fingerprints, links and queues. */
  readonly bytes: number;
  /** The size of the detected symmetry group, if the counts are reduced by one. */
  readonly detectedPermutations?: number;
  /** Whether the counts are up to the declared SYMMETRY. */
  readonly usesSymmetry?: boolean;
  /** The variables with which the VIEW was completed, if there are any. The counts are then not those of TLC. */
  readonly addedToView?: readonly string[];
  /** Present if the compiled search has answered. */
  readonly compiled?: CompiledCounts;
  /** Present if a long search was not compiled, or only in part. */
  readonly obstacles?: readonly Obstacle[];
  /** On request, if a circuit was built: states that shorten the set-up of a later search. */
  readonly sample?: CircuitSample;
  /** Present if a compiled search has found all states, and has decided something by NOTE(watch). */
  readonly sightings?: Sightings;
  /** Of a search that continues after violations: their number, including those without a trace. */
  readonly violations?: number;
  /** The peak of its files. This and the next three are present if the search has used the disk. */
  readonly diskBytes?: number;
  /** Queued states and fingerprints that were written for lack of memory. */
  readonly spilledStates?: number;
  readonly spilledFingerprints?: number;
  /** Distinct states of the checkpoint that it resumed from. */
  readonly resumedStates?: number;
  /** The folder of the checkpoint that it has left. */
  readonly checkpoint?: string;
}

/** The names of the premises that are true in a reachable state, and of those that are true in none; and the places of the
 *  divisions that never have a disputed value. */
export interface Sightings {
  readonly seenPremises: readonly string[];
  readonly unseenPremises: readonly string[];
  readonly unseenDisputes: readonly string[];
}

/** The states that a circuit has expanded, those that it has left to the explicit evaluator, and those that both have
 *  expanded for a comparison; and how often the spec was compiled. */
export interface CompiledCounts {
  readonly states: number;
  readonly trapped: number;
  readonly crossChecked: number;
  readonly circuits: number;
}

/** The sums of two lists of counts. */
function sum(a: readonly (number | null)[], b: readonly (number | null)[]): readonly (number | null)[] {
  return a.map((n, i) => (n === null && b[i] === null ? null : (n ?? 0) + (b[i] ?? 0)));
}

export function addCounts(all: readonly Counts[]): Counts {
  const degrees: number[] = [];
  for (const { degrees: some } of all) some.forEach((n, degree) => (degrees[degree] = (degrees[degree] ?? 0) + n));
  const actions = new Map<string, ActionCount>();
  for (const action of all.flatMap((c) => c.actions)) {
    const key = `${action.name} ${action.span.file} ${action.span.start}`;
    const known = actions.get(key);
    actions.set(
      key,
      known === undefined ? action : { ...known, taken: known.taken + action.taken, found: known.found + action.found },
    );
  }
  return {
    generated: all.reduce((sum, c) => sum + c.generated, 0),
    distinct: all.reduce((sum, c) => sum + c.distinct, 0),
    violations: all.reduce((sum, c) => sum + c.violations, 0),
    cut: all.some((c) => c.cut),
    degrees: Array.from(degrees, (n) => n ?? 0),
    actions: [...actions.values()],
    possible: all.map((c) => c.possible).reduce(sum),
  };
}

/** New states per expanded state: average, least, greatest, and the number below or at which 95 of 100 states are, as
 *  TLC takes it. */
export interface OutDegree {
  readonly average: number;
  readonly least: number;
  readonly greatest: number;
  readonly percentile95: number;
}

export function outDegree(degrees: readonly number[]): OutDegree {
  const states = degrees.reduce((sum, n) => sum + n, 0);
  if (states === 0) return { average: 0, least: 0, greatest: 0, percentile95: 0 };
  const total = degrees.reduce((sum, n, degree) => sum + n * degree, 0);
  let seen = 0;
  const percentile95 = degrees.findIndex((n) => (seen += n) > Math.floor(0.95 * states));
  return {
    average: total / states,
    least: degrees.findIndex((n) => n > 0),
    greatest: degrees.length - 1,
    percentile95,
  };
}
