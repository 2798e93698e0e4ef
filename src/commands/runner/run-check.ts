// Runs several engines of `check` on one model. `check-portfolio.ts` schedules them, and `merge-attempts.ts` merges.
import { type Checked, type Completion, type EngineName, engineNames } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { assumesInvariants } from "../../semantics/problem/assumes-invariants.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import type { ModelCopy, Posed } from "../../frontend/model/index.ts";
import { stopwatch, tuning } from "../../runtime/index.ts";
import { replayTrial, trial } from "../../runtime/trial.ts";
import {
  type Attempt,
  bodyOf,
  type CheckPortfolio,
  executorOf,
  isBoundedSearch,
  isExplicitSearch,
  type Objective,
  onCluster,
  overflowsWithinBound,
  type Request,
  requestOf,
  runCheckPortfolio,
  violationsIn,
} from "../portfolio/index.ts";
import { hidesStates, mergeAttempts } from "./answer/merge-attempts.ts";
import { asksForBound } from "./answer/needing-all-states.ts";
import { listObligations } from "../task/list-obligations.ts";
import { asksForAll, boundOf, type Options } from "../task/options.ts";
import { isEndedBySpec, type Strength, strengthOf } from "../portfolio/rank.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { workersFor } from "../task/workers.ts";
import { strategies } from "../portfolio/strategies.ts";
import type { Subject } from "../portfolio/strategy.ts";
import { softLimitOf } from "./soft-limit.ts";

/** An incomplete answer recommends the explicit search if it is forecast to end within this time, a day. */
const maxAdvisedSeconds = 86_400;

type Plan = Pick<CheckPortfolio, "requests" | "executor">;
type Input = Subject & { readonly posed: Posed; readonly copy?: ModelCopy };

/** Runs these engines as a portfolio of workers, and merges their results. */
export async function runCheck(subject: Input, names: readonly EngineName[], options: Options): Promise<Checked> {
  const { model, posed, problem, run } = subject;
  const workers = workersFor(options.workers, options.memoryMegabytes);
  const obligations = listObligations("check", model, problem);
  const objective = { options: { detectsSymmetry: true, ...options }, obligations };
  const applies = (name: EngineName): boolean => strategies[name].applies?.(problem, options) !== false;
  // a stage's own problem, such as that of a witness, is another question
  const winner = model.problem === undefined ? options.knownHints?.winner : undefined;
  const requests = engineNames
    .filter((name) => names.includes(name) && (options.engines !== undefined || applies(name)))
    .map((name) => requestOf(name, objective, strategies[name].threadsOf?.(workers, problem, options)))
    .map((request) => (request.name === winner ? { ...request, headStart: tuning.hints.seconds.headStart } : request));
  const local = { requests, executor: onCluster(executorOf(subject, subject.copy), options) };
  const isLocal = options.elsewhere === undefined && options.turn === undefined;
  const plan = isLocal ? await afterTrial(subject, local, options) : local;
  const needsAllStates = !asksForBound(options.length, options.engines);
  const question = { bound: boundOf(options), keepGoing: options.keepGoing, needsAllStates };
  const merged = (attempts: readonly Attempt[]): Checked => mergeAttempts(model, posed, attempts, run, question);
  const softLimit = softLimitOf(run.budget, options.softTimeoutSeconds);
  // for each strength, a stopwatch that started with the first partial result of that strength
  const knownSince = new Map<Strength, () => number>();
  const onResult = (known: readonly Attempt[]): void => {
    // after a crash, only a counterexample is reported early
    if (known.some(({ failure }) => failure?.failure === "bug") && violationsIn(known).length === 0) return;
    const partial = merged(known);
    softLimit.offer(partial);
    const strength = strengthOf(partial.verdict);
    if (strength === "unknown") return;
    if (!knownSince.has(strength)) knownSince.set(strength, stopwatch());
    options.onDraft?.(partial, run.budget.millisecondsLeft());
  };
  const attempts = await runCheckPortfolio({
    ...plan,
    objective,
    hidesStates: hidesStates(problem, options),
    assumesInvariants: assumesInvariants(problem),
    workers,
    run: { ...run, budget: softLimit.budget },
    onResult,
  }).finally(softLimit.cancel);
  const answer = merged(attempts);
  const [found] = violationsIn(attempts);
  // several counterexamples were requested, but the answer comes from an engine that finds only one
  const bounded = attempts.find(isBoundedSearch);
  const lacksErrors = (options.maxErrors ?? 1) > 1 && bounded && found && found !== bounded;
  const completion = asksForAll(options) ? completionOf(answer, attempts, workers) : undefined;
  return {
    ...answer,
    warnings: [...answer.warnings, ...(lacksErrors ? [runDiagnostic("W734", {}, noSpan)] : [])],
    details: { ...answer.details, ...(completion && { completion }) },
    stats: run.measured({ ...answer.stats, laterSeconds: knownSince.get(strengthOf(answer.verdict))?.() ?? 0 }),
  };
}

/** Runs engines in this thread, within the work budget of the objective, and merges their results. */
export async function checkInline(
  subject: Input,
  requests: readonly Request[],
  objective: Objective,
): Promise<Checked> {
  const { model, posed, problem, run } = subject;
  const inline = { executor: executorOf(subject), workers: 1, run: { ...run, reporter: silentReporter } };
  const attempts = await runCheckPortfolio({ ...inline, requests, objective, hidesStates: hidesStates(problem) });
  return mergeAttempts(model, posed, attempts, run);
}

/** Runs the explicit search briefly in this thread. If that finishes it, its executor only replays its events. */
async function afterTrial(subject: Input, plan: Plan, options: Options): Promise<Plan> {
  const search = plan.requests.find(isExplicitSearch);
  if (search === undefined) return plan;
  const body = bodyOf({ ...search, options: { ...search.options, workers: 1, diskMegabytes: 0 } }, () => subject);
  const tried = await trial(tuning.check.trial, body, subject.run.budget.signal);
  const answer = tried?.events.findLast((event) => event.kind === "answer")?.answer ?? null;
  // the limit that has ended it may be the depth of the stack, which is greater in a worker
  const isConclusive = answer?.findings.every(({ kind }) => kind !== "unknown");
  if (tried === null || (tried.isShallow && !isConclusive)) return plan;
  const replayed = { ...search, warmUp: 0 };
  const requests = plan.requests.map((request) => (request === search ? replayed : request));
  const executor: Plan["executor"] = (request, listener) =>
    request === replayed ? replayTrial(tried.events, listener) : plan.executor(request, listener);
  return { executor, requests: overflowsWithinBound(answer, options) ? [replayed] : requests };
}

/** Returns the command that is most likely to complete an answer that is neither complete nor an error. If the levels of
 *  the explicit search keep growing, the state space may be infinite, so a proof is suggested. */
function completionOf({ verdict }: Checked, attempts: readonly Attempt[], workers: number): Completion | undefined {
  if (verdict.kind === "unknown" && verdict.cause === "vacuous") return undefined;
  if (isEndedBySpec(verdict) || verdict.kind === "error" || !["bounded", "unknown"].includes(strengthOf(verdict)))
    return undefined;
  const { forecast: latest, answer, spent = 0 } = attempts.find(isExplicitSearch) ?? {};
  const forecast = answer?.details.search?.whole === true ? null : latest;
  if (forecast == null || forecast.trend === "growing" || forecast.seconds > maxAdvisedSeconds)
    return { command: attempts.some(({ command, isRunning }) => command === "prove" && isRunning) ? "prove" : "check" };
  // the forecast does not apply to `explore`, which detects no symmetry
  if (attempts.some(({ progress }) => progress?.states?.detectedPermutations)) return { command: "check" };
  const seconds = (forecast.seconds + spent) / Math.min(workers, forecast.threads);
  return { command: "explore", forecast: { states: forecast.states, seconds } };
}
