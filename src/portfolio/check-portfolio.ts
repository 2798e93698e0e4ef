import { type EngineName, headline } from "../answer/index.ts";
import type { Reporter } from "../eval/verdict/report.ts";
import { tuning } from "../runtime/index.ts";
import { afterEvent, type Attempt, isBounded, isShortest, lengthOf, newAttempt, violationsIn } from "./attempt.ts";
import { endOfRun, findsMoreErrors, type Goal } from "./end-of-run.ts";
import type { Request, StrategyExecutor } from "./executors.ts";
import { delaysAfter, explicitThreads, phaseOf, processorsIn, weightIn } from "./phase-of.ts";
import { type Policy, Portfolio } from "./portfolio.ts";
import type { Run } from "./run/options.ts";
import { isLast, type StrategyEvent } from "./strategy.ts";
import { coversBehaviours, coversStates, isAuxiliary, isProver, traits } from "./traits.ts";

export interface CheckPortfolio {
  /** The strategies with their options, in the order of the table. */
  readonly requests: readonly Request<EngineName>[];
  readonly goal: Goal;
  /** Whether a VIEW or a hidden input may hide states from the explicit search. */
  readonly hidesStates: boolean;
  /** The events of an unfinished trial of the explicit search. */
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
  const [report, shorten] = [progressReporter(run.reporter), traceShortener(given)];
  const policy: Policy<EngineName> = {
    endsAt: ({ attempts }) => endOfRun(attempts, goal),
    weight: ({ attempts, seconds }, name) => weightIn(phaseOf(attempts, goal, seconds), attempts, name),
    elasticThreads: ({ attempts }, name) =>
      traits[name].threads === "elastic" ? explicitThreads(attempts) : undefined,
    processors: ({ attempts, seconds }) => processorsIn(phaseOf(attempts, goal, seconds), attempts),
    // the budget for shortening a trace is small
    isUrgent: ({ attempts }) => violationsIn(attempts).length > 0,
    react: (portfolio, attempt, event) => {
      if ("answer" in event) {
        if (event.kind === "bound" && isBounded(attempt))
          // it could only repeat this answer
          for (const { engine } of portfolio.attempts.filter(coversBehaviours)) portfolio.cancel(engine);
        if (policy.endsAt(portfolio) > portfolio.seconds) given.onResult(portfolio.attempts);
      }
      if (event.kind !== "progress" && event.kind !== "note") shorten(portfolio, attempt, event);
      report(portfolio.attempts, attempt, event);
    },
  };
  const portfolio = new Portfolio(given.executor, policy, workers, run);
  const attempts = requests.map(({ strategy }) => firstAttempt(strategy.name, given));
  const delays = delaysAfter(attempts.find(coversStates), given.trialEvents !== undefined);
  const main = attempts.filter((attempt) => !isAuxiliary(attempt));
  for (const [i, attempt] of attempts.entries()) {
    const startsAtOnce = isAuxiliary(attempt) ? goal.hasListedEngines === true : workers >= main.length;
    const delay = Math.min(delays[attempt.engine], startsAtOnce ? tuning.scheduler.round : Infinity);
    portfolio.add(requests[i], delay, attempt);
    if (coversBehaviours(attempt) && attempts.some(isBounded)) portfolio.cancel(attempt.engine);
  }
  if (attempts.some(isBounded)) given.onResult(portfolio.attempts);
  return portfolio.run();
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
function progressReporter(reporter: Reporter): (all: readonly Attempt[], from: Attempt, event: StrategyEvent) => void {
  const shown = new Set<EngineName>();
  let depth = -1;
  return (all, from, event) => {
    if (event.kind === "note") reporter.note(event.text);
    if (event.kind === "progress" && event.progress.hasRefutedCandidates !== true) {
      const done = event.progress.done === true && from.isThorough && event.progress.depth > depth;
      if (done) depth = event.progress.depth;
      shown.add(from.engine);
      reporter.step({ ...event.progress, done, engine: from.engine });
    }
    for (const { engine, isRunning, progress } of all)
      if (!isRunning && progress !== null && shown.delete(engine))
        reporter.step({ ...progress, done: false, engine, ended: true });
  };
}

/**
 * Returns a handler that restarts idle strategies after a violation: with a smaller bound if the trace may not be a
 * shortest one, and with its length as the bound to find further counterexamples.
 */
function traceShortener({ requests, goal, run }: CheckPortfolio): Policy<EngineName>["react"] {
  const limits = new Map<EngineName, number>();
  const finished = new Set<EngineName>();
  let shortest = Infinity;
  return (portfolio, from, event) => {
    if (isLast(event)) finished.add(from.engine);
    const { attempts } = portfolio;
    const [found] = violationsIn(attempts);
    if (found?.answer == null) return;
    const [length, isSettled] = [lengthOf(found), isShortest(found, attempts)];
    if (!isSettled && length < shortest)
      run.reporter.note(`${headline(found.answer.verdict)} Looking for a shorter trace.`);
    shortest = length;
    for (const [i, attempt] of attempts.entries()) {
      const { engine, isRunning, failure, depth } = attempt;
      if ((isProver(attempt) || isAuxiliary(attempt)) && attempt !== found) portfolio.cancel(engine);
      const wantsMore = findsMoreErrors(attempt, goal) && attempt !== found;
      const isUseful = wantsMore || (!isSettled && traits[engine].shortens && depth < length - 1);
      if (isRunning || failure !== null || !isUseful || limits.get(engine) === length) continue;
      limits.set(engine, length);
      const steps = wantsMore ? length : length - 1;
      const options = { ...requests[i].options, length: steps, walkLength: steps, seed: length };
      const start = finished.delete(engine) ? "again" : "first";
      portfolio.add({ ...requests[i], options, start }, 0, { ...attempt, isRestarted: true });
    }
  };
}
