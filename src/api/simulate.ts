import type { Checked } from "../answer/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { simulate as run } from "../portfolio/commands/simulate.ts";
import type { OptionsOf } from "./options.ts";

export type SimulateOptions = OptionsOf<
  | "walks"
  | "length"
  | "seed"
  | "uniform"
  | "workers"
  | "memoryMegabytes"
  | "minimize"
  | "maxErrors"
  | "besideSearch"
  | "profile"
  | "onProfile"
  | "onFound"
>;

/** Looks for a violation by guided search, and minimizes its trace. Without one the verdict is `unknown`, and
 *  `details.coverage` says how much the walks have seen. The same seed and number of workers take the same walks. */
export function simulate(model: Model, options: SimulateOptions = {}): Promise<Checked> {
  return run(model, options);
}
