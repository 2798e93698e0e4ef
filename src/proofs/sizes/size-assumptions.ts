// A claim for other sizes covers only models that the spec allows, so its assumptions are proved for these sizes too.
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import { changedWith, type OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { type SizePremises, SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import type { Refuted } from "../../../encodings/first-order/quorum-axioms.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";

/** Returns the problem that has every assumption of the spec, including those that TLC does not check, and nothing
 *  else. */
export function assumptionProblem({ program, instances }: Lowered, problem: Problem): Problem {
  const definitions = [...program.definitions, ...instances.definitions];
  const unchecked = instances.unchecked.map((id) => definitions[id]);
  const assumptions = [
    ...program.assumptions,
    ...unchecked.map(({ name, body, span }) => ({ name, expr: body, span })),
  ];
  return { ...problem, program: { ...program, definitions, assumptions }, init: null, next: null, checks: [] };
}

/** Whether an expression may read a parameter of its instance. Passing it on does not count, since every definition of
 *  the instance takes it. */
const mayReadParameter = reaches(
  (e) => e.kind === "local" || e.kind === "apply-local",
  (e, { definitions }) => {
    if (freeLocals(e).size === 0) return [];
    if (e.kind !== "apply") return children(e);
    return [definitions[e.definition].body, ...e.arguments.filter(({ kind }) => kind !== "local")];
  },
);

/** Returns the conjuncts of the assumptions that may depend on the `open` constants. A parameter of an instance may stand
 *  for any of them. */
export function assumptionsAbout({ program }: Problem, open: readonly OpenConstant[]): readonly NamedExpr[] {
  const changed = changedWith(program, open);
  const usesConstant = reaches((e) => e.kind === "apply" && changed.has(e.definition));
  const mayDepend = ({ expr }: NamedExpr): boolean => mayReadParameter(program, expr) || usesConstant(program, expr);
  return program.assumptions.flatMap((assumption) => splitConjuncts(program, assumption)).filter(mayDepend);
}

/** Proves one of `assumptionsAbout` for all values of the `open` constants, and returns the premises of that proof. Returns
 *  null if it fails, as for `N = Cardinality(Node)` with a constant N. Throws NotLifted. */
export async function proveAssumption(
  problem: Problem,
  assumption: NamedExpr,
  open: readonly OpenConstant[],
  refuted: Refuted,
  isOver: () => boolean,
): Promise<SizePremises | null> {
  const queries = new SizeQuestions(problem, open, createEvaluator(problem.program), refuted, isOver);
  const isAffected = assumptionsAbout(problem, open).some(({ expr }) => expr === assumption.expr);
  return !isAffected || (await queries.holds(assumption)) ? queries.premises : null;
}
