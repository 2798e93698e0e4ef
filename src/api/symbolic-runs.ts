import type { Checked } from "../answer/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { bounded } from "../portfolio/strategies/bounded.ts";
import type { Options } from "./options.ts";

/**
 * Searches up to `runs` random sequences of actions symbolically, so that each covers all data values. Without an
 * error, the verdict is `unknown` with the cause "walks", and `stats` has the number of `runs` and the length of the
 * `longest`. A run is a deadlock only if no action is enabled after it, whatever the data.
 */
export function symbolicRuns(model: Model, runs: number, options: Options): Promise<Checked> {
  return bounded(model, { ...options, symbolicRuns: runs });
}
