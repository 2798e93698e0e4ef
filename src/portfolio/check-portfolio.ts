import { type EngineName, headline } from "../answer/index.ts";
import type { Reporter } from "../eval/verdict/report.ts";
import { tuning } from "../runtime/index.ts";
import { afterEvent, type Attempt, isBounded, isShortest, lengthOf, newAttempt, violationsIn } from "./attempt.ts";
import { endOfRun, findsMoreErrors, type Goal } from "./end-of-run.ts";
import type { Request, StrategyExecutor } from "./executors.ts";
import { delayOf, processorsIn, weightOf } from "./outlook.ts";
import { type Policy, Portfolio } from "./portfolio.ts";
import type { Run } from "./run/options.ts";
import { isLast, type StrategyEvent } from "./strategy.ts";
import { coversBehaviours, coversStates, isAuxiliary, isProver, strategies } from "./strategies.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";

/** The input of `runCheckPortfolio`. */
export interface CheckPortfolio {
  /** The strategies with their options, in the order of the table. */
  readonly requests: readonly Request<EngineName>[];
  readonly goal: Goal;
  /** Whether a VIEW or a hidden input may hide states from the explicit search. */
  readonly hidesStates: boolean;
  /** The explicit search first gets a short trial in the calling thread. These are its events, if it did not finish. */
  readonly trialEvents?: readonly StrategyEvent[];
  readonly executor: StrategyExecutor<EngineName>;
  readonly workers: number;
  readonly run: Pick<Run, "budget" | "reporter">;
  /** Called after each result that does not end the run. */
  readonly onResult: (attempts: readonly Attempt[]) => void;
}

/** Runs the strategies of `check` until `endOfRun`, and returns what each has found. */
export function runCheckPortfolio(given: CheckPortfolio): Promise<readonly Attempt[]> {
  const { requests, goal, run, workers } = given;
  const portfolio = new Portfolio(given.executor, checkPolicy(given), workers, run);
  const attempts = requests.map(({ strategy }) => firstAttempt(strategy.name, given));
  const hasThreadForEach = workers >= attempts.filter((attempt) => !isAuxiliary(attempt)).length;
  const trialCoversBound = attempts.some(isBounded);
  for (const [i, attempt] of attempts.entries()) {
    const startsAtOnce = isAuxiliary(attempt) ? goal.hasListedEngines === true : hasThreadForEach;
    const delay = delayOf(attempt, attempts, given.trialEvents !== undefined, goal);
    portfolio.add(requests[i], startsAtOnce ? Math.min(delay, tuning.scheduler.round) : delay, attempt);
    if (coversBehaviours(attempt) && trialCoversBound) portfolio.cancel(attempt.engine);
  }
  if (trialCoversBound) given.onResult(portfolio.attempts);
  return portfolio.run();
}

/** Returns the scheduling decisions of `check`. */
function checkPolicy(given: CheckPortfolio): Policy<EngineName> {
  const { goal, run } = given;
  const report = progressReporter(run.reporter);
  const shorten = traceShortener(given);
  return {
    endsAt: ({ attempts }) => endOfRun(attempts, goal),
    weight: ({ attempts, seconds }, name) =>
      weightOf(attempts.filter(({ engine }) => engine === name)[0], { attempts, seconds }, goal),
    elasticThreads: ({ attempts }, name) =>
      strategies[name].threads === "elastic" ? (attempts.find(coversStates)?.forecast?.threads ?? 1) : undefined,
    processors: ({ attempts, seconds }) => processorsIn({ attempts, seconds }, goal),
    isEager: given.requests.some(({ options }) => options.eagerThreads === true),
    // after a violation the run ends soon, so no strategy waits for its delay
    isUrgent: ({ attempts }) => violationsIn(attempts).length > 0,
    react: (portfolio, attempt, event) => {
      if ("answer" in event) {
        // once the bound is covered, the bounded search could only repeat this answer
        if (event.kind === "bound" && isBounded(attempt))
          for (const { engine } of portfolio.attempts.filter(coversBehaviours)) portfolio.cancel(engine);
        if (endOfRun(portfolio.attempts, goal) > portfolio.seconds) given.onResult(portfolio.attempts);
      }
      if (event.kind !== "progress" && event.kind !== "note") shorten(portfolio, attempt, event);
      report(portfolio.attempts, attempt, event);
    },
  };
}

/** Returns the initial attempt of a strategy, with the depth, forecast and partial result of its trial run. */
function firstAttempt(engine: EngineName, { hidesStates, trialEvents = [] }: CheckPortfolio): Attempt {
  return (coversStates({ engine }) ? trialEvents : []).reduce(
    (attempt, event) => (event.kind === "progress" || event.kind === "bound" ? afterEvent(attempt, event, 0) : attempt),
    newAttempt(engine, hidesStates),
  );
}

/**
 * Forwards notes, and the progress of each strategy under its name. Each depth is reported as `done` once, when the
 * first exhaustive search finishes it.
 */
function progressReporter(
  reporter: Reporter,
): (attempts: readonly Attempt[], from: Attempt, event: StrategyEvent) => void {
  const displayed = new Set<EngineName>();
  let reportedDepth = -1;
  return (attempts, from, event) => {
    if (event.kind === "note") reporter.note(event.text);
    if (event.kind === "progress" && event.progress.hasRefutedCandidates !== true) {
      const done = event.progress.done === true && from.isThorough && event.progress.depth > reportedDepth;
      if (done) reportedDepth = event.progress.depth;
      displayed.add(from.engine);
      reporter.step({ ...event.progress, done, engine: from.engine });
    }
    for (const { engine, isRunning, progress } of attempts)
      if (!isRunning && progress !== null && displayed.delete(engine))
        reporter.step({ ...progress, done: false, engine, ended: true });
  };
}

/**
 * Returns a handler that restarts idle strategies after a violation: with a smaller bound if the trace may not be a
 * shortest one, and with its length as the bound to find further counterexamples.
 */
function traceShortener({ requests, goal, run }: CheckPortfolio): Required<Policy<EngineName>>["react"] {
  const restartedForLength = new Map<EngineName, number>();
  const hasWarmWorker = new Set<EngineName>();
  let shortest = Infinity;
  return (portfolio, from, event) => {
    if (isLast(event)) hasWarmWorker.add(from.engine);
    const { attempts } = portfolio;
    const [found] = violationsIn(attempts);
    if (found?.answer == null) return;
    const length = lengthOf(found);
    const isSettled = isShortest(found, attempts);
    if (!isSettled && length < shortest)
      run.reporter.note(`${headline(verdictOf(found.answer))} Looking for a shorter trace.`);
    shortest = length;
    for (const [i, attempt] of attempts.entries()) {
      const { engine, isRunning, failure, depth } = attempt;
      if ((isProver(attempt) || isAuxiliary(attempt)) && attempt !== found) portfolio.cancel(engine);
      const wantsMore = findsMoreErrors(attempt, goal) && attempt !== found;
      const mayShorten = !isSettled && strategies[engine].shortens === true && depth < length - 1;
      const isUseful = wantsMore || mayShorten;
      if (isRunning || failure !== null || !isUseful || restartedForLength.get(engine) === length) continue;
      restartedForLength.set(engine, length);
      const steps = wantsMore ? length : length - 1;
      const options = { ...requests[i].options, length: steps, walkLength: steps, seed: length };
      const start = hasWarmWorker.delete(engine) ? "again" : "first";
      portfolio.add({ ...requests[i], options, start }, 0, { ...attempt, isRestarted: true });
    }
  };
}
