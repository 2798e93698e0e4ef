import type { Expr, NamedExpr } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { type Lasso, lassoEvaluator, NoMeaning } from "../../semantics/lasso/evaluate-lasso.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { SearchTools } from "../shared/states/search-tools.ts";
import { equalStates, type Goal, type Path, prefixesOf } from "./path.ts";

/** Turns a temporal property, given by its conjuncts, into a goal on finite paths, so that lassos can be minimized like
 *  other traces. A path reaches the goal if its last step, or a stuttering step after it, closes a fair loop that
 *  violates the property. Precondition: `hasResumableLassos`. */
export function lassoGoal({ problem, evaluator }: SearchTools, conjuncts: readonly NamedExpr[]): Goal {
  const expr: Expr = { kind: "and", items: conjuncts.map((conjunct) => conjunct.expr), span: conjuncts[0].span };
  const claim: Wrong = { kind: "violated", check: { ...conjuncts[0], expr, about: "state", role: "required" } };
  const evaluate = lassoEvaluator(problem.program, evaluator, () => undefined);
  const satisfies: typeof evaluate = (lasso, formula) => {
    spend(lasso.states.length * ticks.lassoState);
    return evaluate(lasso, formula);
  };
  const isFair = (lasso: Lasso): boolean => problem.fairness.every((condition) => satisfies(lasso, condition));
  const isViolation = (lasso: Lasso): boolean => {
    try {
      // WF and SF depend only on the cycle, which rejects most candidates cheaply
      const cycle: Lasso = { states: lasso.states.slice(lasso.loop), loop: 0 };
      return isFair(cycle) && !satisfies(lasso, expr) && isFair(lasso);
    } catch (error) {
      if (error instanceof EvaluationError || error instanceof NoMeaning) return false;
      throw error;
    }
  };
  return (path) => {
    const states = prefixesOf(path.prefix).map(({ state }) => state);
    spend(states.length * ticks.cell);
    // the last step may return to an earlier state
    const loop = states.findIndex((state, i) => equalStates(state, path.state) && isViolation({ states, loop: i }));
    if (loop >= 0) return { kind: "violation", path, claim, loop };
    // otherwise, the behaviour may stutter forever in the last state
    if (!isViolation({ states: [...states, path.state], loop: path.depth })) return null;
    const stuttering: Path = { ...path, prefix: path, depth: path.depth + 1 };
    return { kind: "violation", path: stuttering, claim, loop: path.depth };
  };
}
