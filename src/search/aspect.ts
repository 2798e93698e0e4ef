import { checksOf } from "../core/ir/checks-of.ts";
import type { Expr, Problem } from "../core/ir/ir.ts";

/** What of a problem a search looks at: "all"; the same "without symmetry"; or only "behaviours", which are states and steps
 *  within the constraints, whatever VIEW and SYMMETRY say: behaviours of representatives are not behaviours of the
 *  spec. */
export type Aspect = "all" | "without symmetry" | "behaviours";

export function aspectOf(problem: Problem, aspect: Aspect): Problem {
  switch (aspect) {
    case "all":
      return problem;
    case "without symmetry":
      return { ...problem, symmetry: null };
    case "behaviours":
      return { ...problem, view: null, symmetry: null, checkDeadlock: false, checks: checksOf(problem, "restriction") };
  }
}

/** All expressions that a search evaluates: Init, Next, VIEW and the checks. */
export function searchedExpressions({ init, next, view, checks }: Problem): readonly Expr[] {
  return [init, next, view?.expr ?? null, ...checks.map((check) => check.expr)].filter((e) => e !== null);
}
