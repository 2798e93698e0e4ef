import type { NamedExpr } from "../../../core/ir/ir.ts";
import { evaluationDiagnostic } from "../../../semantics/evaluator/catalogue.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import type { SearchTools } from "./search-tools.ts";

/** The operator of `_PERIODIC`, with the seconds until its first evaluation and between two. */
export interface Periodic extends NamedExpr {
  readonly first: number;
  readonly interval: number;
}

/**
 * Returns a function that evaluates the operator of `_PERIODIC` without a state, if that is due.
 * As in TLC, FALSE counts as a false assumption and any other value is ignored: the operator usually just writes
 * statistics or calls `TLCSet("exit", ...)`.
 */
export function periodicCheck(
  { name, expr, first, interval }: Periodic,
  { evaluator, facts }: SearchTools,
): () => Verdict | null {
  let dueAt = first;
  return () => {
    if (facts.duration() < dueAt) return null;
    dueAt = facts.duration() + interval;
    try {
      if (evaluator.constant(expr) !== false) return null;
      return { kind: "assumption", name, diagnostic: evaluationDiagnostic("E534", { name }, expr.span) };
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      return { kind: "assumption", name, diagnostic: error.diagnostic };
    }
  };
}
