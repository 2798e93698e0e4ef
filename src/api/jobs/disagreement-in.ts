import { isDisagreement } from "../../certificate/cross-check/disagreement.ts";
import type { PlainAnswer } from "../../portfolio/result.ts";

/** Returns the message of the cross-check if it has refuted a job's result, which is stored as `unknown`; else null. */
export function disagreementIn({ verdict }: PlainAnswer): string | null {
  return verdict.kind === "unknown" && isDisagreement(verdict.detail) ? verdict.detail : null;
}
