import { printExpression } from "../../frontend/print/index.ts";
import { EvaluationError, type Evaluator } from "../../eval/explicit/index.ts";
import type { Expr, Problem, VariableId } from "../../core/ir/ir.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import { statedPredicates } from "./stated-predicates.ts";

/** A finite set for each variable of the spec, by the variable's name, as the spec writes it in a conjunct `x \in S`; null
 *  where some variable has none. Whether the variable keeps to it is not known. */
export function finiteTypes(
  lowered: Lowered,
  problem: Problem,
  evaluator: Evaluator,
): ReadonlyMap<string, string> | null {
  const { program } = lowered;
  const found = new Map<VariableId, string>();
  const isFinite = (set: Expr): boolean => {
    try {
      return (
        evaluator.constant({ kind: "builtin", operator: "IsFiniteSet", arguments: [set], span: set.span }) === true
      );
    } catch (error) {
      if (error instanceof EvaluationError) return false;
      throw error;
    }
  };
  for (const { expr } of statedPredicates(lowered, problem).flatMap((one) => splitConjuncts(program, one))) {
    if (expr.kind !== "builtin" || expr.operator !== "\\in") continue;
    const [left, set] = expr.arguments;
    if (left.kind !== "variable" || set.kind === "lambda" || levelOf(program, set) > 0) continue;
    const printed = printExpression(program, set, { width: Infinity });
    const text = printed.kind === "printed" && printed.modules.length === 0 ? printed.text : null;
    if (text === null || text.includes("\n") || !isFinite(set)) continue;
    const known = found.get(left.variable);
    if (known === undefined || text.length < known.length) found.set(left.variable, text);
  }
  const types = program.variables.map(({ id, name }) => [name, found.get(id)] as const);
  return types.some(([, text]) => text === undefined) ? null : new Map(types.map(([name, text]) => [name, text ?? ""]));
}
