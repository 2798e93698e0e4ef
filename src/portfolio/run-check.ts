// The entry point of `check` with several engines. It decides where each engine runs, passes on partial results, and
// completes the final answer. `check-portfolio.ts` schedules the engines, and `merge-attempts.ts` merges their results.
import { type Checked, type Completion, type EngineName, engineNames } from "../answer/index.ts";
import { noSpan } from "../base/span.ts";
import type { ModelCopy, Posed } from "../frontend/model/index.ts";
import { stopwatch, tuning } from "../runtime/index.ts";
import { defaultMegabytes, heapOfWorker } from "../runtime/memory.node.ts";
import { replayTrial, trial } from "../runtime/trial.ts";
import { type Attempt, explicitIn, violationsIn } from "./attempt.ts";
import { runCheckPortfolio } from "./check-portfolio.ts";
import { mergeAttempts, hidesStates } from "./merge-attempts.ts";
import { findsMoreErrors, overflowsWithinBound } from "./standing.ts";
import { bodyOf, type Request, type StrategyExecutor, workerExecutor } from "./executors.ts";
import type { Options } from "./options.ts";
import { boundOf, goalOf, requestOf, threadsOf } from "./plan-check.ts";
import { isEndedBySpec, type Strength, strengthOf } from "./rank.ts";
import { afterTurn, alsoRemote } from "./remote-executor.ts";
import { runDiagnostic } from "./run/catalogue.ts";
import { workersFor } from "./run/workers.ts";
import { strategies } from "./strategies.ts";
import type { StrategyEvent, Subject } from "./strategy.ts";
import { listObligations } from "./obligations/list-obligations.ts";

/** The model of `check`, with its problem and a copy for workers. */
export interface CheckSubject extends Subject {
  readonly posed: Posed;
  readonly copy: ModelCopy;
}

/** Runs these engines as a portfolio, and merges their results. */
export async function runCheck(
  subject: CheckSubject,
  names: readonly EngineName[],
  options: Options,
): Promise<Checked> {
  const { model, posed, problem, run, copy } = subject;
  const { memoryMegabytes = defaultMegabytes(), elsewhere, turn } = options;
  const workers = workersFor(options.workers, memoryMegabytes);
  const goal = { ...goalOf(options), obligations: listObligations("check", model, problem) };
  const requests = engineNames
    .filter((name) => names.includes(name) && (goal.hasListedEngines || strategies[name].applies?.(problem) !== false))
    .map(
      (name): Request<EngineName> => ({
        ...requestOf(name, { detectsSymmetry: true, ...options }, threadsOf(name, problem, options, workers)),
        megabytes: heapOfWorker(memoryMegabytes, 1 / strategies[name].heap),
        ...(strategies[name].restartsFor === "a shorter trace" && { start: "first" }),
      }),
    );
  // `elsewhere` also runs each engine on a cluster, and `turn` delays the local start; either rules out the trial
  const tried = elsewhere === undefined && turn === undefined ? await tryExplicitSearch(subject, requests) : null;
  const inWorkers = workerExecutor(copy, heapOfWorker(memoryMegabytes, requests.length));
  const local = turn === undefined ? inWorkers : afterTurn(inWorkers, turn);
  // a search that has finished in its trial only replays its events
  const executor: StrategyExecutor<EngineName> = (request, listener) =>
    request === tried?.request ? replayTrial(tried.events, listener) : local(request, listener);
  const merged = (attempts: readonly Attempt[]): Checked =>
    mergeAttempts(model, posed, attempts, run, { bound: boundOf(options), keepGoing: options.keepGoing });
  // for each strength, a stopwatch that started with the first partial result of that strength
  const knownSince = new Map<Strength, () => number>();
  const hasOverflowed = tried?.events.some(
    (event) => event.kind === "answer" && overflowsWithinBound({ covers: "states", answer: event.answer }, goal),
  );
  const attempts = await runCheckPortfolio({
    requests: tried !== null && hasOverflowed === true ? [tried.request] : requests,
    goal,
    hidesStates: hidesStates(problem),
    executor: elsewhere === undefined ? executor : alsoRemote(executor, elsewhere),
    workers,
    run,
    onResult: (known) => {
      // after a crash, only a counterexample is reported early
      if (known.some(({ failure }) => failure?.failure === "bug") && violationsIn(known).length === 0) return;
      const partial = merged(known);
      const strength = strengthOf(partial.verdict);
      if (strength === "unknown") return;
      if (!knownSince.has(strength)) knownSince.set(strength, stopwatch());
      options.onDraft?.(partial, run.budget.millisecondsLeft());
    },
  }).finally(inWorkers.end);
  const answer = merged(attempts);
  // how long the run went on after its answer was first known
  const laterSeconds = knownSince.get(strengthOf(answer.verdict))?.() ?? 0;
  const [found] = violationsIn(attempts);
  // several counterexamples were requested, but the answer comes from an engine that finds only one
  const lacksErrors =
    found !== undefined && !findsMoreErrors(found, goal) && attempts.some((a) => findsMoreErrors(a, goal));
  const completion = goal.asksFor === "all" ? completionOf(answer, attempts, workers) : undefined;
  return {
    ...answer,
    warnings: [...answer.warnings, ...(lacksErrors ? [runDiagnostic("W734", {}, noSpan)] : [])],
    details: { ...answer.details, ...(completion === undefined ? {} : { completion }) },
    stats: run.measured({ ...answer.stats, laterSeconds }),
  };
}

/** Runs the explicit search briefly in this thread. Returns its events if that finishes it, so that it needs no worker. */
async function tryExplicitSearch(
  subject: Subject,
  requests: readonly Request<EngineName>[],
): Promise<{ readonly request: Request<EngineName>; readonly events: readonly StrategyEvent[] } | null> {
  const request = requests.find(({ name }) => strategies[name].covers === "states");
  if (request === undefined) return null;
  const body = bodyOf(subject, { ...request, options: { ...request.options, workers: 1, diskMegabytes: 0 } });
  const tried = await trial(tuning.check.trial, body, subject.run.budget.signal);
  return tried === null || (tried.isShallow && !isConclusive(tried.events.at(-1))) ? null : { ...tried, request };
}

/** Whether the last event of a search shows that no limit, such as the depth of the stack, has ended it. */
const isConclusive = (event: StrategyEvent | undefined): boolean =>
  event?.kind === "answer" && event.answer.findings.every(({ kind }) => kind !== "unknown");

/**
 * Returns the command that is most likely to give a complete answer; undefined if the answer is already complete or a
 * counterexample. If the levels of the explicit search keep growing, the state space may be infinite, so a proof is
 * suggested instead.
 */
function completionOf({ verdict }: Checked, attempts: readonly Attempt[], workers: number): Completion | undefined {
  if (isEndedBySpec(verdict) || verdict.kind === "error" || !["bounded", "unknown"].includes(strengthOf(verdict)))
    return undefined;
  const { forecast: latest, answer, spent = 0 } = explicitIn(attempts) ?? {};
  const forecast = answer?.details.search?.whole === true ? null : latest;
  if (forecast != null && forecast.trend !== "growing" && forecast.seconds <= tuning.check.maxAdvisedSeconds) {
    // the forecast does not apply to `explore`, which detects no symmetry
    if (attempts.some(({ progress }) => progress?.states?.detectedPermutations !== undefined))
      return { command: "check" };
    const seconds = (forecast.seconds + spent) / Math.min(workers, forecast.threads);
    return { command: "explore", forecast: { states: forecast.states, seconds } };
  }
  return { command: attempts.some((a) => strategies[a.engine].command === "prove" && a.isRunning) ? "prove" : "check" };
}
