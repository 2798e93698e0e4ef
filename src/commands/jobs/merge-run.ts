// `talus merge`: reads the answers in a job folder, and combines them into the answer that `check` or `induct` would
// give. The jobs form a forest, since a timed-out job may have been replaced. Each tree is merged bottom-up, and then
// the roots are merged for each combination of constants.
import type { Problem } from "../../core/ir/ir.ts";
import { isEnumerating } from "../runner/answer/caveats.ts";
import type { StoredEvidence } from "./answer-text.ts";
import { type Checked, engineNames, type Details } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { InternalError } from "../../base/invariant.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import { noSpan } from "../../base/span.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { readIndependentModel, readModel } from "../../frontend/model/read-model.ts";
import { withValueOrderOf } from "../../frontend/model/value-order.ts";
import { unreadModel } from "../../frontend/model/unread-model.ts";
import { begin, type Run } from "../task/run.ts";
import { asksForBound } from "../runner/answer/needing-all-states.ts";
import { checkAbilities, mergeAttempts, hidesStates } from "../runner/answer/merge-attempts.ts";
import { afterEvent, newAttempt } from "../portfolio/index.ts";
import { mayEncode } from "../portfolio/roles.ts";
import { loadStrategy, strategies } from "../portfolio/strategies.ts";
import { strengthOf } from "../portfolio/rank.ts";
import { joinSweep, type Swept, withConstants } from "../api/sweep.ts";
import { bundleHost } from "./bundle.ts";
import { jobDiagnostic } from "./catalogue.ts";
import { jobFile, type ListedJob, type ReadFile, readAnswer, readBundle, readRun, runFile } from "./job-files.ts";
import { concludeInduction } from "./conclude-induction.ts";
import {
  type Answered,
  hasTimedOut,
  joinAnswers,
  strongerOf,
  disagreementIn,
  refusedReplayIn,
} from "./join-answers.ts";
import type { Job } from "./job.ts";
import { listObligations } from "../task/list-obligations.ts";
import { admitAnswer } from "./admit-answer.ts";
import type { Options } from "../api/options.ts";
import { likelyText } from "../../frontend/model/in-doubt.ts";
import { type Evidence, unanswered } from "../../semantics/verdict/evidence.ts";
import type { ObligationId } from "../../semantics/verdict/obligation.ts";
import { infinityAsLimit } from "../../semantics/verdict/limit-verdict.ts";
import { asSample } from "../../engines/shared/states/as-sample.ts";
import { migrateCoverage } from "./migrate-answer.ts";
import { answerOf } from "../runner/answer/answer-of.ts";
import { bugFact } from "../task/bug-fact.ts";
import { completedWarnings } from "../runner/completed-warnings.ts";
import { plans } from "../runner/plans.ts";
import { readingName } from "../stages/other-reading.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";
import { withFacts } from "../../semantics/verdict/fact.ts";

/** Reads the model of a job folder from its bundle. The model has the diagnostic E750 if that fails. */
export function modelOfRun(read: ReadFile): Model {
  const run = readRun(read);
  if ("code" in run) return unreadModel({ spec: runFile }, [run]);
  const bundle = readBundle(run.bundle, read);
  return "code" in bundle ? unreadModel(run.request, [bundle]) : readModel(run.request, bundleHost(bundle).host);
}

/** Returns the strongest answer that a folder's jobs support, for each combination of constants. A job without an
 *  answer counts as `unknown` (W750). Throws `InternalError` if the cross-check refuted a job and no job has a
 *  counterexample. */
export async function mergeRun(model: Model, read: ReadFile, options: Options = {}): Promise<Checked> {
  const search: Search = (text, own) => mergeOneText(text, read, own);
  return runPlan(plans.jobs, { name: "merge", search }, model, options);
}

/** Merges the jobs about the model's PlusCal text and reading. A job that names no text is about the likely one. */
async function mergeOneText(model: Model, read: ReadFile, options: Options): Promise<Checked> {
  const likely = likelyText(model);
  const isOwn = ({ request }: Job): boolean =>
    (request.inDoubt ?? likely) === (model.request.inDoubt ?? likely) &&
    readingName(request) === readingName(model.request);
  const run = begin(options);
  const manifest = readRun(read);
  if ("code" in manifest) return mergeJobs(model, [], run);
  const missingAnswer = unanswered("incomplete", "a job has no result");
  const models = manifest.combinations.map((constants) =>
    constants.length === 0 ? model : readIndependentModel(withConstants(model.request, constants), model.host),
  );
  const admitted = manifest.jobs.map(({ job, combination }, i) => {
    const name = jobFile(i + 1);
    return withValueOrderOf(models[combination], () => {
      const stored = isOwn(job) ? readAnswer(name, job, read) : null;
      if (stored === null) return null;
      const evidence = migrated(stored.answer, job, models[combination]);
      // earlier releases stored an infinite set that could not be enumerated as an error
      const answer = job.engine === "induction" ? evidence : infinityAsLimit(evidence);
      return admitAnswer(models[combination], { name, job }, { ...stored, answer }, options.acceptOtherBuilds ?? false);
    });
  });
  const answers = admitted.map((item) => item?.answer ?? null);
  // Returns the answer of job `index`, strengthened by those of the jobs that replace it.
  const mergedAnswer = (index: number, instance: Model): Evidence<Details> => {
    const own = { ...(answers[index] ?? missingAnswer), asked: partOf(manifest.jobs[index].job, instance)?.asked };
    const parts = manifest.jobs.flatMap(({ job, of: parent }, part) =>
      parent === index ? [{ job, answer: mergedAnswer(part, instance) }] : [],
    );
    return parts.length === 0 ? own : strongerOf(own, joinAnswers(parts));
  };
  const merging = manifest.combinations.map(async (constants, combination): Promise<Swept> => {
    const instance = models[combination];
    const roots = manifest.jobs.flatMap((entry, i) => {
      const isRoot = entry.combination === combination && entry.of === null && isOwn(entry.job);
      return isRoot ? [{ job: entry.job, answer: mergedAnswer(i, instance) }] : [];
    });
    // a refuted encoding also concerns the other jobs, even if this one has been replaced since
    const bugs = manifest.jobs.flatMap(({ job: { engine }, combination: own }, i) => {
      const message = own === combination ? refusedReplayIn(answers[i] ?? missingAnswer) : null;
      if (message === null) return [];
      return [bugFact(engine, message, engine === "induction" || mayEncode(strategies[engine]))];
    });
    // jobs only count the states of a _POSSIBLE, which a VIEW may hide
    const search: Search = async () => {
      const joined = await mergeJobs(instance, roots, run);
      return bugs.length === 0 ? joined : answerOf(withFacts(joined, bugs));
    };
    const limits = { signal: options.signal, timeoutSeconds: run.budget.deadline.left() ?? undefined };
    const merge = async (): Promise<Checked> => {
      const command = { name: "merge", search, loadEngine: loadStrategy } as const;
      const answer = await runPlan(plans.merged, command, instance, limits);
      return { ...answer, warnings: await completedWarnings(answer, limits) };
    };
    return { constants, answer: await withValueOrderOf(instance, merge) };
  });
  const merged = await Promise.all(merging);
  const isSweep = merged.length !== 1 || merged[0].constants.length > 0;
  const answer = isSweep ? joinSweep(merged) : merged[0].answer;
  const refuted = answers.flatMap((item) => disagreementIn(item ?? missingAnswer) ?? []).at(0);
  if (refuted !== undefined && !isCounterexample(answer.verdict)) throw new InternalError(refuted);
  const isIncomplete = merged.some(({ answer: { verdict } }) => ["bounded", "unknown"].includes(strengthOf(verdict)));
  const trustWarnings = new Map(
    admitted.flatMap((item) => item?.warning ?? []).map((warning) => [warning.message, warning]),
  );
  const jobWarnings = isIncomplete ? openJobs(manifest.jobs, answers, isOwn) : [];
  return { ...answer, warnings: [...answer.warnings, ...trustWarnings.values(), ...jobWarnings] };
}

/** Returns the problem and the obligations of a job. They are not read from its answer, so that a missing answer and one
 *  from an earlier release have them too. */
function partOf({ engine, request }: Job, model: Model): { problem: Problem; asked: readonly ObligationId[] } | null {
  const part = { ...model, request };
  const problem = engine === "induction" ? null : pose(part, { traceInvariants: true }).problem;
  return problem && { problem, asked: listObligations("check", part, problem) };
}

/** Gives an answer of an earlier release its coverage. Not every release recorded that an enumeration was a sample. */
function migrated({ legacy, ...stored }: StoredEvidence, job: Job, model: Model): Evidence<Details> {
  const part = legacy === undefined ? null : partOf(job, model);
  if (legacy === undefined || part === null) return stored;
  const evidence = { ...stored, covered: migrateCoverage(legacy, stored, part.asked) };
  return isEnumerating(stored.engine) ? asSample(part.problem, evidence) : evidence;
}

/** Merges the top-level jobs of one combination into its answer. */
async function mergeJobs(model: Model, jobs: readonly Answered[], run: Run): Promise<Checked> {
  const induction = jobs.filter(({ job }) => job.engine === "induction");
  const decided = induction.length === 0 ? null : await concludeInduction(model, induction);
  if (decided !== null) return decided;
  const posed = pose(model, checkAbilities);
  // Present each engine's merged answer as an attempt of the portfolio, so that the same code draws the conclusion.
  const attempts = engineNames.flatMap((engine) => {
    const own = jobs.filter(({ job }) => job.engine === engine);
    if (own.length === 0) return [];
    const event = { kind: "answer", answer: joinAnswers(own) } as const;
    return [afterEvent(newAttempt(engine, posed.problem !== null && hidesStates(posed.problem)), event, 0)];
  });
  const { bound, length } = jobs.at(0)?.job.options ?? {};
  const engines = engineNames.filter((engine) => jobs.some(({ job }) => job.engine === engine));
  return mergeAttempts(model, posed, attempts, run, { bound, needsAllStates: !asksForBound(length, engines) });
}

/** Warns of the jobs that have no answer (W750) or timed out (W752), unless they have been replaced. */
function openJobs(
  jobs: readonly ListedJob[],
  answers: readonly (Evidence<Details> | null)[],
  isOwn: (job: Job) => boolean,
): readonly Diagnostic[] {
  const replaced = new Set(jobs.map(({ of: parent }) => parent));
  const find = (
    code: "W750" | "W752",
    isOpen: (answer: Evidence<Details> | null) => boolean,
  ): readonly Diagnostic[] => {
    const names = answers.flatMap((answer, i) =>
      !replaced.has(i) && isOwn(jobs[i].job) && isOpen(answer) ? [jobFile(i + 1)] : [],
    );
    return names.length === 0 ? [] : [jobDiagnostic(code, { names: names.slice(0, 5), count: names.length }, noSpan)];
  };
  return [
    ...find("W750", (answer) => answer === null),
    ...find("W752", (answer) => answer !== null && hasTimedOut(answer)),
  ];
}
