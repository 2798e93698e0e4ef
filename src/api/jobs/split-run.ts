import { engineNames } from "../../answer/index.ts";
import type { OutFile } from "../report/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { type CheckOptions, ordersFor } from "../check.ts";
import { type Combination, withConstants } from "../sweep.ts";
import { type Bundle, bundleOf } from "./bundle.ts";
import { type Induction, type Job, newJob, optionsFor } from "./job.ts";
import { fileOfBundle, fileOfJob, fileOfRun, type ListedJob } from "./job-files.ts";
import { splitterOf, spread } from "./split-job.ts";

export interface SplitOptions extends Pick<CheckOptions, "engines" | "length" | "beyondLength" | "encoding" | "seed"> {
  /** Values of constants to check one after the other, each with jobs of its own. */
  readonly combinations?: readonly Combination[];
  /** An induction to check in place of the model's behaviours. */
  readonly induction?: Induction;
  /** Jobs to make for each engine, if its question can be split that far. Default 8. */
  readonly parts?: number;
  /** Seconds that a job may take. Default 600. */
  readonly timeoutSeconds?: number;
  /** Memory of the thread that answers a job. Default: half of the machine's. */
  readonly memoryMegabytes?: number;
}

/** Guided walks that one job takes: about a million steps. */
const walks = 100_000;

/** A check of a model without errors, as files: the jobs, counted from 1, the texts that they are about, and a list of them.
 *  `mergeRun` makes one answer of theirs. */
export function splitRun(model: Model, options: SplitOptions = {}): readonly OutFile[] {
  const { combinations = [] } = options;
  const bundle = bundleOf(model, combinations, options.induction);
  const { request } = model;
  const all = combinations.length === 0 ? [[]] : combinations;
  const jobs = all.flatMap((constants, combination) => {
    const one = constants.length === 0 ? model : readModel(withConstants(request, constants), model.host);
    return jobsOf(one, bundle, options).map((job): ListedJob => ({ job, combination, of: null }));
  });
  return [
    ...jobs.map(({ job }, i) => fileOfJob(i + 1, job)),
    fileOfBundle(bundle),
    fileOfRun({ request, bundle: bundle.hash, combinations: all, jobs }),
  ];
}

/** The jobs of one model. */
function jobsOf(model: Model, bundle: Bundle, options: SplitOptions): readonly Job[] {
  const { engines = engineNames, parts = 8, timeoutSeconds = 600, seed = 1, induction } = options;
  const { request } = model;
  const memory = options.memoryMegabytes === undefined ? {} : { memoryMegabytes: options.memoryMegabytes };
  const split = splitterOf(model);
  if (induction !== undefined) {
    const told = { ...induction, timeoutSeconds, ...memory };
    return spread(newJob({ bundle: bundle.hash, request, engine: "induction", options: told }), split, parts);
  }
  const orders = ordersFor({ ...options, seed });
  return engines.flatMap((engine): readonly Job[] => {
    const told = { ...optionsFor(orders[engine], timeoutSeconds), ...memory };
    const job = newJob({ bundle: bundle.hash, request, engine, options: told });
    return engine === "walks"
      ? Array.from({ length: parts }, (_, i) => ({ ...job, options: { ...told, walks, seed: seed + i } }))
      : spread(job, split, parts);
  });
}
