import type { Checked, EngineName } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { runRow } from "../runner/run-alone.ts";
import { strategies } from "../portfolio/strategies.ts";
import { type Bundle, bundleHost } from "./bundle.ts";
import { inductionOf, type Job } from "./job.ts";
import type { Options } from "../api/options.ts";
import { withdrawn } from "../../semantics/verdict/evidence.ts";
import { infinityAsLimit } from "../../semantics/verdict/limit-verdict.ts";
import { deadlineIn } from "../../runtime/clock.ts";
import { failsByRestriction } from "./replay-answer.ts";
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
  if (engine !== "induction") return runStrategy({ ...job, engine }, model, common);
  // The job decides the obligations whose number is `rest` modulo `of`.
  const { rest = 0, of = 1 } = options;
  return (await import("../api/induct.ts")).induct(model, {
    ...common,
    ...inductionOf(options),
    share: { rest, of },
  });
}

/** Runs a strategy as `check` does. If the restriction of the first steps cannot be evaluated, the search runs again
 *  with one step fewer restricted, and so covers a superset of the job's behaviours. */
async function runStrategy(
  job: Job & { readonly engine: EngineName },
  model: Model,
  options: Options,
): Promise<Checked> {
  const deadline = deadlineIn(job.options.timeoutSeconds);
  for (let part = model; ;) {
    const timeoutSeconds = Math.max(0.001, deadline.left() ?? 0);
    const answer = await runRow(strategies[job.engine], part, { ...options, timeoutSeconds });
    const { request } = part;
    if (!failsByRestriction(part, { ...job, request }, answer) && !stopsWithin(request.first?.length ?? 0, answer)) {
      const evidence = infinityAsLimit(answer);
      return evidence === answer ? answer : answerOf(evidence);
    }
    part = { ...part, request: { ...request, first: request.first?.slice(0, -1) } };
  }
}

/** Whether a search has found no error, and has stopped at an expression in one of its first `steps`. The restriction
 *  evaluates an action as a test, where `\E n \in Nat` may reach a limit that Next does not. */
function stopsWithin(steps: number, { verdict }: Checked): boolean {
  if (verdict.kind !== "unknown" || verdict.reason !== "incomplete" || verdict.span === undefined) return false;
  return steps > 0 && verdict.depth < steps;
}
