import { isFunction, rangeList } from "./apply.ts";
import type { Value } from "./value.ts";

/**
 * A trace cannot list a function with an infinite or very large domain. It holds a summary instead: a model value whose
 * name is text such as `[[x \in Nat |-> ...] EXCEPT ![3] = 1]`. No real model value starts with "[".
 */
export const isSummaryName = (name: string): boolean => name.startsWith("[");

/** Whether a summary occurs in the value. Nothing can be evaluated on it. */
export function hasSummary(value: Value): boolean {
  if (typeof value === "object" && value.kind === "model") return isSummaryName(value.name);
  return isFunction(value) && rangeList(value).some(hasSummary);
}

/** The explanation given when an analysis is skipped because of a summary. */
export const summaryReason = "the trace only summarizes a function with an infinite or very large domain";
