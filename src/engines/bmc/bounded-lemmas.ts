// Strengthens bounded model checking over integers with lemmas: invariants that another engine has proved.
import { isUnsupported, type Machine, type Step } from "../../../encodings/tla/index.ts";
import { extensionOf } from "../../../encodings/unrolling/extension.ts";
import type { CheckOptions, Lemmas } from "../../semantics/verdict/report.ts";
import { tuning } from "../../runtime/index.ts";
import { isProgram, knowsIntegers } from "../../solver/names.ts";
import { type Answer, budgetSpent, type Solver } from "../../solver/solver.ts";
import type { Unrolling } from "./target-search.ts";

/** Wraps `check` so that the lemmas are asserted in each state of `steps`. They exclude no behaviour, and a query about
 *  one of them ends at once.
 *
 *  Once Z3 is needed, the search for lemmas alternates with the query, whose budget doubles with each turn, until one
 *  of them finishes. */
export function withLemmas(
  check: Unrolling["check"],
  machine: Machine,
  steps: readonly Step[],
  solver: Solver,
  { findLemmas, solver: chosenSolver, length }: CheckOptions,
): Unrolling["check"] {
  if (findLemmas === undefined) return check;
  let assertedSteps = 0;
  let lemmas: Lemmas | null | undefined; // undefined: the search has not finished; null: it found none
  const assertInNewSteps = ({ program, exprs }: Lemmas): void => {
    const holds = extensionOf(machine, program);
    for (; assertedSteps < steps.length; assertedSteps++)
      for (const expr of exprs) {
        try {
          solver.assert(holds(expr, steps[assertedSteps].state));
        } catch (error) {
          if (!isUnsupported(error)) throw error;
        }
      }
  };
  return async (assumptions, subject, workSeconds): Promise<Answer> => {
    if (machine.m.terms.integers.variables === 0) return check(assumptions, subject, workSeconds);
    let secondsLeft = workSeconds ?? Infinity;
    for (
      let turnSeconds: number = tuning.integerProofs.lemmas.turn;
      secondsLeft > 0;
      secondsLeft -= turnSeconds, turnSeconds *= 2
    ) {
      // at the last step, only a hard query is worth the search for lemmas; an external solver gets no second turn
      const startsImmediately = knowsIntegers(solver.name) && (steps.length <= length || isProgram(chosenSolver));
      const searchesLemmas = startsImmediately || turnSeconds > tuning.integerProofs.lemmas.turn;
      if (searchesLemmas) lemmas = await findLemmas();
      if (lemmas != null && assertedSteps < steps.length) assertInNewSteps(lemmas);
      // an external solver cannot pause
      if (lemmas !== undefined || isProgram(chosenSolver)) return check(assumptions, subject, workSeconds);
      const answer = await check(assumptions, subject, Math.min(turnSeconds, secondsLeft));
      if (answer.kind !== "unknown" || answer.detail !== budgetSpent.detail) return answer;
    }
    return budgetSpent;
  };
}
