import type { Details } from "../answer/index.ts";
import { type Evidence, evidenceOf, refutedIn } from "../eval/verdict/evidence.ts";
import { distinctIds } from "../eval/verdict/obligation.ts";
import { type Counterexample, failedCheck, isCounterexample } from "../eval/verdict/verdict.ts";
import { compareResults } from "./rank.ts";

/** The check that an error is about, or else its kind. */
const subjectOf = (error: Counterexample): string =>
  failedCheck(error) === null ? error.kind : `check ${failedCheck(error)}`;

/** Adds the best of these errors for each check that the evidence has no error of, as `details.furtherErrors`. */
export function withFurtherErrors<E extends Evidence<Details>>(evidence: E, errors: readonly Counterexample[]): E {
  const known = evidence.findings.filter(isCounterexample).map(subjectOf);
  const furtherErrors = [...(evidence.details.furtherErrors ?? []), ...errors]
    .sort((a, b) => compareResults(evidenceOf([a]), evidenceOf([b])))
    .filter(
      (error, i, all) =>
        !known.includes(subjectOf(error)) && all.findIndex((one) => subjectOf(one) === subjectOf(error)) === i,
    );
  if (furtherErrors.length === 0) return evidence;
  const refuted = distinctIds([...refutedIn(evidence), ...refutedIn(evidenceOf(furtherErrors))]);
  return { ...evidence, refuted, details: { ...evidence.details, furtherErrors } };
}
