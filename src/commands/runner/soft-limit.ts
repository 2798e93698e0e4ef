import type { Checked } from "../answer/index.ts";
import { type Budget, deadlineIn } from "../../runtime/index.ts";

/** A time limit that ends a search only once it has an answer, such as "no error up to 10 steps". */
export interface SoftLimit {
  /** Is interrupted when the limit ends the search. */
  readonly budget: Budget;
  /** Takes the latest partial result. */
  readonly offer: (partial: Checked) => void;
  readonly cancel: () => void;
}

/** Returns a soft limit `seconds` from now, within a budget. Without `seconds`, it never ends the search. */
export function softLimitOf(budget: Budget, seconds: number | undefined): SoftLimit {
  const deadline = deadlineIn(seconds ?? null);
  const ending = new AbortController();
  let hasAnswer = false;
  const endIfDue = (): void => {
    if (hasAnswer && deadline.expired()) ending.abort();
  };
  const offer = ({ findings, omissions }: Checked): void => {
    // more time does not help against the omissions of a translation
    hasAnswer =
      findings.every(({ kind }) => kind !== "unknown") && omissions.every(({ reason }) => reason === "translation");
    endIfDue();
  };
  const own = seconds === undefined ? budget : budget.child({ signal: ending.signal });
  return { budget: own, offer, cancel: deadline.onExpiry(endIfDue) };
}
