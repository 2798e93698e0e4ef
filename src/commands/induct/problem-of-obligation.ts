import type { Obligation } from "../../proofs/induction/obligation.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { checkOf } from "../../proofs/induction/is-property.ts";

/** Returns the problem against which a counterexample to induction is explained. Such a counterexample violates a
 *  conjunct of the candidate invariant, which is not among the model's checks, so the conjunct replaces them. */
export function problemOfObligation(
  problem: Problem,
  { conjunct }: Pick<Obligation, "conjunct">,
  verdict: Verdict,
): Problem {
  if (verdict.kind !== "violated") return problem;
  return { ...problem, checks: [checkOf({ ...conjunct, name: verdict.property })] };
}
