import { InternalError } from "../base/invariant.ts";
import { noSpan } from "../base/span.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { isDisagreement } from "../certificate/cross-check/disagreement.ts";
import { isCounterexample, type Verdict } from "../eval/verdict/verdict.ts";
import { runDiagnostic } from "./run/catalogue.ts";
import type { Attempt } from "./attempt.ts";

/** Whether the cross-check has refuted this strategy's result. */
export const isRefuted = ({ failure }: Attempt<string>): boolean => failure !== null && isDisagreement(failure.message);

/**
 * Returns the warning W712 for each strategy that crashed; the results of the others stand. If the cross-check has
 * refuted a result, code that all strategies share may be wrong. Then this throws `InternalError`, unless the verdict
 * has a replayed counterexample.
 */
export function failureWarnings(attempts: readonly Attempt<string>[], verdict: Verdict): readonly Diagnostic[] {
  return attempts.flatMap((attempt) => {
    const { engine, failure } = attempt;
    if (failure?.failure !== "bug") return [];
    if (isRefuted(attempt) && !isCounterexample(verdict)) throw new InternalError(failure.message);
    return [runDiagnostic("W712", { engine, message: failure.message }, noSpan)];
  });
}
