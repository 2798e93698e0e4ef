import type { Expr } from "../../../core/ir/ir.ts";
import { splitConjuncts } from "../../../semantics/problem/split-conjuncts.ts";
import type { Term } from "../../../solver/term/term-table.ts";
import type { CandidateQueries } from "../steps/candidate-queries.ts";
import type { ProofModule } from "../proof-module.ts";

/** Returns the terms that assume the predicates in the current state, with the predicate that chooses the constants.
 *  Each conjunct is a candidate with a budget, so unless the result `isComplete`, some are missing. */
export function assumption(
  module: ProofModule,
  predicates: readonly Expr[],
  queries: CandidateQueries,
): { readonly assumed: readonly Term[]; readonly isComplete: boolean } {
  const { constantInit, problem } = module;
  const conjuncts = [...(constantInit === null ? [] : [constantInit.expr]), ...predicates]
    .flatMap((expr) => splitConjuncts(problem.program, { name: "", expr, span: expr.span }))
    .map(({ expr }) => expr);
  const assumed = queries.candidates(conjuncts).map(({ current }) => current);
  return { assumed, isComplete: assumed.length === conjuncts.length };
}
