import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { tooLarge } from "../../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { junction, literal } from "../../core/ir/build.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Budget } from "../../runtime/index.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import type { SizeObstacle } from "../../semantics/verdict/verdict.ts";
import { assignmentsAndTests, untypedVariables } from "../induction/candidate-states.ts";
import { dependsOn, groupedObstacles } from "./obstacles.ts";
import { asFailure } from "./size-proof.ts";

/** Returns the sets for whose other sizes the types of the candidate have no first-order encoding, as with
 *  `order \in Permutations(Node)`. No further lemma can change that. It calls no solver. */
export async function typeObstacles(
  problem: Problem,
  candidate: NamedExpr,
  budget: Budget,
): Promise<readonly SizeObstacle[]> {
  const { program } = problem;
  if (untypedVariables(program, candidate).length > 0) return [];
  const { assignments } = assignmentsAndTests(program, candidate);
  const types = junction(
    "and",
    assignments.map(({ expr }) => expr),
  );
  const evaluator = createEvaluator(program);
  const isOver = (): boolean => budget.spent() !== null;
  const obstacles: SizeObstacle[] = [];
  for (const set of freeSets(program).filter((one) => dependsOn(one, problem, candidate))) {
    try {
      const dryRun = new SizeQuestions(problem, [set], evaluator, async () => true, isOver);
      await dryRun.follows(types, { ...candidate, expr: literal(true) });
    } catch (error) {
      const failure = asFailure(error);
      if (failure.reason !== tooLarge && !isOver()) obstacles.push({ ...failure, constants: [set.name] });
    }
  }
  return groupedObstacles(obstacles);
}
