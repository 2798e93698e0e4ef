import type { NamedExpr } from "../core/ir/ir.ts";
import { evaluationDiagnostic } from "../eval/explicit/catalogue.ts";
import { EvaluationError } from "../eval/explicit/index.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import type { SearchTools } from "./search-tools.ts";

/**
 * Returns a function that evaluates the operator of `_PERIODIC` without a state, if `seconds` have passed since it last
 * did. As in TLC, FALSE counts as a false assumption and any other value is ignored: the operator usually just writes
 * statistics or calls `TLCSet("exit", ...)`.
 */
export function periodicCheck(
  { name, expr }: NamedExpr,
  seconds: number,
  { evaluator, facts }: SearchTools,
): () => Verdict | null {
  let dueAt = seconds;
  return () => {
    if (facts.duration() < dueAt) return null;
    dueAt = facts.duration() + seconds;
    try {
      if (evaluator.constant(expr) !== false) return null;
      return { kind: "assumption", name, diagnostic: evaluationDiagnostic("E534", { name }, expr.span) };
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      return { kind: "assumption", name, diagnostic: error.diagnostic };
    }
  };
}
