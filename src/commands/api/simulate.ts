import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { runAlone } from "../runner/run-alone.ts";
import { simulate as strategy } from "../portfolio/strategies/simulate.ts";
import type { InternalOptions } from "../task/internal-options.ts";
import type { OptionsOf } from "./options.ts";
import { isUnlistable } from "../../semantics/evaluator/index.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";

export type SimulateOptions = OptionsOf<
  | "walks"
  | "witnesses"
  | "hints"
  | "length"
  | "seed"
  | "uniform"
  | "workers"
  | "memoryMegabytes"
  | "minimize"
  | "maxErrors"
  | "profile"
  | "onProfile"
  | "onFound"
>;

/** Looks for a violation by guided search, and minimizes its trace. Without one the verdict is `unknown`, and
 *  `details.coverage` says how much the walks have seen. The same seed and number of workers take the same walks. */
export function simulate(model: Model, options: SimulateOptions & InternalOptions = {}): Promise<Checked> {
  const search: Search = (one, own) => runAlone("simulate", strategy, one, own);
  return runPlan(plans.simulate, { name: "simulate", search }, model, options);
}

/** Whether walks gave up on a model that a symbolic search may decide, such as one with a set that cannot be
 *  enumerated. */
export function isUnsupportedByWalks({ verdict }: Checked): boolean {
  if (verdict.kind === "evaluation-error") return isUnlistable(verdict.diagnostic);
  return verdict.kind === "unknown" && verdict.reason === "incomplete";
}
