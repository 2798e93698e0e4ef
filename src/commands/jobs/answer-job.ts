import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { runRow } from "../runner/run-alone.ts";
import { strategies } from "../portfolio/strategies.ts";
import { type Bundle, bundleHost } from "./bundle.ts";
import { inductionOf, type Job } from "./job.ts";
import type { Options } from "../api/options.ts";
import { withdrawn } from "../../semantics/verdict/evidence.ts";
import { infinityAsLimit } from "../../semantics/verdict/limit-verdict.ts";
import { answerOf } from "../runner/answer/answer-of.ts";

/** Reads a job's model from its bundle, and runs the job's engine. Returns `unknown` if the spec reads anything outside
 *  the bundle, since the result may depend on it. */
export async function answerJob(
  job: Job,
  bundle: Bundle,
  listeners: Pick<Options, "onProgress" | "onNote"> = {},
): Promise<Checked> {
  const { host, missing } = bundleHost(bundle);
  const answer = await runEngine(job, readModel(job.request, host), listeners);
  const missingInput = missing();
  if (missingInput === null) return answer;
  const detail = `the spec reads ${missingInput}, which jobs cannot access`;
  return answerOf({ ...withdrawn(answer, detail), depth: answer.depth, obligations: undefined, details: {} });
}

/** Runs the job's engine, with the job's options, on a model that is already read. */
export async function runEngine(job: Job, model: Model, listeners: Options = {}): Promise<Checked> {
  const { engine, options } = job;
  const common = { ...options, ...listeners, workers: 1, diskMegabytes: 0 }; // one thread for each job
  const { workSeconds } = options;
  const isMutant = workSeconds !== undefined; // only the jobs of mutation testing have a work budget
  if (engine !== "induction" && isMutant) {
    const { checkMutant } = await import("../runner/mutant-portfolio.ts");
    return checkMutant(model, { ...common, lead: engine, workSeconds });
  }
  if (engine !== "induction") {
    const answer = await runRow(strategies[engine], model, common);
    const evidence = infinityAsLimit(answer);
    return evidence === answer ? answer : answerOf(evidence);
  }
  // The job decides the obligations whose number is `rest` modulo `of`.
  const { rest = 0, of = 1 } = options;
  return (await import("../api/induct.ts")).induct(model, {
    ...common,
    ...inductionOf(options),
    share: { rest, of },
  });
}
