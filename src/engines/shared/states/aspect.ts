import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Expr, Problem } from "../../../core/ir/ir.ts";
import { completeView } from "./complete-view.ts";

/** The part of a problem that a search uses. "behaviours" is for temporal properties, and keeps only Init, Next and the
 *  constraints. It drops VIEW and SYMMETRY, because a path through representatives is not a behaviour of the spec. */
export type Aspect = "all" | "without symmetry" | "behaviours";

/** Returns the problem without the parts that this aspect ignores, and with its VIEW completed by `addedToView`. */
export function aspectOf(given: Problem, aspect: Aspect, addedToView?: readonly number[]): Problem {
  const problem = addedToView === undefined ? given : completeView(given, addedToView);
  switch (aspect) {
    case "all":
      return problem;
    case "without symmetry":
      return { ...problem, symmetry: null };
    case "behaviours":
      return { ...problem, view: null, symmetry: null, checkDeadlock: false, checks: checksOf(problem, "restriction") };
  }
}

/** Returns all expressions that a search evaluates: Init, Next, VIEW and the checks. */
export function searchedExpressions({ init, next, view, checks }: Problem): readonly Expr[] {
  return [init, next, view?.expr ?? null, ...checks.map((check) => check.expr)].filter((e) => e !== null);
}
