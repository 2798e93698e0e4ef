// Chooses the order in which the actions get their turns in each layer of the chained search.
import { Probe, sampleOf } from "../shared/cross-check/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { tuning } from "../../runtime/index.ts";

/** Sorts actions by the mean step at which sampled walks first enable them, so an action tends to follow those that
 *  enable it. Actions that no walk enables come last, in their given order.
 *
 *  `program` has the definitions of the actions. The order affects only the number of layers that a behaviour needs. */
export function orderActions(problem: Problem, program: Program, actions: readonly Expr[]): readonly Expr[] {
  if (actions.length < 2) return actions;
  const { walks } = sampleOf(problem);
  const probe = new Probe({ ...problem, program }, tuning.crossCheck.ticksAtOnce, tuning.chained.orderTicks);
  const neverEnabledStep = Math.max(0, ...walks.map(({ states }) => states.length));
  const ranked = actions.map((action) => ({ action, sum: 0 }));
  for (const { states } of walks) {
    const notYetEnabled = new Set(ranked);
    for (const [step, { values }] of states.entries())
      for (const entry of notYetEnabled) {
        const successor = probe.successor(entry.action, step + 1, values);
        if (successor === null || successor === undefined) continue;
        entry.sum += step;
        notYetEnabled.delete(entry);
      }
    for (const entry of notYetEnabled) entry.sum += neverEnabledStep;
  }
  return ranked.sort((a, b) => a.sum - b.sum).map(({ action }) => action);
}
