import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import type { Budget } from "../../runtime/index.ts";
import { seededSampleOf, withSmallChoices } from "../../engines/shared/cross-check/index.ts";
import { crossCheckFirstOrder } from "../induction/cross-check-first-order.ts";
import { asInProofs, type GoalSolver } from "../induction/quantified-prover.ts";
import type { SizeObligations } from "./hold-for-all.ts";

/**
 * Cross-checks the proved `SizeObligations`. The configured sizes are among all sizes, so their queries must admit the
 * real states and steps of the configured model. Throws `Disagreement` otherwise, and returns the number of tested actions.
 *
 * Precondition: the candidate is an inductive invariant of the configured model.
 */
export async function crossCheckAnySize(
  problem: Problem,
  candidate: NamedExpr,
  open: readonly OpenConstant[],
  { groups, hypothesis, proofs }: SizeObligations,
  solver: GoalSolver,
  budget: Budget,
): Promise<number> {
  const queries = new SizeQuestions(
    problem,
    open,
    createEvaluator(problem.program),
    asInProofs(proofs, solver),
    () => budget.spent() !== null,
  );
  const proof = {
    problem,
    candidate,
    groups,
    hypothesis,
    sample: await seededSampleOf(withSmallChoices(problem), budget),
    models: [],
  };
  return (await crossCheckFirstOrder(proof, queries, budget)).filter(({ evaluable }) => evaluable !== null).length;
}
