// Joins the coverage of the strategies of one portfolio. Precondition: all have checked the same problem.
import type { Details } from "../answer/index.ts";
import type { Problem } from "../core/ir/ir.ts";
import { isSuccess } from "../eval/verdict/verdict.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";
import {
  cover,
  type Coverage,
  decides,
  maySkipStates,
  narrowed,
  safetyOf,
  strongest,
} from "../eval/verdict/coverage.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";
import {
  evaluation,
  isAboutBehaviours,
  isSame,
  type Obligation,
  type ObligationId,
} from "../eval/verdict/obligation.ts";
import { omitsBehaviours } from "../eval/verdict/omission.ts";
import { constraintsOf } from "../eval/verdict/restriction.ts";
import type { Attempt } from "./attempt.ts";
import { strengthOf } from "./rank.ts";

/** Returns the coverage that a strategy lends to the answer of another. It excludes `evaluation`, which gives a verdict
 *  its form: that must fit the engine and the certificate of the answer. */
function lentBy(attempt: Attempt, hasError: boolean, to: Evidence<Details>): readonly Coverage[] {
  const all = [...(attempt.answer?.covered ?? []), ...(attempt.failure?.failure === "bug" ? [] : attempt.proved)];
  const isUsable = (coverage: Coverage, id: ObligationId): boolean => {
    if (id.kind === "evaluation" || !decides(coverage, id)) return false;
    // beside a bounded answer, this would pass a run whose other checks no search has followed to the end of the log
    if (coverage.isDepthFirst === true) return strongest(to.covered, evaluation)?.extent === "all";
    // once an error is known, a search that may have skipped states is not trusted
    return !maySkipStates(coverage) || (!hasError && (coverage.extent === "all" || !isAboutBehaviours(id)));
  };
  return all.flatMap((coverage) => narrowed([coverage], (id) => isUsable(coverage, id)));
}

/** Returns the attempts, in which an answer that lacks only some checks has the coverage that others have of them. */
export function completed(attempts: readonly Attempt[], obligations: readonly Obligation[] = []): readonly Attempt[] {
  const hasError = attempts.some(({ beyond }) => beyond !== undefined);
  return attempts.map((attempt) => {
    const { answer } = attempt;
    if (answer === null || answer.findings.length > 0 || obligations.length === 0) return attempt;
    if (answer.omissions.length === 0 || answer.omissions.some(omitsBehaviours)) return attempt;
    const covered = [...answer.covered, ...attempts.flatMap((other) => lentBy(other, hasError, answer))];
    const joined = { ...answer, covered, omissions: [] };
    const isCovered = (id: Obligation): boolean => {
      const coverage = strongest(covered, id);
      return !id.required || (coverage !== undefined && decides(coverage, id));
    };
    return isSuccess(verdictOf(joined)) && obligations.every(isCovered) ? { ...attempt, answer: joined } : attempt;
  });
}

/** Returns the coverage of the best answer, followed by that of the other answers and of the finished depths. */
export function joinedCoverage(
  best: Evidence<Details>,
  attempts: readonly Attempt[],
  problem: Problem,
): readonly Coverage[] {
  const isViolated = strengthOf(verdictOf(best)) === "violated";
  const lent = attempts.flatMap((attempt) => lentBy(attempt, isViolated || best.details.beyond !== undefined, best));
  // after a violation, the depths of the other engines depend on timing, so they are left out
  if (isViolated)
    return [
      ...best.covered,
      ...lent.flatMap((one) => narrowed([one], (id) => one.extent === "all" || !isAboutBehaviours(id))),
    ];
  const within = constraintsOf(problem);
  const reached = attempts.flatMap(({ isThorough, answer, depth }) => {
    // jobs may have answered for only some obligations, and their depth is of no others
    const ids = answer === null || answer.asked === undefined ? safetyOf(problem) : [evaluation, ...answer.asked];
    const checked = safetyOf(problem).filter((id) => ids.some((other) => isSame(id, other)));
    return isThorough ? [cover(checked, { extent: "stopped", depth, within })] : [];
  });
  const nothing = cover([evaluation], { extent: "stopped", depth: -1, within });
  // progress does not say whether a constraint has applied, so every depth is within the constraints
  const qualified = (one: Coverage): Coverage =>
    one.extent === "all" || one.within.length > 0 ? one : { ...one, within };
  return [...best.covered, ...lent, ...reached, nothing].map(qualified);
}
