import type { Target } from "../../eval/symbolic/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Answer } from "../../solver/solver.ts";
import { not } from "../../solver/term/term-table.ts";
import { subjectOf } from "./subject.ts";
import type { Unrolling } from "./target-search.ts";

/** Prepares the query of a linear target, whose cases Z3 refutes faster one by one: asserts the negation of each that is
 *  impossible. Returns a model of the target if it meets one. Before the last step, a hard target is better postponed.
 *  Every query has a budget, and the first is for the whole target, so that a hard case cannot hide an easy violation. */
export async function excludeCases(
  { machine, steps, length, assertions, check }: Unrolling,
  { claim, term, cases }: Target,
): Promise<Answer | null> {
  const { width, isNonlinear } = machine.m.terms.integers;
  const { maxBlastedBits, maxCases, beforeCases, firstAttempt } = tuning.integers;
  if (steps.length <= length || width <= maxBlastedBits || isNonlinear) return null;
  const all = cases?.() ?? [];
  if (all.length < 2 || all.length > maxCases) return null;
  for (const bad of [term, ...all]) {
    const isWhole = bad === term;
    const answer = await check([bad], subjectOf(claim), isWhole ? beforeCases : firstAttempt);
    if (answer.kind === "sat") return answer;
    const isRefuted = answer.kind === "unsat" && answer.core.includes(bad);
    if (isRefuted) assertions.addLemma(not(bad));
    if (isWhole ? answer.kind === "unsat" : !isRefuted) break;
  }
  return null;
}
