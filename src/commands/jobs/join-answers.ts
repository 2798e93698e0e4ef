// Combines the answers of the parts of a split job into an answer for the whole job. An error in any part is an error
// of the whole, but a success is only as strong as that of the weakest part.
import { joinCoverage } from "../../semantics/verdict/walk-coverage.ts";
import type { Details } from "../answer/answer.ts";
import { type Finding, type Unknown, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { compareResults, hasViolation } from "../portfolio/rank.ts";
import type { Job } from "./job.ts";
import { isTautology } from "../portfolio/index.ts";
import { coveredByAll } from "../../semantics/verdict/covered-by-all.ts";
import { unknownIn, verdictOf } from "../../semantics/verdict/conclude.ts";
import { isRefusedReplay } from "../../semantics/verdict/confirm.ts";
import { endsRun } from "../../semantics/verdict/ends-run.ts";
import { type Evidence, errorIn } from "../../semantics/verdict/evidence.ts";
import { distinctIds } from "../../semantics/verdict/obligation.ts";
import type { Induction } from "../answer/index.ts";
import { isDisagreement } from "../../engines/shared/cross-check/disagreement.ts";
import { keyOf, leftToOthers, type Obligation, isSpent, unfinished } from "../../proofs/induction/obligation.ts";

/** A job with its answer. */
export interface Answered {
  readonly job: Job;
  readonly answer: Evidence<Details>;
}

/** Merges the answers of a job's parts. The result is the shortest violation, if any part has one. Otherwise it is
 *  complete if every part is, or reaches the least depth of any part. Precondition: `parts` are all the parts that
 *  `splitJob` made of one job, each with an answer, which may be `unknown`. */
export function joinAnswers(parts: readonly Answered[]): Evidence<Details> {
  const [{ job, answer: firstAnswer }] = parts;
  if (job.engine === "induction") return joinObligations(parts.map(({ answer }) => answer));
  if (parts.length === 1) return firstAnswer;
  const answers = parts.map((part) => liftPartAnswer(part.answer));
  const lists = answers.map((answer) => answer.asked);
  const asked = lists.includes(undefined) ? undefined : distinctIds(lists.flatMap((list) => list ?? []));
  const joined = { ...coveredByAll(answers), asked };
  const final = answers.filter((answer) => stopsOthers(job, answer));
  const failed = (final.length > 0 ? final : answers.filter(hasViolation)).sort(compareResults).at(0);
  if (failed !== undefined) return { ...failed, ...joined, omissions: failed.omissions };
  const findings = answers.flatMap((answer) => answer.findings.map(asLimit)).slice(0, 1);
  const verdict = verdictOf({ ...firstAnswer, ...joined, findings });
  const warnings = answers.flatMap((answer) => answer.warnings.filter(isTautology));
  const beyond = answers.flatMap(({ details }) => details.beyond ?? []).at(0);
  return {
    ...firstAnswer,
    ...joined,
    findings,
    depth: "depth" in verdict ? Math.max(0, verdict.depth) : 0,
    stats: { ...firstAnswer.stats, ...leastCrossChecked(answers) },
    warnings,
    details: { ...sumWalks(answers), ...(beyond === undefined ? {} : { beyond }) },
  };
}

/** Whether the job timed out, so that more time could help. */
export const hasTimedOut = (answer: Evidence<Details>): boolean => unknownIn(answer)?.reason === "timeout";

/** Combines the partial answer of a timed-out job with the merged answer of the jobs that replace it. */
export function strongerOf(whole: Evidence<Details>, parts: Evidence<Details>): Evidence<Details> {
  if (whole.details.induction !== undefined) return joinObligations([parts], whole);
  if (errorIn(whole) === undefined && errorIn(parts) !== undefined) return parts;
  return compareResults(whole, parts) < 0 ? whole : parts;
}

/** Returns the count of the part that was cross-checked least, since a success needs every part. */
function leastCrossChecked(answers: readonly Evidence<Details>[]): Evidence["stats"] {
  const counts = answers.flatMap(({ stats }) => stats.crossCheckedStates ?? []);
  return counts.length === 0 ? {} : { crossCheckedStates: Math.min(...counts) };
}

/** Sums the walk statistics and merges the coverage of several answers. */
function sumWalks(answers: readonly Evidence<Details>[]): Details {
  const all = answers.flatMap(({ details: { walks } }) => (walks === undefined ? [] : [walks]));
  if (all.length === 0) return {};
  const sum = (count: (stats: (typeof all)[number]) => number): number => all.reduce((n, stats) => n + count(stats), 0);
  const coverages = answers.flatMap(({ details }) => details.coverage ?? []);
  return {
    ...(coverages.length === 0 ? {} : { coverage: joinCoverage(coverages) }),
    walks: {
      walks: sum((stats) => stats.walks),
      generated: sum((stats) => stats.generated),
      longest: Math.max(...all.map((stats) => stats.longest)),
      seed: all[0].seed,
    },
  };
}

/** Returns a part's answer as one about the whole model, in which another part can have a shorter counterexample. */
export function liftPartAnswer(answer: Evidence<Details>): Evidence<Details> {
  return hasViolation(answer) ? { ...answer, details: { ...answer.details, isShortest: false } } : answer;
}

/** Whether this answer makes the other jobs unnecessary. An induction continues, to report every failed obligation. */
export function stopsOthers({ engine }: Job, answer: Evidence<Details>): boolean {
  return engine !== "induction" && endsRun(verdictOf(answer), engine === "bounded");
}

/** A rejected part that does not end the run leaves the whole undecided. Precondition: the finding is not a violation. */
function asLimit(finding: Finding): Unknown {
  if (finding.kind === "unknown") return finding;
  const first = finding.kind === "error" ? finding.diagnostics.find((d) => d.severity === "error") : undefined;
  return unknownVerdict(first?.message ?? "the engine does not support this model");
}

/** If the concrete cross-check refutes a job's result, the job stores `unknown` with the cross-check's message. Returns
 *  that message, which reports a bug in Talus; null for any other answer. */
export function disagreementIn(answer: Evidence<Details>): string | null {
  const verdict = verdictOf(answer);
  return verdict.kind === "unknown" && isDisagreement(verdict.detail) ? verdict.detail : null;
}

/** Like `disagreementIn`, for a job whose own counterexample has failed its replay. */
export function refusedReplayIn(answer: Evidence<Details>): string | null {
  const verdict = verdictOf(answer);
  return verdict.kind === "unknown" && isRefusedReplay(verdict.detail) ? verdict.detail : null;
}

/** Merges the results of jobs that each decided some obligations of one induction. Every job lists all obligations, so
 *  one that no job decided stays `unknown`. The other fields come from the first job; `induct` derives the verdict
 *  later. `timedOut` is the answer of a job that these jobs replace; its decided obligations are kept. */
export function joinObligations(
  answers: readonly Evidence<Details>[],
  timedOut?: Evidence<Details>,
): Evidence<Details> {
  const answered = answers.filter(({ details }) => details.induction !== undefined);
  if (answered.length === 0) return timedOut ?? answers[0];
  const inductions = answered.flatMap(({ details }) => details.induction ?? []);
  const decidedBefore = keyed(timedOut?.details.induction).filter(([, { answer }]) => answer !== "unknown");
  const obligations = new Map<string, Obligation>();
  for (const [key, obligation] of [...inductions.flatMap(keyed), ...decidedBefore]) {
    const best = obligations.get(key);
    if (best === undefined || rank(best) < rank(obligation)) obligations.set(key, obligation);
  }
  const sum = (select: (stats: Evidence["stats"]) => number): number =>
    answered.reduce((total, { stats }) => total + select(stats), 0);
  const vacuityWarnings = inductions.flatMap(({ empty }) => empty);
  const tested = answered.flatMap(({ stats }) => stats.crossCheckedActions ?? []);
  return {
    ...answered[0],
    stats: {
      solverSeconds: sum((stats) => stats.solverSeconds),
      terms: sum((stats) => stats.terms),
      ...(tested.length === 0 ? {} : { crossCheckedActions: Math.min(...tested) }),
    },
    details: { induction: { ...inductions[0], obligations: [...obligations.values()], empty: vacuityWarnings } },
  };
}

/** Orders the results of one obligation: not attempted, cut short by a limit, holds, undecided, fails. A job that has
 *  tried an obligation in vain may know that another job's encoding lacks steps, so "holds" does not override it. */
function rank({ answer, reason }: Obligation): number {
  if (answer !== "unknown") return answer === "holds" ? 2 : 4;
  if (reason === leftToOthers) return 0;
  return isSpent(reason) || reason === unfinished ? 1 : 3;
}

/** Gives each obligation a unique key. Obligations with the same description are numbered. */
function keyed(induction: Induction | undefined): readonly (readonly [key: string, obligation: Obligation])[] {
  const counts = new Map<string, number>();
  return (induction?.obligations ?? []).map((obligation) => {
    const key = keyOf(obligation);
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return [`${key} ${count}`, obligation];
  });
}
