import { InternalError } from "../../../base/invariant.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import { MergedErrors } from "../../../engines/simulation/merged-errors.ts";
import { errorsReport, missReport, type SimulateResult } from "../../../engines/simulation/report.ts";
import { type SimulateOptions, simulate, walksProgress } from "../../../engines/simulation/simulate.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../../semantics/verdict/verdict.ts";
import { joinCoverage, noCoverage, type WalkCoverage } from "../../../semantics/verdict/walk-coverage.ts";
import { copyOf } from "../../../frontend/model/index.ts";
import { stopwatch, tuning } from "../../../runtime/index.ts";
import { heapOfWorker } from "../../../runtime/memory.node.ts";
import type { Attempt } from "../attempt.ts";
import { executorOf, type Request } from "../executors.ts";
import { Portfolio } from "../portfolio.ts";
import { settled, type Termination } from "../termination.ts";
import { strategies } from "../strategies.ts";
import type { Strategy, Task } from "../strategy.ts";
import type { Result, StrategyEvent } from "../../task/strategy-events.ts";

/** The seeds of consecutive jobs differ by one, so the seeds of threads are spaced far apart to avoid overlap. */
const seedDistance = 1_000_003;

/** The index of the search that runs in this thread. */
const mainThread = 0;

const walking: Termination = { awaits: "an answer", endsAt: Infinity };

/** Runs a portfolio of random searches with different seeds: the main one in this thread, the others in workers. Errors
 *  are ordered by the counted work at which they were found. Unless the number of walks is limited, all searches end
 *  with the main one. */
export function walkInParallel(task: Task, options: SimulateOptions, threads: number): Promise<SimulateResult> {
  return new ParallelWalks(task, options, threads).run();
}

/** Merges the coverage and the errors of the threads as their events arrive. */
class ParallelWalks {
  readonly #task: Task;
  readonly #options: SimulateOptions;
  readonly #threads: number;
  readonly #maxErrors: number;
  /** The walks of all threads together; undefined if the main search ends when its coverage stops growing. */
  readonly #totalWalks: number | undefined;
  readonly #portfolio: Portfolio;
  readonly #errors: MergedErrors;
  /** Only of the threads that have reported, since an action is untaken only if each of these lists it. */
  readonly #coverageByThread = new Map<number, WalkCoverage>([[mainThread, noCoverage]]);
  readonly #elapsed = stopwatch();
  #mainResult: SimulateResult | undefined;
  /** The main search has ended, and the others need not finish their walks. */
  #hasWalkedEnough = false;
  #isOver = false;

  constructor(task: Task, options: SimulateOptions, threads: number) {
    const { budget, walks, uniform, maxErrors = 1 } = options;
    this.#task = task;
    this.#options = options;
    this.#threads = threads;
    this.#maxErrors = maxErrors;
    this.#totalWalks = walks ?? (uniform === true ? tuning.simulate.uniformWalks : undefined);
    this.#errors = new MergedErrors(maxErrors);
    const executor = executorOf({ ...task, run: { ...task.run, budget } }, copyOf(task.model) ?? undefined);
    this.#portfolio = new Portfolio(executor, {
      workers: threads,
      budget,
      terminationOf: () => (this.#isOver ? settled : walking),
      react: (_, event, thread) => this.#receive(event, thread),
    });
  }

  async run(): Promise<SimulateResult> {
    this.#portfolio.add(this.#mainRequest());
    for (let thread = 1; thread < this.#threads; thread++) this.#portfolio.add(this.#workerRequest(thread));
    return this.#finalReport(await this.#portfolio.run());
  }

  #mainRequest(): Request {
    const { problem, posed } = this.#task;
    const walk: Strategy["run"] = async ({ run, emit }) => {
      const options = { ...this.#options, walks: this.#walksOf(mainThread), budget: run.budget, onFound: emit };
      this.#mainResult = await simulate(problem, options, run.reporter);
      return this.#mainResult;
    };
    return { name: "walks", load: async () => ({ pose: () => posed, run: walk }), options: {}, weight: 1 };
  }

  #workerRequest(thread: number): Request {
    const { length, seed, uniform, minimize, mode, goesOn } = this.#options;
    return {
      ...strategies.walks,
      name: "walks",
      weight: 1,
      delay: tuning.secondsAlone, // a short run needs no worker
      heap: heapOfWorker(this.#task.options.memoryMegabytes, this.#threads),
      options: {
        seed: seed + thread * seedDistance,
        walks: this.#walksOf(thread) ?? Infinity,
        walkLength: length,
        uniform,
        minimize,
        maxErrors: this.#maxErrors,
        besideSearch: mode === "bfs",
        keepGoing: goesOn !== undefined,
        workers: 1,
      },
    };
  }

  /** Returns a thread's share of a limited number of walks. */
  #walksOf(thread: number): number | undefined {
    return this.#totalWalks && Math.ceil((this.#totalWalks - thread) / this.#threads);
  }

  #receive(event: StrategyEvent, thread: number): void {
    const { reporter } = this.#task.run;
    switch (event.kind) {
      case "note":
        return reporter.note(event.text);
      case "progress":
        this.#recordCoverage(thread, event.progress.coverage);
        if (thread === mainThread)
          reporter.step({ ...event.progress, ...walksProgress(this.#coverage(), this.#elapsed()) });
        return;
      case "bound":
        return this.#receivePartialResult(event.answer, thread);
      case "answer":
        return this.#receiveResult(event.answer, thread);
      case "failure":
        this.#isOver = true;
    }
  }

  #receivePartialResult(partial: Result, thread: number): void {
    this.#recordCoverage(thread, partial.details.coverage);
    // a run that keeps going takes the error of a check itself
    if (this.#options.goesOn?.(partial) === true) return;
    const found = partial.findings.filter(isCounterexample);
    const minimized = partial.stats.violations ?? 0;
    const isMinimizing = partial.details.hasKeptGoing !== true && found.length > minimized;
    this.#recordErrors(thread, found, isMinimizing);
    this.#options.onFound?.(this.#errorsReport(this.#errors.verdicts, []));
  }

  #receiveResult({ findings, details }: Result, thread: number): void {
    this.#recordCoverage(thread, details.coverage);
    if (thread === mainThread) {
      const othersOweWalks = Number.isFinite(this.#totalWalks) && this.#mainResult?.details.isMiss === true;
      this.#hasWalkedEnough = !othersOweWalks;
    }
    this.#recordErrors(thread, findings.filter(isCounterexample), false);
  }

  /** Once there are enough errors or walks, only the threads that are still minimizing an error go on. */
  #recordErrors(thread: number, found: readonly Counterexample[], isMinimizing: boolean): void {
    this.#errors.update(thread, found, isMinimizing);
    const { isFull, minimizing } = this.#errors;
    for (let other = 0; other < this.#threads; other++)
      if (isFull && !minimizing.has(other)) this.#portfolio.cancel(other);
    if (this.#hasWalkedEnough && minimizing.size === 0) this.#isOver = true;
  }

  #recordCoverage(thread: number, coverage: WalkCoverage | undefined): void {
    if (coverage !== undefined) this.#coverageByThread.set(thread, coverage);
  }

  #coverage(): WalkCoverage {
    return joinCoverage([...this.#coverageByThread.values()]);
  }

  #errorsReport(verdicts: readonly Verdict[], warnings: readonly Diagnostic[]): SimulateResult {
    const count = this.#maxErrors > 1 ? this.#errors.verdicts.length : undefined;
    return errorsReport(verdicts, this.#coverage(), warnings, count);
  }

  /** A counterexample outweighs the failure of another thread. */
  #finalReport(attempts: readonly Attempt[]): SimulateResult {
    const warnings = warningsOf(this.#mainResult, attempts.slice(1));
    // set if the main search has ended on a finding, such as a false assumption
    const decisive = this.#mainResult?.details.isMiss === false ? this.#mainResult : undefined;
    if (this.#errors.verdicts.length > 0) {
      const otherFindings = decisive?.findings.filter((finding) => !isCounterexample(finding)) ?? [];
      return this.#errorsReport([...this.#errors.verdicts, ...otherFindings].slice(0, this.#maxErrors), warnings);
    }
    const failure = attempts.find((attempt) => attempt.failure !== undefined)?.failure;
    if (failure !== undefined && failure.failure !== "memory")
      throw failure.error ?? new InternalError(failure.message);
    const limit = failure === undefined ? this.#options.budget.spent() : "memory";
    return decisive ?? missReport(this.#task.problem, limit, this.#coverage(), warnings);
  }
}

/** Adds the evaluation warnings of the workers (W501) to the warnings of the main search, once for each location. W608
 *  lists the actions that one thread has never taken, and the other warnings are about the model, which all share. */
function warningsOf(main: SimulateResult | undefined, workers: readonly Attempt[]): readonly Diagnostic[] {
  const merged = main?.warnings.filter(({ code }) => code !== "W608") ?? [];
  const isKnown = ({ span: { file, start } }: Diagnostic): boolean =>
    merged.some(({ code, span }) => code === "W501" && span.file === file && span.start === start);
  for (const warning of workers.flatMap(({ answer }) => answer?.warnings ?? []))
    if (warning.code === "W501" && !isKnown(warning)) merged.push(warning);
  return merged;
}
