// Attributes trapped states to places in the spec. Most traps only need a newer circuit, and most refusals are in branches
// that no state takes, so only both together tell the user what to change.
import { tuning } from "../../../../runtime/index.ts";
import type { Term } from "../../../../solver/term/term-table.ts";
import type { Obstacle } from "../../../shared/states/counters.ts";
import type { CircuitRequest } from "./circuit-request.ts";
import type { Encoder } from "./encoder.ts";
import { Witnesses } from "./witnesses.ts";

/** A reason for which every circuit traps the states in which a term holds. */
export interface Refusal {
  readonly obstacle: Obstacle;
  readonly when: Term;
}

export interface TrapCauses {
  /** The share of the sampled traps that some refusal explains. */
  readonly share: number;
  /** Those that explain a considerable part of that, from the most frequent on. */
  readonly obstacles: readonly Obstacle[];
}

export const noTrapCauses: TrapCauses = { share: 0, obstacles: [] };

/** Evaluates the refusals of an encoder in the request's `trapped` states. */
export function trapCauses(request: CircuitRequest, encoder: Encoder, refusals: readonly Refusal[]): TrapCauses {
  if (request.trapped.length === 0 || refusals.length === 0) return noTrapCauses;
  const { terms } = encoder.machine.m;
  const sample = new Witnesses(terms, encoder.state, request.features, request.trapped);
  const shareOf = (some: readonly Refusal[]): number => sample.shareOf(some.map(({ when }) => when));
  const places = Map.groupBy(refusals, ({ obstacle: { reason, span } }) => `${reason} ${span?.file} ${span?.start}`);
  const share = shareOf(refusals);
  const frequent = [...places.values()]
    .map((same) => ({ obstacle: same[0].obstacle, own: shareOf(same) }))
    .filter(({ own }) => own > tuning.compiled.namedTraps.minPart * share)
    .sort((a, b) => b.own - a.own);
  // one without a location usually follows from another
  const located = frequent.filter(({ obstacle }) => obstacle.span !== undefined);
  return { share, obstacles: (located.length > 0 ? located : frequent).map(({ obstacle }) => obstacle) };
}
