import { InternalError } from "../../base/invariant.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { errorsReport, missReport, type SimulateResult } from "../../engines/simulation/report.ts";
import { MergedErrors } from "../../engines/simulation/merged-errors.ts";
import { type SimulateOptions, simulate, walksProgress } from "../../engines/simulation/simulate.ts";
import { type WalkCoverage, joinCoverage, noCoverage } from "../../eval/verdict/walk-coverage.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import type { ModelCopy } from "../../frontend/model/index.ts";
import type { Listener, Running } from "../../runtime/executor.ts";
import { stopwatch, tuning } from "../../runtime/index.ts";
import { heapOfWorker } from "../../runtime/memory.node.ts";
import { runInline } from "../../runtime/run-inline.ts";
import { Scheduler } from "../../runtime/scheduler.ts";
import { workerExecutor } from "../executors.ts";
import { strategies } from "../strategies.ts";
import { emitEvents, type Failure, type StrategyEvent } from "../strategy.ts";

/** The threads of a search: the model that the workers read, their number, and their memory budget. */
interface Threads {
  readonly copy: ModelCopy;
  readonly threads: number;
  readonly megabytes: number | undefined;
}

/** The state of a parallel run. The main search is the one in this thread. */
interface Outcome {
  /** The result of the main search, once it has ended. Its `isMiss` says that the walks found nothing. */
  mainReport?: SimulateResult;
  /** The first failure of any search. */
  failure?: Failure;
  /** The main search has ended, and the run need not wait for the remaining walks of the others. */
  isMainDone?: boolean;
  /** The main search is done, and no thread is still minimizing a counterexample. */
  isOver?: boolean;
}

/** The seeds of consecutive jobs differ by one, so the seeds of threads are spaced far apart to avoid overlap. */
const seedDistance = 1_000_003;

/**
 * Runs independent random searches with different seeds: the first in this thread, the others in workers. Errors are
 * ordered by the counted work at which they were found, so the load of the machine does not change the result. Unless
 * the number of walks is limited, all searches end with the first one.
 */
export async function simulateInParallel(
  problem: Problem,
  options: SimulateOptions,
  reporter: Reporter,
  threads: Threads,
): Promise<SimulateResult> {
  const elapsed = stopwatch();
  const scheduler = new Scheduler<StrategyEvent>({ workers: threads.threads, budget: options.budget });
  const walks = options.walks ?? (options.uniform === true ? tuning.simulate.uniformWalks : undefined);
  const hasWalkLimit = Number.isFinite(walks);
  // the latest coverage of each thread; thread 0 is the main search
  const coverages = new Map<number, WalkCoverage>([[0, noCoverage]]);
  const coverage = (): WalkCoverage => joinCoverage([...coverages.values()]);
  const { maxErrors = 1 } = options;
  const errors = new MergedErrors(maxErrors);
  const report = (verdicts: readonly Verdict[], warnings: SimulateResult["warnings"]): SimulateResult =>
    errorsReport(verdicts, coverage(), warnings, maxErrors > 1 ? errors.verdicts.length : undefined);
  const outcome: Outcome = {};
  const workerWarnings = new Map<number, SimulateResult["warnings"]>();
  const receive = (thread: number, event: StrategyEvent): void => {
    if (event.kind === "note") return reporter.note(event.text);
    if (event.kind === "outlook") return;
    if (event.kind === "failure") {
      outcome.failure ??= event;
      return;
    }
    const latest = event.kind === "progress" ? event.progress.coverage : event.answer.details.coverage;
    if (latest !== undefined) coverages.set(thread, latest);
    if (event.kind === "progress")
      return thread === 0 ? reporter.step(walksProgress(coverage(), elapsed())) : undefined;
    // the event is a partial result ("bound") or a final one
    if (event.kind === "bound" && options.goesOn?.(event.answer) === true) return;
    const { findings, stats, warnings, details } = event.answer;
    if (thread !== 0) workerWarnings.set(thread, warnings);
    const found = findings.filter(isCounterexample);
    const isMinimizing =
      event.kind === "bound" && details.hasKeptGoing !== true && found.length > (stats.violations ?? 0);
    errors.update(thread, found, isMinimizing);
    // once there are enough errors, only the threads that are still minimizing one go on
    if (errors.isFull) for (const [other, cancel] of cancels.entries()) if (!errors.minimizing.has(other)) cancel();
    if (event.kind === "bound") options.onFound?.(report(errors.verdicts, []));
    else if (thread === 0) outcome.isMainDone = !hasWalkLimit || outcome.mainReport?.details.isMiss !== true;
    outcome.isOver ||= outcome.isMainDone && errors.minimizing.size === 0;
  };
  const cancels: readonly (() => void)[] = Array.from({ length: threads.threads }, (_, thread) => {
    const share = walks === undefined ? undefined : Math.ceil((walks - thread) / threads.threads);
    const threadOptions = { ...options, walks: share, seed: options.seed + thread * seedDistance };
    return scheduler.add({
      delay: thread === 0 ? 0 : tuning.secondsAlone,
      weight: () => 1,
      onEvent: (event) => receive(thread, event),
      start: (listener) =>
        thread === 0
          ? startInThisThread(problem, threadOptions, listener, (result) => (outcome.mainReport = result))
          : startWorker(threadOptions, threads, listener),
    });
  });
  await scheduler.run(() => (outcome.isOver === true || outcome.failure !== undefined ? 0 : Infinity));
  const { mainReport, failure } = outcome;
  const warnings = mergeWarnings(mainReport?.warnings ?? [], [...workerWarnings.values()].flat());
  const otherVerdicts =
    mainReport?.details.isMiss === false ? mainReport.findings.filter((verdict) => !isCounterexample(verdict)) : [];
  if (errors.verdicts.length > 0) return report([...errors.verdicts, ...otherVerdicts].slice(0, maxErrors), warnings);
  if (failure !== undefined && failure.failure !== "memory") throw failure.error ?? new InternalError(failure.message);
  if (mainReport !== undefined && !mainReport.details.isMiss) return mainReport;
  return missReport(problem, failure === undefined ? options.budget.spent() : "memory", coverage(), warnings);
}

/** Adds the evaluation warnings of the workers (W501) to the warnings of the main search, once for each location. The
 *  workers' other warnings are about the model, which all threads share. */
function mergeWarnings(main: readonly Diagnostic[], workers: readonly Diagnostic[]): readonly Diagnostic[] {
  // W608 lists the actions that were never taken, but another thread may have taken them
  const merged = main.filter(({ code }) => code !== "W608");
  for (const warning of workers.filter(({ code }) => code === "W501")) {
    const { file, start } = warning.span;
    if (!merged.some(({ code, span }) => code === "W501" && span.file === file && span.start === start))
      merged.push(warning);
  }
  return merged;
}

function startInThisThread(
  problem: Problem,
  options: SimulateOptions,
  listener: Listener<StrategyEvent>,
  onReport: (report: SimulateResult) => void,
): Running {
  const body = (emit: (event: StrategyEvent) => void, signal: AbortSignal): Promise<void> =>
    emitEvents(emit, async (reporter, onPartial) => {
      const report = await simulate(
        problem,
        { ...options, budget: options.budget.child({ signal }), onFound: onPartial },
        reporter,
      );
      onReport(report);
      return report;
    });
  return runInline(body, listener, options.budget.signal);
}

function startWorker(
  { walks = Infinity, length, seed, uniform, minimize, maxErrors, mode, goesOn }: SimulateOptions,
  { copy, threads, megabytes }: Threads,
  listener: Listener<StrategyEvent>,
): Running {
  const besideSearch = mode === "bfs";
  const options = { walks, walkLength: length, seed, uniform, minimize, maxErrors, besideSearch, workers: 1 };
  return workerExecutor(copy, heapOfWorker(megabytes, threads))(
    { name: "walks", load: strategies.walks.load, options: { ...options, keepGoing: goesOn !== undefined } },
    listener,
  );
}
