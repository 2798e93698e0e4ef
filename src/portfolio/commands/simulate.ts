import type { Checked } from "../../answer/index.ts";
import { simulate as simulateProblem } from "../../engines/simulation/simulate.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { checked } from "../run/checked.ts";
import { judge, refusalsOf } from "../run/judge.ts";
import { begin, type ProfileOptions, type RunOptions } from "../run/options.ts";
import { refused } from "../run/refused.ts";

export interface SimulateOptions extends RunOptions, ProfileOptions {
  /** Random walks to take. Default 1000. */
  readonly walks?: number;
  /** Steps of a walk at most. Default 100. */
  readonly length?: number;
  /** The same seed takes the same walks. Default 1. */
  readonly seed?: number;
  /** Whether the walks run beside a breadth-first search: then `TLCGet("config").mode` is "bfs", as there. Default
   *  false. */
  readonly besideSearch?: boolean;
}

/** Looks for a violation on random walks. Without one the verdict is `unknown`, since walks are not a proof. */
export async function simulate(model: Model, options: SimulateOptions = {}): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("simulate", model, diagnostics, run);
  const { walks = 1000, length = 100, seed = 1, besideSearch = false } = options;
  const mode = besideSearch ? "bfs" : "generate";
  const report = await run.engine(problem.program, (common) =>
    simulateProblem(problem, { ...common, walks, length, seed, mode }, run.reporter),
  );
  const judged = judge(report, refusalsOf({ ...problem, postcondition: null }));
  return checked("simulate", model, problem, judged, diagnostics, run, {
    walks: { walks: report.walks, longest: report.longest, generated: report.generated, seed },
  });
}
