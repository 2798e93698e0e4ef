import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import type { FreeSet } from "../../../encodings/first-order/free-sets.ts";
import { claimsOf } from "../../../encodings/first-order/hold-for-all.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import type { QuantifiedSolver } from "../../solver/index.ts";
import { sampleOf } from "../../engines/shared/cross-check/index.ts";
import { assignmentsAndTests } from "./candidate-states.ts";
import { crossCheckFirstOrder, type QueryGroup } from "./cross-check-first-order.ts";

/**
 * Cross-checks a successful `holdForAll`. The configured sizes are among all sizes, so its queries must admit the real
 * states and steps of the configured model. Throws `Disagreement` otherwise, and returns the number of tested actions.
 *
 * Precondition: the candidate is an inductive invariant of the configured model.
 */
export async function crossCheckAnySize(
  problem: Problem,
  candidate: NamedExpr,
  open: readonly FreeSet[],
  solver: QuantifiedSolver,
  budget: Budget,
): Promise<number> {
  const { program, next } = problem;
  const { initial, safety, stepClaims } = claimsOf(problem, candidate);
  const ofStates = (section: QueryGroup["section"], together: QueryGroup["together"]): QueryGroup => ({
    section,
    evaluable: null,
    together,
  });
  const groups: readonly QueryGroup[] = [
    ...initial.map((claim) => ofStates("initiation", (queries) => queries.holdsAtFirst(claim))),
    ...safety.map((claim) => ofStates("steps", (queries) => queries.follows(candidate.expr, claim))),
    ...(problem.checkDeadlock ? [ofStates("deadlock", (queries) => queries.hasSuccessor(candidate.expr))] : []),
    ...(next === null ? [] : splitNext(program, next)).map(
      (action): QueryGroup => ({
        section: "steps",
        evaluable: { action },
        together: (queries) => queries.holdsAfter(candidate.expr, action.expr, stepClaims, false),
      }),
    ),
  ];
  const { assignments, tests } = assignmentsAndTests(program, candidate);
  const lemmas = tests.map(({ expr }) => ({ ...candidate, expr, variables: [] }));
  const hypothesis = { types: assignments.map(({ expr }) => expr), lemmas };
  const refutes = (lines: readonly string[]): Promise<boolean> =>
    solver.refutes(lines, tuning.crossCheck.firstOrder.query);
  const queries = new SizeQuestions(problem, open, createEvaluator(program), refutes, () => budget.spent() !== null);
  const proof = { problem, candidate, groups, hypothesis, sample: sampleOf(problem), models: [] };
  return (await crossCheckFirstOrder(proof, queries, budget)).filter(({ evaluable }) => evaluable !== null).length;
}
