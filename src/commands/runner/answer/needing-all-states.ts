import type { Checked, EngineName } from "../../answer/index.ts";
import { type Coverage, decides } from "../../../semantics/verdict/coverage.ts";
import { evaluation, isAboutBehaviours, isSame, type ObligationId } from "../../../semantics/verdict/obligation.ts";

/** Whether the user has asked `check` about a bound, by giving a length or by naming only the bounded search. */
export const asksForBound = (length: number | undefined, engines: readonly EngineName[] | undefined): boolean =>
  length !== undefined || (engines?.every((name) => name === "bounded") ?? false);

/**
 * Returns the answer to a query without a bound, which a depth does not settle. `covered` is the coverage of all its
 * engines. If it shows that a sample has no state left to expand, the search has finished, as it would in TLC.
 */
export function needingAllStates(answer: Checked, covered: readonly Coverage[] = answer.covered): Checked {
  const finished = covered.filter(({ extent, isExhausted }) => extent === "all" || isExhausted === true);
  const isFinished = (id: ObligationId): boolean =>
    finished.some((one) => decides(one, id) && one.obligations.some((other) => isSame(id, other)));
  const checks = answer.obligations?.filter((one) => one.required && isAboutBehaviours(one)) ?? [];
  if (finished.some(({ isExhausted }) => isExhausted) && [evaluation, ...checks].every(isFinished)) return answer;
  return { ...answer, details: { ...answer.details, needsAllStates: true } };
}
