import type { Details } from "../answer/index.ts";
import { buildId } from "../../base/build-id.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { jobDiagnostic } from "./catalogue.ts";
import type { Job } from "./job.ts";
import type { StoredAnswer } from "./job-files.ts";
import { hasFirstSteps, withoutFirstSteps } from "./migrate-first-steps.ts";
import { replayAnswer, withFirstError } from "./replay-answer.ts";
import { type Evidence, unanswered } from "../../semantics/verdict/evidence.ts";
import { hasViolation } from "../portfolio/rank.ts";

/** The trusted part of a stored answer, with a warning if anything was dropped or is doubtful. */
export interface Admitted {
  readonly answer: Evidence<Details>;
  readonly warning?: Diagnostic;
}

/** Decides how far `merge` trusts the answer to the job in the file `name`. An error counts if it replays (W754).
 *  Anything else counts only if it comes from this build (W753), or with `acceptOtherBuilds`. */
export function admitAnswer(
  model: Model,
  { name, job }: { readonly name: string; readonly job: Job },
  { answer: written, build }: StoredAnswer,
  acceptOtherBuilds: boolean,
): Admitted {
  const isAccepted = build === buildId || acceptOtherBuilds;
  const stored = hasFirstSteps(job) ? withoutFirstSteps(written) : written;
  // A replay that can neither confirm nor refute the error is tolerated only from a trusted search (W757).
  const isTrusted = isAccepted && !hasFirstSteps(job);
  const failures = replayAnswer(model, job, stored);
  const failure = failures.find(({ undecided }) => !undecided || !isTrusted);
  if (failure !== undefined)
    return {
      answer: unanswered("incomplete", "a job's counterexample does not replay"),
      warning: jobDiagnostic("W754", { name, reason: failure.reason }, noSpan),
    };
  const answer = withFirstError(model, job, stored);
  if (failures.length > 0) return { answer, warning: jobDiagnostic("W757", { name }, noSpan) };
  if (isAccepted) return { answer };
  const warning = jobDiagnostic("W753", { other: build ?? "unidentified", own: buildId }, noSpan);
  return { answer: errorsOf(answer), warning };
}

/** Returns the answer without any claim that something holds. */
function errorsOf(answer: Evidence<Details>): Evidence<Details> {
  const reason = "a job was run by another build of Talus";
  if (!hasViolation(answer)) return unanswered("incomplete", reason);
  const { induction } = answer.details;
  if (induction === undefined) return { ...answer, covered: [], details: { isShortest: false } };
  const obligations = induction.obligations.map((obligation) => {
    const claimsToHold = obligation.answer === "holds" || obligation.size !== undefined;
    return claimsToHold ? { ...obligation, answer: "unknown" as const, size: undefined, reason } : obligation;
  });
  return { ...answer, covered: [], details: { induction: { ...induction, obligations } } };
}
