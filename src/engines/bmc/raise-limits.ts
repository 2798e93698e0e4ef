import type { Limits, Machine } from "../../eval/symbolic/index.ts";
import type { CheckOptions } from "../../eval/verdict/report.ts";
import { tuning } from "../../runtime/index.ts";

/** The limits of NOTE(unwinding). */
export type UnwindingLimits = Pick<Limits, "unwinding" | "unfoldings" | "totals" | "skolems">;

/** The first search unwinds nothing: most specs do not need it, and a static bound costs no query. */
export const noUnwinding: UnwindingLimits = { unwinding: 0, unfoldings: Infinity, totals: false, skolems: false };

/** Returns the limits for another search, with those doubled that `machine` has exceeded; null if none can grow. */
export function raiseLimits(
  { limits, exceeded, isTooDeep, m }: Machine,
  { unwinds }: CheckOptions,
): UnwindingLimits | null {
  if (unwinds === false) return null;
  const { first, last } = tuning.bounded.unwinding;
  const raised = (limit: number): number => (limit === 0 || limit === Infinity ? first : Math.min(last, 2 * limit));
  // feasibility queries end every recursion that ends, unless it takes arithmetic to see that
  const startsCounting = isTooDeep && limits.unfoldings === Infinity && m.terms.integers.variables > 0;
  const unwinding = exceeded.has("unwinding") ? raised(limits.unwinding) : limits.unwinding;
  const unfoldings = startsCounting || exceeded.has("unfoldings") ? raised(limits.unfoldings) : limits.unfoldings;
  const { totals, skolems } = limits;
  const startsTotals = !totals && exceeded.has("totals");
  const isUnwound = exceeded.has("offsets") && exceeded.has("unwinding") && limits.unwinding === last;
  const startsSkolems = !skolems && (exceeded.has("skolems") || isUnwound);
  // both need quantifier elimination
  if (startsTotals || startsSkolems)
    return {
      unwinding: unwinding || first,
      unfoldings,
      totals: totals || startsTotals,
      skolems: skolems || startsSkolems,
    };
  const isSame = unwinding === limits.unwinding && unfoldings === limits.unfoldings;
  return isSame ? null : { unwinding, unfoldings, totals, skolems };
}
