import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Evidence } from "../../eval/verdict/evidence.ts";
import { isSuccess } from "../../eval/verdict/verdict.ts";
import { runDiagnostic } from "./catalogue.ts";
import { verdictOf } from "../../eval/verdict/conclude.ts";

/** Whether the engine enumerates states with the explicit evaluator. */
export const isEnumerating = (engine: string | null): boolean =>
  engine === "explicit" || engine === "depth-first" || engine === "random-walks";

/** Returns W716 for a success of a symbolic engine whose cross-check has compared no state, or no step of a
 *  first-order proof. A model without states has its own warning. */
export function crossCheckWarnings(evidence: Evidence<unknown>, problem: Problem): readonly Diagnostic[] {
  const verdict = verdictOf(evidence);
  const { engine, warnings } = evidence;
  const { crossCheckedStates, crossCheckedActions } = evidence.stats;
  const isEmpty = (verdict.kind === "holds" && verdict.depth < 0) || warnings.some(({ code }) => code === "W601");
  const hasStates = problem.init !== null && !isEmpty;
  if (!isSuccess(verdict) || !hasStates || isEnumerating(engine)) return [];
  if (crossCheckedStates > 0)
    return crossCheckedActions === 0 ? [runDiagnostic("W716", { isOff: false, isFirstOrder: true }, noSpan)] : [];
  return [runDiagnostic("W716", { isOff: crossCheckedStates === undefined }, noSpan)];
}
