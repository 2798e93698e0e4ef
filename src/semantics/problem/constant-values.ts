import { remember } from "../../base/remember.ts";
import { Analysis } from "../evaluator/compile/analysis.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../evaluator/index.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/value.ts";
import { abandonAfter, ticksPerSecond, ticksSpent } from "../../runtime/index.ts";

/** The default work seconds for all expressions of one program. */
const defaultSeconds = 4;

/**
 * Returns a function that evaluates constant expressions with the explicit evaluator. It gives null for an expression
 * that depends on the state or on random values, cannot be evaluated, or takes too long.
 */
export function constantValues(program: Program, workSeconds = defaultSeconds): (e: Expr) => Value | null {
  const analysis = new Analysis(program);
  let left = workSeconds;
  let evaluator: Evaluator | null = null;
  const evaluate = (e: Expr): Value | null => {
    evaluator ??= createEvaluator(program);
    try {
      return evaluator.constant(e);
    } catch (error) {
      if (error instanceof EvaluationError) return null;
      throw error;
    }
  };
  const compute = (e: Expr): Value | null => {
    if (left <= 0 || !analysis.isConstant(e) || analysis.isImpure(e)) return null;
    const started = ticksSpent();
    const value = abandonAfter(left, () => evaluate(e));
    // an abandoned evaluator is not used again
    left = value === undefined ? 0 : left - (ticksSpent() - started) / ticksPerSecond;
    return value ?? null;
  };
  return remember(compute, new WeakMap());
}
