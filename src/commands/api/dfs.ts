import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Checked } from "../answer/index.ts";
import { searchDepthFirst } from "../../engines/dfs/search-depth-first.ts";
import { completeView, missingFromView } from "../../engines/shared/states/complete-view.ts";
import { minimizeReport } from "../../engines/simulation/minimize-verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { checked } from "../runner/answer/checked.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import type { OptionsOf } from "./options.ts";
import { obligationsIn } from "../../semantics/verdict/coverage.ts";
import { refutedIn } from "../../semantics/verdict/evidence.ts";
import { skipChecks } from "../task/skip-checks.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import { needingAllStates } from "../runner/answer/needing-all-states.ts";

export type DfsOptions = OptionsOf<"length" | "trustView">;

/** Runs a depth-first search of up to `length` steps. Traces are minimized, but are not always shortest. If the model
 *  has checks that this search does not support, such as temporal properties, a success is reported as `unknown`.
 *  Without a `length`, it gives up after 100 steps. */
export async function dfs(model: Model, options: DfsOptions = {}): Promise<Checked> {
  return runPlan(plans.dfs, { name: "dfs", search }, model, options);
}

async function search(model: Model, options: DfsOptions): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("dfs", model, diagnostics, run);
  const { length = 100 } = options;
  const report = await run.engine(problem.program, async (common) => {
    const minimizationBudget = common.budget.child();
    const searched = options.trustView === true ? problem : completeView(problem, missingFromView(problem));
    const found = await searchDepthFirst(searched, { ...common, length }, run.reporter);
    return minimizeReport(problem, found, minimizationBudget, { mode: "dfs", seed: 1 });
  });
  // the search evaluates the POSTCONDITION only if the spec ends it
  const decided = [...obligationsIn(report.covered), ...refutedIn(report)].find(({ kind }) => kind === "postcondition");
  const evidence = skipChecks(report, decided === undefined ? problem : { ...problem, postcondition: null });
  const isOutdated = ({ code, message }: Diagnostic): boolean =>
    decided !== undefined && code === "W304" && message.includes("POSTCONDITION");
  const answer = checked(
    "dfs",
    model,
    problem,
    evidence,
    diagnostics.filter((one) => !isOutdated(one)),
    run,
  );
  return options.length === undefined ? needingAllStates(answer) : answer;
}
