import { EvaluationError, type Evaluator } from "../../../../semantics/evaluator/index.ts";
import { call } from "../../../../core/ir/build.ts";
import type { Expr, Problem, VariableId } from "../../../../core/ir/ir.ts";
import { inlineText } from "../../../../frontend/print/index.ts";
import type { Lowered } from "../../../../frontend/lower/lowered.ts";
import { levelOf } from "../../../../frontend/lower/levels.ts";
import { splitConjuncts } from "../../../../semantics/problem/split-conjuncts.ts";
import { statedPredicates } from "./stated-predicates.ts";

/** Returns a finite set for each variable, from the shortest conjunct `x \in S` or `x \subseteq S` in a predicate of
 *  the spec; null if some variable has none. The sets are only guesses: nothing shows that a variable stays in its
 *  set. */
export function finiteTypes(lowered: Lowered, problem: Problem, evaluator: Evaluator): readonly Expr[] | null {
  const { program } = problem;
  const found = new Map<VariableId, Expr>();
  const textLength = (set: Expr): number => inlineText(program, set)?.length ?? Infinity;
  const isFinite = (set: Expr): boolean => {
    try {
      return evaluator.constant(call("IsFiniteSet", set)) === true;
    } catch (error) {
      if (error instanceof EvaluationError) return false;
      throw error;
    }
  };
  for (const { expr } of statedPredicates(lowered, problem).flatMap((predicate) =>
    splitConjuncts(program, predicate),
  )) {
    if (expr.kind !== "builtin" || (expr.operator !== "\\in" && expr.operator !== "\\subseteq")) continue;
    const [left, right] = expr.arguments;
    if (left.kind !== "variable" || right.kind === "lambda") continue;
    const set = expr.operator === "\\in" ? right : call("SUBSET", right);
    if (levelOf(program, set) > 0 || !isFinite(set)) continue;
    const known = found.get(left.variable);
    if (known === undefined || textLength(set) < textLength(known)) found.set(left.variable, set);
  }
  const types = program.variables.flatMap(({ id }) => found.get(id) ?? []);
  return types.length === program.variables.length ? types : null;
}
