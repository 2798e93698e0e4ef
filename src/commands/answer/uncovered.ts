import type { Missing } from "../../analysis/test-generation/index.ts";
import type { Covered } from "./answer.ts";
import { whyReachable } from "./scope.ts";

/**
 * What is known about a goal that no test covers. The first two are claims about all states within the constraints.
 * - "unreachable": no step reaches it.
 * - "redundant": no step depends on this branch. It is never taken, or another branch gives the same step.
 * - "not found": it may be reachable.
 */
export type UncoveredStatus = "unreachable" | "redundant" | "not found";

/** Returns why the missing goals may be reachable although no limit has ended the search; null if they are not. */
export function whyNotFound({ scope, report }: Covered): string | null {
  if (report.missing.length === 0) return null;
  const undecided = "the spec depends on a condition that cannot be evaluated on its own";
  return whyReachable(scope) ?? (report.isUndecided ? undecided : null);
}

export function statusOfUncovered(answer: Covered, { kind }: Missing): UncoveredStatus {
  if (answer.report.cut !== null || whyNotFound(answer) !== null) return "not found";
  return kind === "branch" ? "redundant" : "unreachable";
}
