// A mutant is the spec with one small change, such as a dropped guard. It is killed if some property is violated, and
// survives otherwise.
import type { Checked, EngineName } from "../answer/index.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { tuning, workwatch } from "../runtime/index.ts";
import { type Attempt, newAttempt, violationsIn } from "./attempt.ts";
import { checkAbilities, mergeAttempts, hidesStates } from "./merge-attempts.ts";
import { endOfRun } from "./end-of-run.ts";
import { inlineExecutor } from "./executors.ts";
import { type Policy, Portfolio } from "./portfolio.ts";
import { skipsStates, strengthOf } from "./rank.ts";
import { begin, defaultLength } from "./run/options.ts";
import { refused } from "./run/refused.ts";
import { checkStrategies, coversBehaviours, isAuxiliary, mainEngines, strategies } from "./strategies.ts";
import type { Options } from "./options.ts";
import { optionsOf } from "./plan-check.ts";
import { listObligations } from "./obligations/list-obligations.ts";

export interface MutantOptions extends Options {
  /** The engine that decided the original. It is the most likely to decide a survivor. */
  readonly lead: EngineName;
  /** The work budget for one check of the mutant. */
  readonly workSeconds: number;
}

/**
 * Runs the strategies of `check` on a mutant in this thread, until the first counterexample or the end of the work
 * budget. If the mutant survives, its steps are compared with the original's, for `details.isEquivalent`.
 */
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

/** Runs the strategies that are not auxiliary, until one decides the model or the work budget is spent. */
async function runPortfolio(model: Model, options: MutantOptions): Promise<Checked> {
  const { lead, workSeconds, memoryMegabytes } = options;
  const { concreteHeadStart, otherWeights } = tuning.mutation;
  const run = begin(options);
  const posed = pose(model, checkAbilities);
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const obligations = listObligations("check", model, problem);
  const goal = { length: defaultLength, asksFor: "all", hasTimeLimit: true, maxErrors: 1, obligations } as const;
  const isOver = (attempts: readonly Attempt[]): boolean =>
    violationsIn(attempts).length > 0 || endOfRun(attempts, goal) === 0;
  const policy: Policy<EngineName> = {
    endsAt: ({ attempts }) => (isOver(attempts) ? 0 : workSeconds),
    weight: ({ seconds }, name) => (name === lead || seconds < concreteHeadStart ? 1 : otherWeights[name]),
  };
  const portfolio = new Portfolio(inlineExecutor({ model, problem, run }), policy, 1, run);
  const strategyOptions: Options = {
    ...options,
    memoryMegabytes: memoryMegabytes && memoryMegabytes / mainEngines.length,
    diskMegabytes: 0,
    minimize: "quick",
    findVacuous: false,
  };
  for (const strategy of checkStrategies) {
    const attempt = newAttempt(strategy.name, hidesStates(problem));
    if (isAuxiliary(attempt)) continue;
    const delay = delayOf(attempt, options);
    portfolio.add({ strategy, options: optionsOf(strategy.name, strategyOptions, 1) }, delay, attempt);
  }
  return mergeAttempts(model, posed, await portfolio.run(), run);
}

/** Returns when a strategy starts. The concrete searches go first, since they kill most mutants at once. */
function delayOf(attempt: Attempt, { lead, workSeconds }: MutantOptions): number {
  if (coversBehaviours(attempt) && attempt.engine !== lead) return workSeconds / 2;
  return strategies[attempt.engine].isConcrete === true ? 0 : tuning.mutation.concreteHeadStart;
}
