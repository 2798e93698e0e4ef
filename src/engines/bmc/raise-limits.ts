// Bounded model checking starts with its cheapest encodings. If they cannot express the spec, the search is repeated
// with higher limits; this file chooses them.
import type { Limits, Machine } from "../../../encodings/tla/index.ts";
import type { CheckOptions } from "../../semantics/verdict/report.ts";
import { tuning } from "../../runtime/index.ts";

/** The fields of `Limits` that may grow from one search to the next. `Limits` documents each. */
const raisable = ["unwinding", "unfoldings", "totals", "skolems", "numbered"] as const;

/** The limits of NOTE(unwinding), and the encodings that are enabled only after a search without them has failed. */
export type UnwindingLimits = Pick<Limits, (typeof raisable)[number]>;

/** The first search unwinds nothing: most specs do not need it, and a static bound costs no query. */
export const noUnwinding: UnwindingLimits = {
  unwinding: 0,
  unfoldings: Infinity,
  totals: false,
  skolems: false,
  numbered: false,
};

/** Returns the limits for another search, doubling those that `machine` has exceeded; null if none can grow. */
export function raiseLimits(
  { limits, exceeded, isTooDeep, m }: Machine,
  { unwinds }: Pick<CheckOptions, "unwinds">,
): UnwindingLimits | null {
  if (unwinds === false) return null;
  const { first, last } = tuning.bounded.unwinding;
  // 0 and Infinity both mean that the limit is not in use yet
  const raised = (limit: number): number => (limit === 0 || limit === Infinity ? first : Math.min(last, 2 * limit));
  // feasibility queries stop every terminating recursion, unless its termination depends on arithmetic
  const startsCounting = isTooDeep && limits.unfoldings === Infinity && m.terms.integers.variables > 0;
  const unwinding = exceeded.has("unwinding") ? raised(limits.unwinding) : limits.unwinding;
  const unfoldings = startsCounting || exceeded.has("unfoldings") ? raised(limits.unfoldings) : limits.unfoldings;
  // a CHOOSE was enumerated, and even the highest limit was too small, so it needs a Skolem constant
  const isUnwindingExhausted = exceeded.has("offsets") && exceeded.has("unwinding") && limits.unwinding === last;
  const totals = limits.totals || exceeded.has("totals");
  const skolems = limits.skolems || exceeded.has("skolems") || isUnwindingExhausted;
  const numbered = limits.numbered || exceeded.has("numbered");
  // total functions and Skolem constants need quantifier elimination, which an unwinding limit of 0 disables
  const next = { unwinding: totals || skolems ? unwinding || first : unwinding, unfoldings, totals, skolems, numbered };
  return raisable.every((limit) => next[limit] === limits[limit]) ? null : next;
}
