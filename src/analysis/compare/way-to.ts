// When two checkers of `talus compare` reach different sets of states, this file finds a "lost" state, which only one
// of them reaches, and a path to it that the user can replay.
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import type { Value } from "../../core/value/index.ts";
import { ReplayRefused } from "../../semantics/verdict/confirm.ts";
import { errorIn, type Evidence } from "../../semantics/verdict/evidence.ts";
import type { ExploreResult } from "../../engines/bfs/explore-result.ts";
import type { Enumeration } from "./enumerate.ts";
import { reachabilityProblem, firstOnlyIn, type Listed, type LostState } from "./lost-state.ts";
import type { Party } from "./party.ts";
import { sameState } from "../../core/value/state-map.ts";

/** The checkers, with all their options fixed except the problem. */
export interface Asked {
  readonly check: (problem: Problem, length: number) => Promise<Evidence>;
  readonly explore: (
    problem: Problem,
    onState?: (values: readonly Value[], steps: number) => void,
  ) => Promise<ExploreResult>;
  /** The result of the reference enumeration. */
  readonly enumeration: Enumeration;
}

/** Returns a shallowest state that only one of `explore` and the reference enumeration has, if their counts differ.
 *  This repeats the search. */
export async function lostByExplore(problem: Problem, party: Party, checkers: Asked): Promise<LostState | null> {
  const { distinct: counts, open: undecidedReason } = party;
  if (counts === null || undecidedReason !== null || counts.found === counts.expected) return null;
  const found: Listed[] = [];
  await checkers.explore(problem, (values, depth) => found.push({ values: values.slice(), depth }));
  const { states } = checkers.enumeration;
  const variables = problem.program.variables.map((v) => v.name);
  const surplus = firstOnlyIn(found, states);
  const missing = firstOnlyIn(states, found);
  if (surplus !== null && (missing === null || surplus.depth <= missing.depth))
    return { foundBy: "explore", missedBy: "enumeration", variables, ...surplus };
  return missing === null ? null : { foundBy: "enumeration", missedBy: "explore", variables, ...missing };
}

/** Returns a trace of the state alone, for when no path to it is known. */
export const stateAlone = async ({ variables, values }: LostState): Promise<Trace> => ({
  variables,
  states: [{ values, action: null }],
});

/** Returns a path to the state, from the checker that found it; the state alone if that checker gives none. */
export async function wayTo(problem: Problem, lost: LostState, checkers: Asked): Promise<Trace> {
  const { foundBy, values, depth } = lost;
  const { enumeration } = checkers;
  if (foundBy === "enumeration") {
    const reached = enumeration.states.find((state) => sameState(state.values, values));
    return reached === undefined ? stateAlone(lost) : enumeration.wayTo(reached);
  }
  if (foundBy === "TLC") return stateAlone(lost);
  const reachability = reachabilityProblem(problem, values);
  try {
    const error = errorIn(
      foundBy === "check" ? await checkers.check(reachability, depth ?? 0) : await checkers.explore(reachability),
    );
    return error?.kind === "violated" ? error.trace : stateAlone(lost);
  } catch (error) {
    // A path to a state that is not really reachable fails the replay, but it still shows where the engine went wrong.
    if (error instanceof ReplayRefused) return error.trace;
    throw error;
  }
}
