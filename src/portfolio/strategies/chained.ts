import type { Checked } from "../../answer/index.ts";
import { chainedResult, searchChained } from "../../engines/chained/search-chained.ts";
import { isResumable } from "../../engines/simulation/is-resumable.ts";
import { minimizeReport } from "../../engines/simulation/minimize-verdict.ts";
import type { Evidence } from "../../eval/verdict/evidence.ts";
import { isCounterexample, unknownVerdict } from "../../eval/verdict/verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Options } from "../options.ts";
import { checked } from "../run/checked.ts";
import { begin } from "../run/options.ts";
import { refused } from "../run/refused.ts";

/**
 * Searches for a violation of at most `maxSteps` steps, and minimizes its trace. The search is symbolic and unrolls
 * chained layers, in each of which every action has one optional turn (docs/internals/chained-layers.md). If it finds
 * no violation, the verdict is `unknown`. `onFound` gets a counterexample before it is minimized.
 */
export async function chained(model: Model, options: Options, maxSteps = Infinity): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("check", model, diagnostics, run);
  const reported = (result: Evidence): Checked => {
    const verdict = result.findings.find(isCounterexample);
    if (verdict === undefined) return checked("check", model, problem, result, diagnostics, run);
    const depth = verdict.trace.states.length - 1;
    return checked("check", model, problem, { ...result, depth }, diagnostics, run, { isShortest: depth <= 0 });
  };
  if (!isResumable(problem)) {
    const detail = "chained layers do not support registers, statistics, random values or file output";
    return reported(chainedResult(unknownVerdict(detail)));
  }
  const { encoding = "auto", minimize = "full", seed = 1, timeoutSeconds } = options;
  const workSeconds = timeoutSeconds === undefined ? tuning.chained.maxWork : Infinity;
  const onFound = (result: Evidence): void => options.onFound?.(reported(result));
  const searchOptions = { maxSteps, encoding, workSeconds, onFound, budget: run.budget };
  const result = await searchChained(problem, searchOptions, run.reporter);
  if (minimize === "none") return reported(result);
  return reported(await minimizeReport(problem, result, run.budget.child(), { mode: "bfs", seed }, minimize));
}
