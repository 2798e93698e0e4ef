import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { close, type Part, unfold } from "../../frontend/config/part.ts";
import { EvaluationError, type Evaluator } from "../evaluator/index.ts";
import { conclusionOf } from "./conclusion-of.ts";
import { Instances } from "./instances.ts";
import { disjunctsOf, partsOfNext } from "./parts-of-next.ts";
import { NotCheckable, quantifierScopes } from "./quantifier-scopes.ts";

/** Under ENABLED, an INSTANCE may replace a primed variable by an unknown. The action may then be enabled without a step. */
const hasUnknown = reaches((e) => e.kind === "replaced");

/**
 * Whether every finite behaviour of the problem has a fair continuation (*Specifying Systems*, 8.9.2). That holds if the
 * fairness consists of WF and SF of actions that imply Next. A constraint limits the search and is no part of the spec,
 * so the continuation may leave it. If `property` is `Fairness => F`, the continuation has that fairness too. The test
 * is syntactic, so it may wrongly return false.
 */
export function isMachineClosed(problem: Problem, evaluator: Evaluator, property?: Expr): boolean {
  const { program, next } = problem;
  if (next === null) return false;
  const fairness = [...problem.fairness, ...((property && conclusionOf(program, property)?.premises) ?? [])];
  const isSubaction = subactionsOf(program, next, evaluator);
  const isOfSubactions = (part: Part): boolean => {
    const { expr, frames } = part;
    if (expr.kind === "and") return expr.items.every((item) => isOfSubactions({ expr: item, frames }));
    if (expr.kind === "forall")
      return quantifierScopes(evaluator, expr, frames).every((scope) =>
        isOfSubactions({ expr: expr.body, frames: scope }),
      );
    if (expr.kind === "temporal") {
      if (expr.operator !== "weak-fairness" && expr.operator !== "strong-fairness") return false;
      const [, action, enabled] = expr.arguments;
      return isSubaction({ expr: action, frames }, { expr: enabled, frames });
    }
    const inner = unfold(program, part);
    return inner !== null && isOfSubactions(inner);
  };
  try {
    return fairness.every((expr) => isOfSubactions({ expr, frames: [] }));
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof NotCheckable) return false;
    throw error;
  }
}

/** Returns a syntactic test of whether a fair action has a step of Next wherever its condition `enabled` holds. */
export function subactionsOf(
  program: Program,
  next: Expr,
  evaluator: Evaluator,
): (action: Part, enabled: Part) => boolean {
  const isPartOfNext = partsOfNext(evaluator, next);
  const instances = new Instances(program);
  const keyOf = (part: Part): string => instances.keyOf(close(part));
  const whole = keyOf({ expr: next, frames: [] });
  const impliesNext = (action: Part): boolean => {
    const { expr, frames } = action;
    if (keyOf(action) === whole || isPartOfNext(action)) return true;
    if (expr.kind === "and") return expr.items.some((item) => impliesNext({ expr: item, frames }));
    return disjunctsOf(evaluator, action)?.every(impliesNext) ?? false;
  };
  return (action, enabled) => !hasUnknown(program, close(enabled)) && impliesNext(action);
}
