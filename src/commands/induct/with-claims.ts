import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";

/** Returns the problem with all that the verdict of an induction is about: the conjuncts of its candidate and of its
 *  safety properties become invariants. */
export function withClaims(
  problem: Problem,
  { candidate, safety }: { readonly candidate: NamedExpr; readonly safety: readonly NamedExpr[] },
): Problem {
  const conjuncts = [candidate, ...safety].flatMap((claim) => splitConjuncts(problem.program, claim));
  const claims = conjuncts.map((conjunct) => ({ ...conjunct, role: "required", about: "state" }) as const);
  return { ...problem, checks: [...problem.checks, ...claims] };
}
