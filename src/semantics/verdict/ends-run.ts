import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { isUnlistable } from "../evaluator/index.ts";
import { isAboutInfinity } from "./limit-verdict.ts";
import { isError, type Verdict } from "./verdict.ts";

/**
 * Whether one engine's verdict is an error that no other engine can overrule, so that the others need not decide the
 * model. `check` and its jobs both follow this rule. `isBoundedSearch`: the verdict comes from the bounded search.
 *
 * An error of the spec ends the run. Two findings do so only in the bounded search: a rejected model, since another
 * engine may merely lack a feature, and a set such as Nat that cannot be enumerated, since the bounded search can choose
 * an element symbolically. A failed evaluation outside any behaviour, as of a SYMMETRY or a POSTCONDITION, has the form of
 * a rejection but is an error of the spec.
 */
export function endsRun(verdict: Verdict | undefined, isBoundedSearch: boolean): boolean {
  if (verdict === undefined || !isError(verdict)) return false;
  const isLimitOfEngine =
    (verdict.kind === "error" && !verdict.diagnostics.some(isFailedEvaluation)) ||
    (verdict.kind === "evaluation-error" && isUnlistable(verdict.diagnostic));
  return isBoundedSearch || !isLimitOfEngine;
}

/** Whether an expression has no value, whichever engine evaluates it. The codes E5xx are those of evaluation. */
function isFailedEvaluation(diagnostic: Diagnostic): boolean {
  const { severity, code, limit } = diagnostic;
  return severity === "error" && code.startsWith("E5") && limit !== true && !isAboutInfinity(diagnostic);
}
