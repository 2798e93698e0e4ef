import type { Omission } from "../../core/diagnostic/omission.ts";
import type { Unknown } from "./verdict.ts";

export type { Omission, OmissionReason } from "../../core/diagnostic/omission.ts";

/** Whether behaviours were left out, and not only some checks. */
export const omitsBehaviours = ({ checks }: Omission): boolean => checks === undefined;

/** Returns the omission of these checks, which the engine does not run; none if there are none. */
export function notChecked(checks: readonly string[]): readonly Omission[] {
  const detail = `${checks.join(", ")} ${checks.length === 1 ? "was" : "were"} not checked`;
  return checks.length === 0 ? [] : [{ reason: "unchecked", detail, checks }];
}

/** Returns the omission of checks for which an engine has given this reason in place of an answer. */
export function undecidedChecks(
  checks: readonly string[],
  { reason, cause, detail, span }: Pick<Unknown, "reason" | "cause" | "detail" | "span">,
): Omission {
  return {
    reason: cause === "formula" ? "formula" : "undecided",
    detail,
    checks,
    ...(span === undefined ? {} : { span }),
    ...(reason === "incomplete" ? {} : { limit: reason }),
  };
}
