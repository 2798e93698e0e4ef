import { isUnsupported, type Machine, type Step } from "../../eval/symbolic/index.ts";
import { extensionOf } from "../../eval/unrolling/extension.ts";
import type { CheckOptions, Lemmas } from "../../eval/verdict/report.ts";
import { tuning } from "../../runtime/index.ts";
import { isProgram, knowsIntegers } from "../../solver/names.ts";
import { type Answer, budgetSpent, type Solver } from "../../solver/solver.ts";
import type { Unrolling } from "./target-search.ts";

/** Wraps `check` so that proved invariants are asserted in the states of `steps`. They exclude no behaviour, and a
 *  query about one of them ends at once. Once Z3 is needed, the search for these invariants alternates with the
 *  queries. */
export function withLemmas(
  check: Unrolling["check"],
  machine: Machine,
  steps: readonly Step[],
  solver: Solver,
  { findLemmas, solver: chosen, length }: CheckOptions,
): Unrolling["check"] {
  if (findLemmas === undefined) return check;
  let asserted = 0;
  let lemmas: Lemmas | null | undefined;
  const assert = ({ program, exprs }: Lemmas): void => {
    const holds = extensionOf(machine, program);
    for (; asserted < steps.length; asserted++)
      for (const expr of exprs) {
        try {
          solver.assert(holds(expr, steps[asserted].state));
        } catch (error) {
          if (!isUnsupported(error)) throw error;
        }
      }
  };
  return async (assumptions, subject, workSeconds): Promise<Answer> => {
    if (machine.m.terms.integers.variables === 0) return check(assumptions, subject, workSeconds);
    let left = workSeconds ?? Infinity;
    for (let turn: number = tuning.integerProofs.lemmas.turn; left > 0; left -= turn, turn *= 2) {
      // at the last step, only a hard query is worth the search for lemmas; an external solver gets no second turn
      const startsImmediately = knowsIntegers(solver.name) && (steps.length <= length || isProgram(chosen));
      const isWanted = startsImmediately || turn > tuning.integerProofs.lemmas.turn;
      if (isWanted) lemmas = await findLemmas();
      if (lemmas != null && asserted < steps.length) assert(lemmas);
      // an external solver cannot pause
      if (lemmas !== undefined || isProgram(chosen)) return check(assumptions, subject, workSeconds);
      const answer = await check(assumptions, subject, Math.min(turn, left));
      if (answer.kind !== "unknown" || answer.detail !== budgetSpent.detail) return answer;
    }
    return budgetSpent;
  };
}
