import type { OutFile } from "../report/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { optionsOf } from "../portfolio/index.ts";
import { mainEngines, strategies } from "../portfolio/strategies.ts";
import { type Combination, withConstants } from "../api/sweep.ts";
import { type Bundle, bundleOf } from "./bundle.ts";
import { type Induction, inductionOf, type Job, newJob, optionsFor } from "./job.ts";
import {
  fileOfBundle,
  fileOfJob,
  fileOfRun,
  type ListedJob,
  type ReadFile,
  readAnswer,
  readRun,
  jobFile,
} from "./job-files.ts";
import { splitJob } from "./split-job.ts";
import type { Options } from "../api/options.ts";
import { diagnose } from "../api/check.ts";
import { findingsOfInduction } from "../api/induct.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { readingsOf } from "../stages/other-reading.ts";
import { textsOf } from "../stages/pluscal-texts.ts";
import { hasTimedOut } from "./join-answers.ts";

/** The number of guided walks in one job: about a million steps. */
const walksPerJob = 100_000;

/** Splits a check into files: the jobs, numbered from 1, the bundle and the manifest. `mergeRun` combines their
 *  answers. With a `candidate`, the jobs are those of `induct`. `timeoutSeconds` (default 600) and `memoryMegabytes`
 *  apply to each job. Precondition: the model has no errors. */
export function splitRun(
  model: Model,
  options: Options = {},
  combinations: readonly Combination[] = [],
): readonly OutFile[] {
  const bundle = bundleOf(model, combinations, inductionIn(options));
  const { request } = model;
  const allCombinations = combinations.length === 0 ? [[]] : combinations; // without a sweep, one empty combination
  const jobs = allCombinations.flatMap((constants, combination) => {
    const instance = constants.length === 0 ? model : readModel(withConstants(request, constants), model.host);
    return textsOf(instance)
      .flatMap(readingsOf)
      .flatMap((text) => jobsOf(text, bundle, options))
      .map((job): ListedJob => ({ job, combination, of: null }));
  });
  return [
    ...jobs.map(({ job }, i) => fileOfJob(i + 1, job)),
    fileOfBundle(bundle),
    fileOfRun({ request, bundle: bundle.hash, combinations: allCombinations, jobs }),
  ];
}

/** Returns the diagnostics of the command whose jobs `splitRun` would make. */
export function diagnoseSplit(model: Model, options: Options): readonly Diagnostic[] {
  const induction = inductionIn(options);
  const [first] = textsOf(model);
  return induction === undefined ? diagnose(first) : findingsOfInduction(first, induction);
}

/** Returns the induction that the options describe; undefined without a `candidate`. */
function inductionIn(options: Options): Induction | undefined {
  return options.candidate && inductionOf({ ...options, length: Math.max(1, options.length ?? 1) });
}

/** Returns the jobs for one combination of constants. */
function jobsOf(model: Model, bundle: Bundle, options: Options): readonly Job[] {
  const { engines = mainEngines, parts = 8, timeoutSeconds = 600, seed = 1, encoding } = options;
  const induction = inductionIn(options);
  const { request } = model;
  const memory = options.memoryMegabytes === undefined ? {} : { memoryMegabytes: options.memoryMegabytes };
  if (induction !== undefined) {
    const jobOptions = { ...induction, ...(encoding === undefined ? {} : { encoding }), timeoutSeconds, ...memory };
    return splitJob(model, newJob({ bundle: bundle.hash, request, engine: "induction", options: jobOptions }), parts);
  }
  return engines.flatMap((engine): readonly Job[] => {
    const jobOptions = { ...optionsFor(optionsOf(engine, { ...options, seed }, 1), timeoutSeconds), ...memory };
    const job = newJob({ bundle: bundle.hash, request, engine, options: jobOptions });
    if (strategies[engine].splitsBy !== "seed") return splitJob(model, job, parts);
    // Random walks are not split: each part has a seed of its own.
    const withSeed = (partSeed: number): Job => ({
      ...job,
      options: { ...jobOptions, walks: walksPerJob, seed: partSeed },
    });
    return Array.from({ length: parts }, (_, i) => withSeed(seed + i));
  });
}

/** Implements `talus split --continue`. Repeats each timed-out job of the folder with twice the time, and returns the new
 *  job files and the updated `run.json`. The earlier job stays, so its partial result still counts. Returns no files if
 *  no job timed out. */
export function continueRun(read: ReadFile): readonly OutFile[] | Diagnostic {
  const run = readRun(read);
  if ("code" in run) return run;
  const replaced = new Set(run.jobs.map(({ of: parent }) => parent));
  const added = run.jobs.flatMap(({ job, combination }, index): readonly ListedJob[] => {
    const stored = replaced.has(index) ? null : readAnswer(jobFile(index + 1), job, read);
    if (stored === null || !hasTimedOut(stored.answer)) return [];
    const options = { ...job.options, timeoutSeconds: 2 * job.options.timeoutSeconds };
    return [{ job: { ...job, options }, combination, of: index }];
  });
  if (added.length === 0) return [];
  return [
    ...added.map(({ job }, i) => fileOfJob(run.jobs.length + i + 1, job)),
    fileOfRun({ ...run, jobs: [...run.jobs, ...added] }),
  ];
}
