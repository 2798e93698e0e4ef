import type { SimulateResult } from "../../../engines/simulation/report.ts";
import { simulate as simulateProblem } from "../../../engines/simulation/simulate.ts";
import { tuning } from "../../../runtime/index.ts";
import { asSample } from "../../../engines/shared/states/as-sample.ts";
import { needsOneThread } from "../../../engines/shared/states/needs-one-thread.ts";
import type { Options } from "../../task/options.ts";
import { outlookOfWalks } from "../outlook.ts";
import { skipChecks } from "../../task/skip-checks.ts";
import { workersFor } from "../../task/workers.ts";
import type { Strategy, Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";
import { withinBound, withOptions } from "./length-bound.ts";

/** Fewer walks do not repay the start of a worker and a second archive. */
const walksPerThread = 50_000;

/** Searches for a violation with guided random walks, and minimizes its trace. Walks cover no obligation, and
 *  `details.coverage` says how much they have seen. It emits the counterexamples so far before minimizing each. */
export const simulate: Strategy = { run: (task) => walk(task, false) };

/** Returns the walks of `check`, whose `length` is the bound of the searches. If they stand in for a search, they report
 *  only errors that a search would find too. */
export function walks(replacesSearch: boolean): Strategy {
  const upTo = (task: Task, length: number | undefined): Promise<Result> =>
    walk(withOptions(task, { length }), replacesSearch);
  const limited = (task: Task): Promise<Result> => {
    const { bound = Infinity, walkLength = bound } = task.options;
    return upTo(task, Math.min(bound, walkLength));
  };
  const run = (task: Task): Promise<Result> => withinBound(task, (own) => upTo(own, own.options.walkLength), limited);
  return { run, outlook: outlookOfWalks };
}

async function walk(task: Task, replacesSearch: boolean): Promise<Result> {
  const { model, problem, options, run, emit, goesOn } = task;
  const { walks, length = tuning.simulate.length, seed = 1, uniform, minimize, besideSearch = false } = options;
  const maxErrors = Math.max(1, options.maxErrors ?? 1);
  const reported = (report: SimulateResult): Result => {
    const { coverage } = report.details;
    const counts = { walks: coverage.walks, longest: coverage.longest, generated: coverage.generated, seed };
    const evidence = skipChecks(asSample(problem, report), { ...problem, postcondition: null });
    return { ...evidence, details: { walks: counts, coverage, untaken: evidence.details.untaken } };
  };
  const mode = besideSearch ? "bfs" : "generate";
  const onFound = (report: SimulateResult): void => emit(reported(report));
  // walks use neither the VIEW nor the POSTCONDITION
  const isSerial = needsOneThread({ ...problem, view: null, postcondition: null }) || model.host.shared === undefined;
  const threads = isSerial ? 1 : threadsFor(options);
  const { reportsRarePaths } = options;
  const own = { walks, length, seed, mode, uniform, minimize, maxErrors, onFound, goesOn, reportsRarePaths } as const;
  const report = await run.engine(problem.program, async (common) =>
    threads > 1
      ? (await import("./simulate-in-parallel.ts")).walkInParallel(task, { ...common, ...own }, threads)
      : simulateProblem(problem, { ...common, ...own, replacesSearch }, run.reporter),
  );
  return reported(report);
}

/** Returns the number of threads. Unless the user sets it, each thread must have enough walks to repay its start. */
function threadsFor({ workers, memoryMegabytes, walks, uniform, profile }: Options): number {
  const totalWalks = walks ?? (uniform === true ? tuning.simulate.uniformWalks : Infinity);
  const usefulThreads = workers === undefined ? Math.ceil(totalWalks / walksPerThread) : totalWalks;
  return profile === true ? 1 : Math.min(workersFor(workers, memoryMegabytes), usefulThreads);
}
