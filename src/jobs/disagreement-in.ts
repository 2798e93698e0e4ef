import type { Details } from "../answer/index.ts";
import { isDisagreement } from "../certificate/cross-check/disagreement.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";

/** If the concrete cross-check refutes a job's result, the job stores `unknown` with the cross-check's message. Returns
 *  that message, which reports a bug in Talus; null for any other answer. */
export function disagreementIn(answer: Evidence<Details>): string | null {
  const verdict = verdictOf(answer);
  return verdict.kind === "unknown" && isDisagreement(verdict.detail) ? verdict.detail : null;
}
