import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { runAlone } from "../runner/run-alone.ts";
import { explore as strategy } from "../portfolio/strategies/explore.ts";
import { loadStrategy } from "../portfolio/strategies.ts";
import type { OptionsOf } from "./options.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";

export type ExploreOptions = OptionsOf<
  | "depth"
  | "depthFirst"
  | "compile"
  | "trustView"
  | "hints"
  | "length"
  | "countsValues"
  | "notesSize"
  | "workers"
  | "eagerThreads"
  | "seed"
  | "memoryMegabytes"
  | "diskMegabytes"
  | "spillFolder"
  | "checkpointFolder"
  | "checkpointSeconds"
  | "resume"
  | "continue"
  | "maxErrors"
  | "findVacuous"
  | "graph"
  | "profile"
  | "onProfile"
  | "onCheckpoint"
  | "onBound"
  | "onInitialStates"
  | "onDraft"
>;

/** Runs an explicit-state breadth-first search, as TLC does. `details.search` has TLC's counts. With one worker, the
 *  order of the search is always the same. */
export function explore(model: Model, options: ExploreOptions = {}): Promise<Checked> {
  const search: Search = (one, own) => runAlone("explore", strategy, one, own);
  const supported = { ...options, coverage: false, keepGoing: false, witnesses: undefined };
  return runPlan(plans.explore, { name: "explore", search, loadEngine: loadStrategy }, model, supported);
}
