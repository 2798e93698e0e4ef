import { type EngineName, headline } from "../answer/index.ts";
import type { Reporter } from "../eval/verdict/report.ts";
import { defaultLength, type Run } from "./run/options.ts";
import { tuning } from "../runtime/index.ts";
import { type Attempt, isBounded, isGrowing, isShortest, lengthOf, newAttempt, violationsIn } from "./attempt.ts";
import { checkWeight, guidedWeight } from "./check-weight.ts";
import { endOfRun } from "./end-of-run.ts";
import type { Request, StrategyExecutor } from "./executors.ts";
import { type Policy, Portfolio } from "./portfolio.ts";
import type { StrategyEvent } from "./strategy.ts";

export interface CheckPortfolioOptions {
  /** The strategies with their options, in the order of the table. */
  readonly requests: readonly Request<EngineName>[];
  /** Whether a VIEW or a hidden input may hide states from the explicit search. */
  readonly hidesStates: boolean;
  readonly executor: StrategyExecutor<EngineName>;
  readonly workers: number;
  readonly run: Pick<Run, "signal" | "left" | "reporter">;
  /** Called after each result that does not end the run. */
  readonly onResult: (attempts: readonly Attempt[]) => void;
}

/** Runs the strategies of `check` until `endOfRun`, and returns what each has found. */
export function runCheckPortfolio(options: CheckPortfolioOptions): Promise<readonly Attempt[]> {
  const { requests, run, workers } = options;
  const length = requests.find((r) => r.options.length !== undefined)?.options.length ?? defaultLength;
  const [report, shorten] = [progressReporter(run.reporter), traceShortener(requests, run.reporter)];
  // a user who gives a length has said how far to look
  const isOpenEnded = length === defaultLength && requests.every((r) => r.options.bound === undefined);
  const isGuided = (attempts: readonly Attempt[]): boolean => isOpenEnded && attempts.some(isGrowing);
  const policy: Policy<EngineName> = {
    endsAt: ({ attempts }) => endOfRun(attempts, length, run.left() !== null, isGuided(attempts)),
    weight: ({ attempts, seconds }, { name }) =>
      (isGuided(attempts) ? guidedWeight : checkWeight)(name, attempts, seconds, length),
    react: (portfolio, attempt, event) => {
      if ("answer" in event) {
        if (event.kind === "bound" && isBounded(attempt)) portfolio.cancel("bounded"); // it has the same answer
        if (policy.endsAt(portfolio) > portfolio.seconds) options.onResult(portfolio.attempts);
      }
      if (event.kind !== "progress" && event.kind !== "note") shorten(portfolio);
      report(portfolio.attempts, attempt, event);
    },
  };
  const portfolio = new Portfolio(options.executor, policy, workers, run);
  for (const request of requests) {
    const { name, delay } = request.strategy;
    const soonest = workers < requests.length ? delay : Math.min(delay, tuning.scheduler.round);
    portfolio.add(request, newAttempt(name, options.hidesStates), soonest);
  }
  return portfolio.run();
}

/** Passes on notes, and the progress of each strategy under its name. A step is `done` once, when the first search that
 *  sees every state finishes it. */
function progressReporter(reporter: Reporter): (all: readonly Attempt[], from: Attempt, event: StrategyEvent) => void {
  const shown = new Set<EngineName>();
  let depth = -1;
  return (all, from, event) => {
    if (event.kind === "note") reporter.note(event.text);
    if (event.kind === "progress") {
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

/** After a violation that may not be a shortest one, restarts the idle strategies below its length. */
function traceShortener(
  requests: readonly Request<EngineName>[],
  reporter: Reporter,
): (portfolio: Portfolio<EngineName>) => void {
  const limits = new Map<EngineName, number>();
  let shortest = Infinity;
  return (portfolio) => {
    const { attempts } = portfolio;
    const [found] = violationsIn(attempts);
    if (found?.answer == null || isShortest(found, attempts)) return;
    const length = lengthOf(found);
    if (length < shortest) reporter.note(`${headline(found.answer.verdict)} Looking for a shorter trace.`);
    shortest = length;
    portfolio.cancel("proof");
    for (const [i, attempt] of attempts.entries()) {
      const { engine, isRunning, failure, depth } = attempt;
      const isUseful = engine === "walks" || (engine === "bounded" && depth < length - 1);
      if (isRunning || failure !== null || !isUseful || limits.get(engine) === length) continue;
      limits.set(engine, length);
      const options = { ...requests[i].options, length: length - 1, walkLength: length - 1, seed: length };
      portfolio.add({ ...requests[i], options }, attempt, 0);
    }
  };
}
