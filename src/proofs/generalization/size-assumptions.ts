// A claim for other sizes covers only models that the spec allows, so its assumptions are proved for these sizes too.
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import { counterpartIn, type FreeSet, resizedWith } from "../../../encodings/first-order/free-sets.ts";
import { notLifted } from "../../../encodings/first-order/part-for-all.ts";
import { type SizePremises, SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import type { Refuted } from "../../../encodings/first-order/sorts.ts";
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

/** Returns the conjuncts of the assumptions that may depend on the `open` sets. A parameter of an instance may stand
 *  for any of them. */
export function assumptionsAbout({ program }: Problem, open: readonly FreeSet[]): readonly NamedExpr[] {
  const resized = resizedWith(program, open);
  const usesSet = reaches((e) => e.kind === "apply" && resized.has(e.definition));
  const mayDepend = ({ expr }: NamedExpr): boolean => mayReadParameter(program, expr) || usesSet(program, expr);
  return program.assumptions.flatMap((assumption) => splitConjuncts(program, assumption)).filter(mayDepend);
}

/** Proves the assumptions for every size of the `open` sets, and returns the premises of that proof. Returns null if it
 *  fails, as for `N = Cardinality(Node)` with a constant N. */
export async function proveAssumptions(
  problem: Problem,
  open: readonly FreeSet[],
  refuted: Refuted,
  isOver: () => boolean,
): Promise<SizePremises | null> {
  const { program } = problem;
  // an unchecked assumption may name a string of a set, or use a copy of it
  if (open.some((set) => counterpartIn(program, set) === undefined)) return null;
  const queries = new SizeQuestions(problem, open, createEvaluator(program), refuted, isOver);
  for (const assumption of assumptionsAbout(problem, open))
    if (!(await queries.holds(assumption).catch(notLifted))) return null;
  return queries.premises;
}

/** Returns each set with the least `minSize` from which on the assumptions are proved. It leaves out a set that has
 *  none up to its configured size. */
export async function withMinSizes(
  problem: Problem,
  sets: readonly FreeSet[],
  refuted: Refuted,
  isOver: () => boolean,
): Promise<readonly FreeSet[]> {
  const allowed: FreeSet[] = [];
  for (const set of sets) {
    const holdFrom = async (minSize: number): Promise<boolean> =>
      (await proveAssumptions(problem, [{ ...set, minSize }], refuted, isOver)) !== null;
    if (!(await holdFrom(set.elements.length))) continue;
    let minSize = 1;
    while (minSize < set.elements.length && !(await holdFrom(minSize))) minSize++;
    allowed.push({ ...set, minSize });
  }
  return allowed;
}
