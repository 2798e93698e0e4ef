// An answer has one leading error, and beside it the best error of each other check.
import type { Problem } from "../../core/ir/ir.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { finishedChecks, narrowed } from "../../semantics/verdict/coverage.ts";
import { evidenceOf, refutedIn } from "../../semantics/verdict/evidence.ts";
import { distinctIds } from "../../semantics/verdict/obligation.ts";
import { type Counterexample, failedCheck, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { compareResults } from "./rank.ts";
import type { Result } from "../task/strategy-events.ts";

/** Returns all counterexamples of a result. */
export const errorsOf = ({ findings, details }: Result): readonly Counterexample[] => [
  ...findings.filter(isCounterexample),
  ...(details.furtherErrors ?? []),
];

/** Returns the names of the checks that these results have errors of. */
export const failedChecks = (results: readonly Result[]): readonly string[] => [
  ...new Set(results.flatMap(errorsOf).flatMap((error) => failedCheck(error) ?? [])),
];

/** The check that an error is about, or else its kind. */
export const subjectOf = (error: Counterexample): string =>
  failedCheck(error) === null ? error.kind : `check ${failedCheck(error)}`;

/** Adds the best of these errors for each check that the evidence has no error of, as `details.furtherErrors`. */
export function withFurtherErrors<E extends Result>(evidence: E, errors: readonly Counterexample[]): E {
  const known = evidence.findings.filter(isCounterexample).map(subjectOf);
  const all = [...(evidence.details.furtherErrors ?? []), ...errors].filter((one) => !known.includes(subjectOf(one)));
  all.sort((a, b) => compareResults(evidenceOf([a]), evidenceOf([b])));
  const furtherErrors = all.filter((error, i) => all.findIndex((one) => subjectOf(one) === subjectOf(error)) === i);
  if (furtherErrors.length === 0) return evidence;
  const refuted = distinctIds([...refutedIn(evidence), ...refutedIn(evidenceOf(furtherErrors))]);
  return { ...evidence, refuted, details: { ...evidence.details, furtherErrors } };
}

/** Joins the errors of a run that has kept going with the result about its `open` checks. An evaluation error leads
 *  only if no check is violated. The order of the checks breaks a tie, since that of their discovery depends on timing. */
export function withCheckErrors<E extends Result>(open: E, checkErrors: readonly Result[], { checks }: Problem): E {
  const isFault = (result: Result): number => Number(verdictOf(result).kind === "evaluation-error");
  const lastFirst = checks.map(({ name }) => name).reverse();
  const priority = (result: Result): number => lastFirst.lastIndexOf(failedChecks([result])[0]);
  const failing = [...checkErrors, open]
    .filter((result) => isCounterexample(verdictOf(result)))
    .sort((a, b) => isFault(a) - isFault(b) || compareResults(a, b) || priority(b) - priority(a));
  if (failing.length === 0) return { ...open, details: { ...open.details, hasKeptGoing: true } };
  const [{ findings, depth, engine, solver, details: leading }] = failing;
  const errors = failing.flatMap(errorsOf);
  const faulty = errors.filter((error) => "diagnostic" in error).map(failedCheck);
  // a search may have finished before it found a lasso
  const covered = [...open.covered, ...finishedChecks(checkErrors.flatMap((error) => error.covered))];
  const { search, walks, coverage, untaken, engines, beyond } = open.details;
  const { isShortest, fair, starvation, end } = leading;
  const ofRun = { search, walks, coverage, untaken, engines, beyond, hasKeptGoing: true };
  const joined: E = {
    ...open,
    ...{ depth, engine, solver },
    findings: [findings.filter(isCounterexample)[0], ...open.findings.filter((one) => !isCounterexample(one))],
    refuted: distinctIds([open, ...checkErrors].flatMap(refutedIn)),
    covered: narrowed(covered, ({ name }) => !faulty.includes(name)),
    details: { ...ofRun, isShortest, fair, starvation, end },
  };
  return withFurtherErrors(joined, errors);
}
