import type { Checked } from "../../answer/index.ts";
import type { SimulateResult } from "../../engines/simulation/report.ts";
import { simulate as simulateProblem } from "../../engines/simulation/simulate.ts";
import { copyOf, type Model, pose } from "../../frontend/model/index.ts";
import { tuning } from "../../runtime/index.ts";
import { needsOneThread } from "../../search/needs-one-thread.ts";
import { checked } from "../run/checked.ts";
import { begin } from "../run/options.ts";
import { refused } from "../run/refused.ts";
import { workersFor } from "../run/workers.ts";
import type { Options } from "../options.ts";
import { asSample } from "../../search/as-sample.ts";
import { skipChecks } from "../run/skip-checks.ts";

/**
 * Searches for a violation with guided random walks, and minimizes its trace. If it finds none, the verdict is
 * `unknown`, since walks are not a proof, and `details.coverage` says how much they covered.
 */
export async function simulate(model: Model, options: Options = {}, replacesSearch = false): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("simulate", model, diagnostics, run);
  const { walks, length = tuning.simulate.length, seed = 1, uniform, minimize, besideSearch = false } = options;
  const maxErrors = Math.max(1, options.maxErrors ?? 1);
  const reported = (report: SimulateResult): Checked => {
    const { coverage } = report.details;
    const evidence = skipChecks(asSample(problem, report), { ...problem, postcondition: null });
    return checked("simulate", model, problem, evidence, diagnostics, run, {
      walks: { walks: coverage.walks, longest: coverage.longest, generated: coverage.generated, seed },
      coverage,
    });
  };
  const mode = besideSearch ? "bfs" : "generate";
  const onFound = (report: SimulateResult): void => options.onFound?.(reported(report));
  // walks use neither the VIEW nor the POSTCONDITION
  const threads = needsOneThread({ ...problem, view: null, postcondition: null }) ? 1 : threadsFor(options);
  const copy = threads > 1 ? copyOf(model) : null;
  const report = await run.engine(problem.program, async (common) => {
    const walkOptions = { ...common, walks, length, seed, mode, uniform, minimize, maxErrors, onFound } as const;
    if (copy === null) return simulateProblem(problem, { ...walkOptions, replacesSearch }, run.reporter);
    const { simulateInParallel } = await import("./simulate-in-parallel.ts");
    return simulateInParallel(problem, walkOptions, run.reporter, {
      copy,
      threads,
      megabytes: options.memoryMegabytes,
    });
  });
  return reported(report);
}

/** Returns the number of threads. Unless the user sets it, each thread must have enough walks to repay its start. */
function threadsFor({ workers, memoryMegabytes, walks, uniform, profile }: Options): number {
  const totalWalks = walks ?? (uniform === true ? tuning.simulate.uniformWalks : Infinity);
  const usefulThreads = workers === undefined ? Math.ceil(totalWalks / tuning.simulate.walksPerThread) : totalWalks;
  return profile === true ? 1 : Math.min(workersFor(workers, memoryMegabytes), usefulThreads);
}
