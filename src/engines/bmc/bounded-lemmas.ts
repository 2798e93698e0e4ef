import { isUnsupported, type Machine, type Step } from "../../eval/symbolic/index.ts";
import { extensionOf } from "../../eval/unrolling/extension.ts";
import type { CheckOptions } from "../../eval/verdict/report.ts";
import { knowsIntegers } from "../../solver/names.ts";
import type { Solver } from "../../solver/solver.ts";

/** Returns a function that asserts proved invariants in the states so far. They exclude no behaviour, and a query for an
 *  invariant among them ends at once. They are requested only after the search has needed Z3. */
export function lemmaAsserter(
  machine: Machine,
  solver: Solver,
  { findLemmas }: CheckOptions,
): (steps: readonly Step[]) => Promise<void> {
  let asserted = 0;
  return async (steps) => {
    const found = knowsIntegers(solver.name) ? await findLemmas?.() : null;
    if (found == null) return;
    const { holds } = extensionOf(machine, found.program);
    for (; asserted < steps.length; asserted++)
      for (const expr of found.exprs) {
        try {
          solver.assert(holds(expr, steps[asserted].state));
        } catch (error) {
          if (!isUnsupported(error)) throw error;
        }
      }
  };
}
