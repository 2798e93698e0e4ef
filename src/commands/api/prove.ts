import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { runAlone } from "../runner/run-alone.ts";
import { prove as strategy } from "../portfolio/strategies/prove.ts";
import type { InternalOptions } from "../task/internal-options.ts";
import type { OptionsOf } from "./options.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";
import { loadStrategy } from "../portfolio/strategies.ts";

export type ProveOptions = OptionsOf<
  | "strategies"
  | "keepGoing"
  | "witnesses"
  | "coverage"
  | "findVacuous"
  | "lemmas"
  | "advice"
  | "encoding"
  | "seed"
  | "countsValues"
  | "notesSize"
  | "workers"
  | "profile"
  | "onProfile"
  | "onDraft"
>;

/** Proves the properties by inferring an inductive invariant, or finds a counterexample. `details.certificate` has the
 *  invariant, which is parsed again and validated before the proof is reported. */
export function prove(model: Model, options: ProveOptions & InternalOptions = {}): Promise<Checked> {
  const search: Search = (one, own) => runAlone("prove", strategy, one, own);
  return runPlan(plans.prove, { name: "prove", search, loadEngine: loadStrategy }, model, options);
}
