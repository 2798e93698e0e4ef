import { Probe, sampleOf } from "../../certificate/cross-check/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { tuning } from "../../runtime/index.ts";

/** Sorts actions by the mean step at which sampled walks first enable them, so an action tends to follow those that
 *  enable it. Those that no walk enables come last, in their given order. `program` has the definitions of the actions.
 *  The order affects only the number of layers that a behaviour needs. */
export function orderActions(problem: Problem, program: Program, actions: readonly Expr[]): readonly Expr[] {
  if (actions.length < 2) return actions;
  const { walks } = sampleOf(problem);
  const probe = new Probe({ ...problem, program }, tuning.crossCheck.ticksAtOnce, tuning.chained.orderTicks);
  const never = Math.max(0, ...walks.map(({ states }) => states.length));
  const ranked = actions.map((action) => ({ action, sum: 0 }));
  for (const { states } of walks) {
    const disabled = new Set(ranked);
    for (const [step, { values }] of states.entries())
      for (const one of disabled) {
        const successor = probe.successor(one.action, step + 1, values);
        if (successor === null || successor === undefined) continue;
        one.sum += step;
        disabled.delete(one);
      }
    for (const one of disabled) one.sum += never;
  }
  return ranked.sort((a, b) => a.sum - b.sum).map(({ action }) => action);
}
