import { chainedResult, searchChained } from "../../../engines/chained/search-chained.ts";
import { isResumable } from "../../../engines/simulation/is-resumable.ts";
import { minimizeReport } from "../../../engines/simulation/minimize-verdict.ts";
import { unknownVerdict } from "../../../semantics/verdict/verdict.ts";
import { tuning } from "../../../runtime/index.ts";
import { withTraceDepth } from "../rank.ts";
import type { Strategy, Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";
import { withinBound } from "./length-bound.ts";

/** Searches for a violation, and minimizes its trace. The search is symbolic and unrolls chained layers, in each of
 *  which every action has one optional turn (docs/internals/chained-layers.md). It emits a counterexample before
 *  minimizing it. */
export const chained: Strategy = {
  run: (task) => withinBound(task, search, (own) => search(own, own.options.bound)),
};

async function search({ problem, options, run, emit }: Task, maxSteps = Infinity): Promise<Result> {
  const detail = "chained layers do not support registers, statistics, random values or file output";
  if (!isResumable(problem)) return chainedResult(unknownVerdict(detail));
  const { encoding = "auto", minimize = "full", seed = 1, timeoutSeconds } = options;
  const workSeconds = timeoutSeconds === undefined ? tuning.chained.maxWork : Infinity;
  const onFound = (found: Result): void => emit(withTraceDepth(found));
  const settings = { maxSteps, encoding, workSeconds, onFound, budget: run.budget };
  const result = await searchChained(problem, settings, run.reporter);
  if (minimize === "none") return withTraceDepth(result);
  return withTraceDepth(await minimizeReport(problem, result, run.budget.child(), { mode: "bfs", seed }, minimize));
}
