import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitConjuncts } from "./split-conjuncts.ts";

/** Returns the names of the problem's invariants that consist of conjuncts of the candidate, and so follow from it. */
export function invariantsWithin(problem: Problem, candidate: NamedExpr): readonly string[] {
  const { program } = problem;
  const conjuncts = new Set(splitConjuncts(program, candidate).map(({ expr }) => expr));
  const isWithin = (check: NamedExpr): boolean =>
    splitConjuncts(program, check).every(({ expr }) => conjuncts.has(expr));
  const invariants = checksOf(problem, "required", "state");
  // the parts of one PROPERTY share its name
  const others = new Set(invariants.filter((check) => !isWithin(check)).map(({ name }) => name));
  return invariants.map(({ name }) => name).filter((name) => !others.has(name));
}
