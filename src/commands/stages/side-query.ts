import type { Model } from "../../frontend/model/index.ts";
import type { Budget } from "../../runtime/index.ts";
import { type Strategy, withinLimits } from "../portfolio/strategy.ts";
import { auxiliaryQuery } from "../runner/auxiliary-query.ts";
import { runAlone } from "../runner/run-alone.ts";
import type { Query } from "../runner/stage.ts";
import type { Options } from "../task/options.ts";
import { inlineOptions } from "../task/run.ts";

/** Returns a query that one engine answers in this thread, until the counted work of `budget` is used up. Of the options of
 *  the `main` query, it keeps only the resources. */
export function sideQuery(model: Model, main: Options, engine: Strategy, budget: Budget, own: Options): Query {
  const { memoryMegabytes, encoding, poll } = main;
  const { signal } = budget;
  const options = { ...inlineOptions, memoryMegabytes, encoding, signal, poll, workers: 1, besideOthers: true, ...own };
  return {
    ...auxiliaryQuery(model, options),
    search: (one, given) => runAlone("check", withinLimits(engine), one, given),
  };
}
