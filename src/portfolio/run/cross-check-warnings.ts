import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Result } from "../../eval/verdict/result.ts";
import { isSuccess } from "../../eval/verdict/verdict.ts";
import { runDiagnostic } from "./catalogue.ts";
import { isEnumerating } from "./mark-sampled.ts";

/** Returns W716 for a success of a symbolic engine whose cross-check has compared no state, or no step of a
 *  first-order proof. A model without states has its own warning. */
export function crossCheckWarnings(
  { verdict, engine, warnings, stats: { crossCheckedStates, crossCheckedActions } }: Result<unknown>,
  problem: Problem,
): readonly Diagnostic[] {
  const isEmpty = (verdict.kind === "holds" && verdict.depth < 0) || warnings.some(({ code }) => code === "W601");
  const hasStates = problem.init !== null && !isEmpty;
  if (!isSuccess(verdict) || !hasStates || isEnumerating(engine)) return [];
  if (crossCheckedStates > 0)
    return crossCheckedActions === 0 ? [runDiagnostic("W716", { isOff: false, isFirstOrder: true }, noSpan)] : [];
  return [runDiagnostic("W716", { isOff: crossCheckedStates === undefined }, noSpan)];
}
