import { type Evaluator, truthOf } from "../evaluator/index.ts";
import type { NamedExpr } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/value.ts";
import { splitConjuncts } from "./split-conjuncts.ts";

/**
 * Returns the first conjunct of a predicate that is false in a state, or over the step to `next`; null if there is
 * none, or if the predicate has only one conjunct.
 */
export function falseConjunct(
  evaluator: Evaluator,
  predicate: NamedExpr,
  state: readonly Value[],
  next: readonly Value[] | null,
): NamedExpr | null {
  const parts = splitConjuncts(evaluator.program, predicate);
  return parts.length < 2 ? null : (parts.find((p) => truthOf(evaluator, p, state, next) === false) ?? null);
}
