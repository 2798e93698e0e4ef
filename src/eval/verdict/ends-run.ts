import { isUnlistable } from "../explicit/index.ts";
import { isError, type Verdict } from "./verdict.ts";

/**
 * Whether one engine's verdict is an error that no other engine can overrule, so that the others need not decide the
 * model. `check` and its jobs both follow this rule. `isBoundedSearch`: the verdict comes from the bounded search.
 *
 * An error of the spec ends the run. Two findings do so only in the bounded search: a rejected model, since another
 * engine may merely lack a feature, and a set such as Nat that cannot be enumerated, since the bounded search can choose
 * an element symbolically.
 */
export function endsRun(verdict: Verdict | undefined, isBoundedSearch: boolean): boolean {
  if (verdict === undefined || !isError(verdict)) return false;
  const isLimitOfEngine =
    verdict.kind === "error" || (verdict.kind === "evaluation-error" && isUnlistable(verdict.diagnostic));
  return isBoundedSearch || !isLimitOfEngine;
}
