// A mutant is the spec with one small change, such as a dropped guard. It is killed if some property is violated, and
// survives otherwise.
import type { Checked, EngineName } from "../answer/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { tuning, workwatch } from "../../runtime/index.ts";
import { checkInline } from "./run-check.ts";
import { checkAbilities } from "./answer/merge-attempts.ts";
import { listObligations } from "../task/list-obligations.ts";
import type { Options } from "../task/options.ts";
import { requestWith } from "../portfolio/index.ts";
import { skipsStates, strengthOf } from "../portfolio/rank.ts";
import { begin, inlineOptions } from "../task/run.ts";
import { refused } from "./answer/refused.ts";

/** The weights of the engines other than the one that decided the original. A mutant may have infinitely many
 *  states, or a deep bug. */
const otherWeights = { proof: 0.5, walks: 0.15, explore: 0.1, bounded: 0.1 } as const;

export interface MutantOptions extends Options {
  /** The engine that decided the original. It is the most likely to decide a survivor. */
  readonly lead: EngineName;
  /** The work budget for one check of the mutant. */
  readonly workSeconds: number;
}

/** Runs the strategies of `check` on a mutant in this thread, until the first counterexample or the end of the work
 *  budget. If the mutant survives, its steps are compared with the original's, for `details.isEquivalent`. */
export async function checkMutant(model: Model, options: MutantOptions): Promise<Checked> {
  const workSpent = workwatch();
  const answer = await runPortfolio(model, options);
  if (strengthOf(answer.verdict) !== "complete") return answer;
  // a change of fairness leaves all steps as they are, so comparing them says nothing
  if (model.request.mutation?.startsWith("drop-fairness") === true) return { ...answer, details: {} };
  const compared = { ...model, request: { ...model.request, comparesSteps: true } };
  const workSeconds = Math.min(options.workSeconds, Math.max(tuning.mutation.minComparison, workSpent()));
  const { verdict } = await runPortfolio(compared, { ...options, workSeconds });
  return { ...answer, details: { isEquivalent: strengthOf(verdict) === "complete" && !skipsStates(verdict) } };
}

/** Runs the strategies that are not auxiliary. The concrete searches go first, since they kill most mutants at once. */
async function runPortfolio(model: Model, options: MutantOptions): Promise<Checked> {
  const { lead, workSeconds, memoryMegabytes } = options;
  const { headStart } = tuning.mutation;
  const run = begin(options);
  const posed = pose(model, checkAbilities);
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const names = ["bounded", "explore", "walks", "proof"] as const;
  const own = { ...options, ...inlineOptions, memoryMegabytes: memoryMegabytes && memoryMegabytes / names.length };
  const delays = { bounded: lead === "bounded" ? headStart : workSeconds / 2, explore: 0, walks: 0, proof: headStart };
  const requests = names.map((name) =>
    requestWith(name, own, { weight: name === lead ? 1 : otherWeights[name], delay: delays[name] }),
  );
  const objective = { options: {}, obligations: listObligations("check", model, problem), workSeconds, shortening: 0 };
  return checkInline({ model, posed, problem, run }, requests, objective);
}
