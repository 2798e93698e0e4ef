import type { Target } from "../../../encodings/tla/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Answer } from "../../solver/solver.ts";
import { not, type Term } from "../../solver/term/term-table.ts";
import { subjectOf } from "./subject.ts";
import type { Unrolling } from "./target-search.ts";

/** Tries to refute a target (the formula for an error) over wide linear integers case by case, which is faster for Z3.
 *  The negation of each impossible case is asserted. Returns a satisfying answer if it meets one; null otherwise.
 *
 *  This applies only at the last step, because earlier a hard target is better postponed. Every query has a budget, and
 *  the first covers the whole target, so that a hard case cannot hide an easy violation. */
export async function excludeCases(
  { machine, steps, length, assertions, check }: Unrolling,
  { claim, term, cases }: Target,
): Promise<Answer | null> {
  const { width, isNonlinear } = machine.m.terms.integers;
  const { maxBlastedBits, maxCases, beforeCases, firstAttempt } = tuning.integers;
  if (steps.length <= length || width <= maxBlastedBits || isNonlinear) return null;
  const disjuncts = cases?.() ?? [];
  if (disjuncts.length < 2 || disjuncts.length > maxCases) return null;
  const tryToRefute = async (bad: Term, workSeconds: number): Promise<Answer> => {
    const answer = await check([bad], subjectOf(claim), workSeconds);
    if (refutes(answer, bad)) assertions.addLemma(not(bad));
    return answer;
  };
  const whole = await tryToRefute(term, beforeCases);
  if (whole.kind !== "unknown") return whole.kind === "sat" ? whole : null;
  for (const bad of disjuncts) {
    const answer = await tryToRefute(bad, firstAttempt);
    if (!refutes(answer, bad)) return answer.kind === "sat" ? answer : null;
  }
  return null;
}

/** Whether the answer refutes `bad`. An "unsat" without `bad` in its core means that no behaviour is this long. */
const refutes = (answer: Answer, bad: Term): boolean => answer.kind === "unsat" && answer.core.includes(bad);
