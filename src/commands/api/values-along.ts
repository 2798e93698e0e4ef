import type { TraceValues } from "../answer/stepped.ts";
import type { Trace } from "../../core/trace/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import type { TraceExpression } from "./trace-expression.ts";

/** Evaluates an expression in each state of a trace, or in the one with the index `only`. An action is evaluated in
 *  each step, including the one that closes a lasso. */
export function valuesAlong(expression: TraceExpression, { states, loop }: Trace, only?: number): TraceValues["rows"] {
  return states.flatMap(({ values }, state): TraceValues["rows"] => {
    const following = state + 1 < states.length ? state + 1 : (loop ?? null);
    const next = expression.isAction ? following : null;
    if ((only ?? state) !== state || (expression.isAction && next === null)) return [];
    try {
      return [{ state, next, value: expression.valueAt(state, values, states[next ?? state].values), error: null }];
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      return [{ state, next, value: null, error: error.diagnostic }];
    }
  });
}
