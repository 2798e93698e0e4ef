import { type EngineName, headline } from "../answer/index.ts";
import { unknownIn, verdictOf } from "../eval/verdict/conclude.ts";
import { tuning } from "../runtime/index.ts";
import { type Attempt, droppedBy, isShortest, lengthOf, newAttempt, ownVerdict, violationsIn } from "./attempt.ts";
import type { Request, StrategyExecutor } from "./executors.ts";
import { failedChecks } from "./further-errors.ts";
import type { Seat } from "./policy.ts";
import { Portfolio, type Question } from "./portfolio.ts";
import type { Run } from "./run/options.ts";
import { findsMoreErrors, type Goal, standingOf } from "./standing.ts";
import { strategies } from "./strategies.ts";
import { isLast } from "./strategy.ts";

/** The input of `runCheckPortfolio`. */
export interface CheckPortfolio {
  /** The strategies with their options, in the order of the table. */
  readonly requests: readonly Request<EngineName>[];
  readonly goal: Goal;
  /** Whether a VIEW or a hidden input may hide states from the explicit search. */
  readonly hidesStates: boolean;
  readonly executor: StrategyExecutor<EngineName>;
  readonly workers: number;
  readonly run: Pick<Run, "budget" | "reporter">;
  /** Called after each result that does not end the run. */
  readonly onResult: (attempts: readonly Attempt[]) => void;
}

type Reaction = NonNullable<Question<EngineName>["react"]>;

/** Runs the strategies of `check` until the policy ends the run, and returns what each has found. */
export function runCheckPortfolio(given: CheckPortfolio): Promise<readonly Attempt[]> {
  const { requests, goal, run, workers } = given;
  const portfolio: Portfolio<EngineName> = new Portfolio(given.executor, {
    workers,
    budget: run.budget,
    isEager: requests.some(({ options }) => options.eagerThreads === true),
    standingOf: (attempts) => standingOf(attempts, goal),
    react: (attempt, event) => {
      if ("answer" in event && (portfolio.standing.endsAt ?? Infinity) > portfolio.seconds)
        given.onResult(portfolio.attempts);
      if ("answer" in event) dropFailed(portfolio, given);
      if ("answer" in event || event.kind === "failure") shorten(attempt, event);
      report(attempt, event);
    },
  });
  const [shorten, report] = [traceShortener(portfolio, given), progressReporter(portfolio, given)];
  for (const request of requests)
    portfolio.add(request, seatOf(request, goal), newAttempt(request.name, given.hidesStates));
  return portfolio.run();
}

/** The provers decide few temporal properties, and the bounded search decides most queries up to a
 *  given length. The walks must look for the errors of all checks at once in a run that keeps going. */
function seatOf({ name, options }: Request<EngineName>, { obligations = [], asksFor }: Goal): Seat {
  const { weights, temporalWeights, lengthWeights, keepGoingWeights, warmUp } = tuning.check;
  const all = {
    ...weights,
    ...(obligations.some(({ kind }) => kind === "temporal") && temporalWeights),
    ...(asksFor !== "all" && lengthWeights),
    ...(asksFor === "all" && options.keepGoing === true && keepGoingWeights),
  };
  // the explicit search starts first, since its trial may have settled the run
  return { weight: all[name], hasWorker: true, warmUp: strategies[name].covers === "states" ? 0 : warmUp };
}

/**
 * Forwards notes, and the progress of each strategy under its name and with the plan of the run. Each depth is reported
 * as `done` once, when the first exhaustive search finishes it.
 */
function progressReporter(portfolio: Portfolio<EngineName>, { run: { reporter } }: CheckPortfolio): Reaction {
  const displayed = new Set<EngineName>();
  let reportedDepth = -1;
  return (from, event) => {
    if (event.kind === "note") reporter.note(event.text);
    if (event.kind === "progress" && event.progress.hasRefutedCandidates !== true) {
      const done = event.progress.done === true && from.isThorough && event.progress.depth > reportedDepth;
      if (done) reportedDepth = event.progress.depth;
      displayed.add(from.engine);
      const plan = { leader: portfolio.decision.leader ?? from.engine, awaits: portfolio.standing.awaits };
      reporter.step({ ...event.progress, done, engine: from.engine, plan });
    }
    for (const { engine, isRunning, progress } of portfolio.attempts)
      if (!isRunning && progress !== null && displayed.delete(engine))
        reporter.step({ ...progress, done: false, engine, ended: true });
  };
}

/** Restarts the provers, and the strategies that have given up, without the checks that others have found errors of.
 *  The delay collects further errors. */
function dropFailed(portfolio: Portfolio<EngineName>, { requests, goal }: CheckPortfolio): void {
  const failed = failedChecks(portfolio.attempts.flatMap(({ failures }) => failures));
  for (const [i, attempt] of portfolio.attempts.entries()) {
    const { engine, isRunning, failure, answer } = attempt;
    const news = failed.filter((name) => !droppedBy(attempt).includes(name));
    const hasGivenUp =
      !isRunning && (ownVerdict(attempt)?.kind === "error" || unknownIn(answer)?.reason === "incomplete");
    const isUseful = hasGivenUp || strategies[engine].restartsFor === "the open checks";
    if (news.length === 0 || failure !== null || !isUseful) continue;
    portfolio.cancel(engine);
    const request = { ...requests[i], options: { ...requests[i].options, failed } };
    const seat = { ...seatOf(request, goal), delay: tuning.policy.grace.short.min };
    const fresh = { answer: null, isErrorReachable: false, outlook: { trend: "open" } } as const;
    portfolio.add(request, seat, { ...attempt, ...fresh, startedWithout: [...attempt.startedWithout, ...news] });
  }
}

/**
 * Returns a handler that restarts idle strategies after a violation: with a smaller bound if the trace may not be a
 * shortest one, and with its length as the bound to find further counterexamples.
 */
function traceShortener(portfolio: Portfolio<EngineName>, { requests, goal, run }: CheckPortfolio): Reaction {
  const restartedForLength = new Map<EngineName, number>();
  const hasWarmWorker = new Set<EngineName>();
  let shortest = Infinity;
  return (from, event) => {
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
      const wantsMore = findsMoreErrors(attempt, goal) && attempt !== found;
      const mayShorten = !isSettled && strategies[engine].restartsFor === "a shorter trace" && depth < length - 1;
      const isUseful = wantsMore || mayShorten;
      if (isRunning || failure !== null || !isUseful || restartedForLength.get(engine) === length) continue;
      restartedForLength.set(engine, length);
      const steps = wantsMore ? length : length - 1;
      const options = { ...requests[i].options, length: steps, walkLength: steps, seed: length };
      const start = hasWarmWorker.delete(engine) ? "again" : "first";
      const restarted: Attempt = { ...attempt, isRestarted: true, outlook: { trend: "open" } };
      portfolio.add({ ...requests[i], options, start }, seatOf(requests[i], goal), restarted);
    }
  };
}
