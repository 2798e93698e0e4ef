// Joins the evidence of the strategies of one portfolio. Precondition: all have checked the same problem.
import type { Problem } from "../../core/ir/ir.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import type { Coverage } from "../../semantics/verdict/coverage.ts";
import { cover, decides, maySkipStates, narrowed, safetyOf, strongest } from "../../semantics/verdict/coverage.ts";
import { endsRun } from "../../semantics/verdict/ends-run.ts";
import { evaluation, isAboutBehaviours, isSame, type ObligationId } from "../../semantics/verdict/obligation.ts";
import { omitsBehaviours } from "../../semantics/verdict/omission.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";
import { isSuccess } from "../../semantics/verdict/verdict.ts";
import { type Attempt, hasResult, isBounded, ownVerdict, strengthIn } from "./attempt.ts";
import { failedChecks } from "./further-errors.ts";
import { compareResults, hasViolation, lengthOf, type Strength, violatesLiveness } from "./rank.ts";
import type { Objective } from "./check-termination.ts";
import type { Result } from "../task/strategy-events.ts";
import { isBoundedSearch } from "./roles.ts";

/** Returns the depth up to which some strategy has checked all behaviours, or -1. */
export const depthOf = (attempts: readonly Attempt[]): number =>
  Math.max(-1, ...attempts.filter(({ isThorough }) => isThorough).map(({ depth }) => depth));

/** Returns the attempts that have a result, or one of this strength, the best first. */
export const ranked = (attempts: readonly Attempt[], strength?: Strength): readonly Attempt[] =>
  attempts
    .filter((attempt) => attempt.answer !== null && (strength === undefined || strengthIn(attempt) === strength))
    .sort((a, b) => (a.answer && b.answer ? compareResults(a.answer, b.answer) : 0));

const isFinal = (attempt: Attempt): boolean => endsRun(ownVerdict(attempt), isBoundedSearch(attempt));

/** Returns the attempts that have found an error of the spec, the best first. A set such as Nat that cannot be enumerated
 *  does not count while the bounded search, which chooses an element symbolically, may still give an answer. */
export function violationsIn(attempts: readonly Attempt[]): readonly Attempt[] {
  const bounded = attempts.find(isBoundedSearch);
  const mayAnswer = bounded !== undefined && (bounded.isRunning || hasResult(bounded) || attempts.some(isBounded));
  const isAvoidable = (a: Attempt): boolean =>
    ownVerdict(a)?.kind === "evaluation-error" && (mayAnswer || (bounded?.depth ?? -1) >= lengthOf(a));
  return ranked(attempts, "violated").filter((attempt) => isFinal(attempt) || !isAvoidable(attempt));
}

/** Returns an answer that rejects the model: that of the bounded search, or one with a failed evaluation. Other
 *  rejections may concern a feature that only that engine lacks. */
export const refusalIn = (attempts: readonly Attempt[]): Result | undefined =>
  attempts.find((attempt) => isFinal(attempt) && ownVerdict(attempt)?.kind === "error")?.answer ?? undefined;

/** Whether the counterexample of `found` is a shortest one: either its engine searches depth by depth, or such an engine
 *  has checked all shorter behaviours. */
export function isShortest(found: Attempt, attempts: readonly Attempt[]): boolean {
  const length = lengthOf(found);
  const checks = failedChecks(found.answer ? [found.answer] : []);
  // the explicit search does not find lassos in order of length
  const isLasso = found.answer !== null && violatesLiveness(verdictOf(found.answer));
  const thorough = attempts
    .filter((attempt) => attempt.isThorough && (isBoundedSearch(attempt) || !isLasso))
    .filter(({ startedWithout }) => !checks.some((name) => startedWithout.includes(name)));
  return length === 0 || thorough.some(({ engine, depth }) => engine === found.engine || depth >= length - 1);
}

/** Returns each error that a run has gone on after, with `details.isShortest`. */
export const checkErrorsIn = (attempts: readonly Attempt[]): readonly Result[] =>
  attempts.flatMap((attempt) =>
    attempt.checkErrors.map((answer) => ({
      ...answer,
      details: { ...answer.details, isShortest: isShortest({ ...attempt, answer }, attempts) },
    })),
  );

/** Returns the coverage that the strategies lend to an answer. It excludes `evaluation`, which gives a verdict its form:
 *  that must fit the engine and the certificate of the answer. */
function lentTo(to: Result, attempts: readonly Attempt[], hasError: boolean): readonly Coverage[] {
  const isUsable = (coverage: Coverage, id: ObligationId): boolean => {
    if (id.kind === "evaluation" || !decides(coverage, id)) return false;
    // beside a bounded answer, this would pass a run whose other checks no search has followed to the end of the log
    if (coverage.isDepthFirst === true) return strongest(to.covered, evaluation)?.extent === "all";
    // once an error is known, a search that may have skipped states is not trusted
    return !maySkipStates(coverage) || (!hasError && (coverage.extent === "all" || !isAboutBehaviours(id)));
  };
  return attempts
    .flatMap(({ answer, failure, proved }) => [
      ...(answer?.covered ?? []),
      ...(failure?.failure === "bug" ? [] : proved),
    ])
    .flatMap((coverage) => narrowed([coverage], (id) => isUsable(coverage, id)));
}

/** Returns the attempts, in which an answer that lacks only some checks has the coverage that others have of them. */
export function completed(
  attempts: readonly Attempt[],
  obligations: Objective["obligations"] = [],
): readonly Attempt[] {
  const hasError = attempts.some(({ beyond }) => beyond !== undefined);
  return attempts.map((attempt) => {
    const { answer } = attempt;
    if (answer === null || answer.findings.length > 0 || obligations.length === 0) return attempt;
    if (answer.omissions.length === 0 || answer.omissions.some(omitsBehaviours)) return attempt;
    const joined = { ...answer, covered: [...answer.covered, ...lentTo(answer, attempts, hasError)], omissions: [] };
    const isCovered = obligations.every((id) => {
      const coverage = strongest(joined.covered, id);
      return !id.required || (coverage !== undefined && decides(coverage, id));
    });
    return isCovered && isSuccess(verdictOf(joined)) ? { ...attempt, answer: joined } : attempt;
  });
}

/** Returns the coverage of the best answer, followed by that of the other answers and of the finished depths. */
export function joinedCoverage(best: Result, attempts: readonly Attempt[], problem: Problem): readonly Coverage[] {
  const lent = lentTo(best, attempts, hasViolation(best) || best.details.beyond !== undefined);
  // after a violation, the depths of the other engines depend on timing, so they are left out
  const unbounded = lent.flatMap((one) => narrowed([one], (id) => one.extent === "all" || !isAboutBehaviours(id)));
  if (hasViolation(best)) return [...best.covered, ...unbounded];
  const within = constraintsOf(problem);
  const reached = attempts.flatMap(({ isThorough, answer, depth }) => {
    // jobs may have answered for only some obligations, and their depth is of no others
    const ids = answer?.asked === undefined ? safetyOf(problem) : [evaluation, ...answer.asked];
    const checked = safetyOf(problem).filter((id) => ids.some((other) => isSame(id, other)));
    return isThorough ? [cover(checked, { extent: "stopped", depth, within })] : [];
  });
  const nothing = cover([evaluation], { extent: "stopped", depth: -1, within });
  // progress does not say whether a constraint has applied, so every depth is within the constraints
  const all = [...best.covered, ...lent, ...reached, nothing];
  return all.map((one) => (one.extent === "all" || one.within.length > 0 ? one : { ...one, within }));
}
