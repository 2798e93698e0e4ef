import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { StateMap } from "../../core/value/state-map.ts";
import type { Value } from "../../core/value/value.ts";
import { close, type Part, unfold } from "../../frontend/config/part.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { EvaluationError, type Evaluator } from "../evaluator/index.ts";
import { NotCheckable, quantifierScopes } from "./quantifier-scopes.ts";

/**
 * Returns a test of whether an action consists of disjuncts of `next`. A search has then evaluated it without an error
 * in each state that it has expanded. Disjuncts are recognized as applications of the same operator to the same
 * constants, so the test may wrongly return false.
 */
export function partsOfNext(evaluator: Evaluator, next: Expr): (action: Part) => boolean {
  const applications = new StateMap<true>();
  let remaining = maxParts;
  const collect = (part: Part): void => {
    if (remaining-- <= 0) return;
    const application = applicationOf(evaluator, part);
    if (application !== null) applications.set(application, true);
    disjunctsOf(evaluator, part)?.forEach(collect);
  };
  collect({ expr: next, frames: [] });
  const isPart = (part: Part): boolean => {
    const application = applicationOf(evaluator, part);
    if (application !== null && applications.get(application) === true) return true;
    return disjunctsOf(evaluator, part)?.every(isPart) ?? false;
  };
  return isPart;
}

const maxParts = 2000;

/** Returns the operator's id and the values of its arguments; null unless the part applies an operator to constants. */
function applicationOf(evaluator: Evaluator, { expr, frames }: Part): readonly Value[] | null {
  if (expr.kind !== "apply") return null;
  const args = expr.arguments.flatMap((arg) => (arg.kind === "lambda" ? [] : [close({ expr: arg, frames })]));
  const isConstant = (arg: Expr): boolean => freeLocals(arg).size === 0 && levelOf(evaluator.program, arg) === 0;
  if (args.length < expr.arguments.length || !args.every(isConstant)) return null;
  return unlessFailing(() => [expr.definition, ...args.map((arg) => evaluator.constant(arg))]);
}

/** Splits a disjunction or an `\E` over constant sets, or unfolds a name; null for any other formula. */
export function disjunctsOf(evaluator: Evaluator, part: Part): readonly Part[] | null {
  const { expr, frames } = part;
  if (expr.kind === "or") return expr.items.map((item) => ({ expr: item, frames }));
  if (expr.kind === "exists")
    return unlessFailing(() =>
      quantifierScopes(evaluator, expr, frames, maxParts).map((scope) => ({ expr: expr.body, frames: scope })),
    );
  const inner = unfold(evaluator.program, part);
  return inner === null ? null : [inner];
}

function unlessFailing<T>(evaluate: () => T): T | null {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof NotCheckable) return null;
    throw error;
  }
}
