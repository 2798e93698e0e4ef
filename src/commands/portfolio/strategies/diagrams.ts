import { crossChecked } from "../../../engines/shared/cross-check/cross-checked.ts";
import { withoutChecks } from "../../../core/ir/checks-of.ts";
import { searchDiagrams } from "../../../engines/diagrams/search-diagrams.ts";
import { minimizeReport } from "../../../engines/simulation/minimize-verdict.ts";
import { tuning } from "../../../runtime/index.ts";
import { type Evidence, withOmissions } from "../../../semantics/verdict/evidence.ts";
import { notChecked } from "../../../semantics/verdict/omission.ts";
import { isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { outlookOfDiagrams } from "../outlook.ts";
import { withTraceDepth } from "../rank.ts";
import { defaultMegabytes } from "../../task/machine.node.ts";
import { beyondSafety } from "../../task/skip-checks.ts";
import type { Strategy, Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";
import { completeOrBounded } from "./length-bound.ts";

/** The diagrams' part of the memory budget. */
const memoryShare = { alone: 0.6, inPortfolio: 0.125 } as const;

/** Checks safety and temporal properties on a decision diagram of all reachable states. Any other check is an omission.
 *  It emits the proof of safety, and a counterexample before minimizing it. */
export const diagrams: Strategy = { run: (task) => completeOrBounded(task, search), outlook: outlookOfDiagrams };

async function search({ problem, options, run, emit }: Task): Promise<Result> {
  const { minimize = "full", seed = 1, memoryMegabytes = defaultMegabytes(), besideOthers = false } = options;
  const { maxMegabytes } = tuning.diagrams;
  const megabytes = Math.min(memoryShare[besideOthers ? "inPortfolio" : "alone"] * memoryMegabytes, maxMegabytes);
  const budget = run.budget.child({ memoryBytes: megabytes * 2 ** 20 });
  const searched = { ...withoutChecks(problem, "possible"), postcondition: null };
  const whole = { ...searched, symmetry: null, view: null };
  const reported = (result: Evidence): Result =>
    withTraceDepth(withOmissions(result, notChecked(beyondSafety({ ...problem, liveness: [] }))));
  const givesUp = options.timeoutSeconds === undefined;
  const onSafety = (partial: Evidence): void => emit(reported(crossChecked(whole, partial, run)));
  const found = await searchDiagrams(searched, { budget, seed, givesUp, onSafety }, run.reporter);
  const result = crossChecked(whole, found, run);
  if (minimize === "none" || !result.findings.some(isCounterexample)) return reported(result);
  emit(reported(result));
  return reported(await minimizeReport(whole, result, run.budget.child(), { mode: "bfs", seed }, minimize));
}
