import type { Checked } from "../answer/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { runAlone } from "../run/run-alone.ts";
import { explore as strategy } from "../portfolio/strategies/explore.ts";
import { loadStrategy } from "../portfolio/strategies.ts";
import type { OptionsOf } from "./options.ts";
import { withBothTexts } from "./with-both-texts.ts";
import { withEveryOrder } from "./with-every-order.ts";
import { withGoals } from "./goals/with-goals.ts";

export type ExploreOptions = OptionsOf<
  | "depth"
  | "depthFirst"
  | "length"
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
  return withGoals(model, { ...options, coverage: false, keepGoing: false }, loadStrategy, (whole, limited) =>
    withBothTexts(whole, limited, (text, own) =>
      withEveryOrder(text, own, (one, given) => runAlone("explore", strategy, one, given)),
    ),
  );
}
