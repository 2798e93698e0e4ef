import { InternalError } from "../../base/invariant.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { MergedErrors } from "../../engines/simulation/merged-errors.ts";
import { errorsReport, missReport, type SimulateResult } from "../../engines/simulation/report.ts";
import { type SimulateOptions, simulate, walksProgress } from "../../engines/simulation/simulate.ts";
import { isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { joinCoverage, noCoverage, type WalkCoverage } from "../../eval/verdict/walk-coverage.ts";
import { copyOf } from "../../frontend/model/index.ts";
import { stopwatch, tuning } from "../../runtime/index.ts";
import { heapOfWorker } from "../../runtime/memory.node.ts";
import type { Attempt } from "../attempt.ts";
import { executorOf } from "../executors.ts";
import { Portfolio, type Reaction } from "../portfolio.ts";
import { settled } from "../standing.ts";
import { strategies } from "../strategies.ts";
import type { Strategy, Task } from "../strategy.ts";

/** The seeds of consecutive jobs differ by one, so the seeds of threads are spaced far apart to avoid overlap. */
const seedDistance = 1_000_003;

/** Runs a portfolio of random searches with different seeds: the main one in this thread, the others in workers. Errors
 *  are ordered by the counted work at which they were found. Unless the number of walks is limited, all searches end
 *  with the main one. */
export async function walkInParallel(task: Task, options: SimulateOptions, workers: number): Promise<SimulateResult> {
  const { budget, length, seed, uniform, minimize, mode, goesOn, maxErrors = 1 } = options;
  const { walks = uniform === true ? tuning.simulate.uniformWalks : undefined } = options;
  const [elapsed, errors] = [stopwatch(), new MergedErrors(maxErrors)];
  // only of the threads that have reported, since an action is untaken only if each of these lists it
  const coverages = new Map([[0, noCoverage]]);
  const coverage = (): WalkCoverage => joinCoverage([...coverages.values()]);
  const report = (verdicts: readonly Verdict[], warnings: readonly Diagnostic[]): SimulateResult =>
    errorsReport(verdicts, coverage(), warnings, maxErrors > 1 ? errors.verdicts.length : undefined);
  let main: SimulateResult | undefined;
  let [isMainDone, isOver] = [false, false];
  const react: Reaction = (_, event, thread) => {
    const latest = "answer" in event ? event.answer.details : "progress" in event ? event.progress : {};
    if (latest.coverage !== undefined) coverages.set(thread, latest.coverage);
    if (event.kind === "note") task.run.reporter.note(event.text);
    if (event.kind === "progress" && thread === 0) task.run.reporter.step(walksProgress(coverage(), elapsed()));
    isOver ||= event.kind === "failure";
    if (!("answer" in event) || (event.kind === "bound" && goesOn?.(event.answer) === true)) return;
    const { findings, stats, details } = event.answer;
    const [isPartial, found] = [event.kind === "bound", findings.filter(isCounterexample)];
    errors.update(thread, found, isPartial && details.hasKeptGoing !== true && found.length > (stats.violations ?? 0));
    // once there are enough errors, only the threads that are still minimizing one go on
    for (const i of portfolio.attempts.keys()) if (errors.isFull && !errors.minimizing.has(i)) portfolio.cancel(i);
    if (isPartial) options.onFound?.(report(errors.verdicts, []));
    else if (thread === 0) isMainDone = !Number.isFinite(walks) || main?.details.isMiss !== true;
    isOver ||= isMainDone && errors.minimizing.size === 0;
  };
  const standingOf = () => (isOver ? settled : { awaits: "an answer", endsAt: Infinity });
  const executor = executorOf({ ...task, run: { ...task.run, budget } }, copyOf(task.model) ?? undefined);
  const portfolio = new Portfolio(executor, { workers, budget, standingOf, react });
  const shareOf = (thread: number): number | undefined => walks && Math.ceil((walks - thread) / workers);
  const run: Strategy["run"] = async ({ run: { budget, reporter }, emit }) =>
    (main = await simulate(task.problem, { ...options, walks: shareOf(0), budget, onFound: emit }, reporter));
  portfolio.add({ name: "walks", load: async () => ({ pose: () => task.posed, run }), options: {}, weight: 1 });
  const seat = { weight: 1, delay: tuning.secondsAlone, heap: heapOfWorker(task.options.memoryMegabytes, workers) };
  const shared = { uniform, minimize, maxErrors, besideSearch: mode === "bfs", keepGoing: !!goesOn, workers: 1 };
  for (let thread = 1; thread < workers; thread++) {
    const own = {
      ...shared,
      walkLength: length,
      walks: shareOf(thread) ?? Infinity,
      seed: seed + thread * seedDistance,
    };
    portfolio.add({ ...strategies.walks, ...seat, name: "walks", options: own });
  }
  const attempts = await portfolio.run();
  const [warnings, failure] = [warningsOf(main, attempts.slice(1)), attempts.find((a) => a.failure)?.failure];
  const others = main?.details.isMiss === false ? main.findings.filter((one) => !isCounterexample(one)) : [];
  if (errors.verdicts.length > 0) return report([...errors.verdicts, ...others].slice(0, maxErrors), warnings);
  if (failure !== undefined && failure.failure !== "memory") throw failure.error ?? new InternalError(failure.message);
  if (main?.details.isMiss === false) return main;
  return missReport(task.problem, failure ? "memory" : budget.spent(), coverage(), warnings);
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
