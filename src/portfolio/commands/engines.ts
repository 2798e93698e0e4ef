import type { Checked, EngineName } from "../../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { withinBound } from "./length-bound.ts";
import type { Options } from "../options.ts";

/**
 * The entry point of each engine. Its code is loaded when it is called.
 *
 * Only the bounded search stops at the user's `--length` by itself. For the others, `withinBound` takes two ways to run
 * the engine: first without a limit, and then limited to the bound.
 */
export const engines: Readonly<Record<EngineName, (model: Model, options: Options) => Promise<Checked>>> = {
  bounded: async (model, options) => (await import("./bounded.ts")).bounded(model, options),
  explore: async (model, options) => {
    const { explore } = await import("./explore.ts");
    return withinBound(
      options,
      (engineOptions) => explore(model, engineOptions),
      (engineOptions) => explore(model, { ...engineOptions, depth: engineOptions.bound }),
    );
  },
  walks: async (model, options) => {
    const { simulate } = await import("./simulate.ts");
    const { walkLength, bound } = options;
    if (bound === undefined) return simulate(model, { ...options, length: walkLength, onFound: options.onBound });
    return withinBound(
      options,
      (engineOptions) =>
        simulate(model, { ...engineOptions, length: walkLength, minimize: engineOptions.minimize ?? "quick" }),
      (engineOptions) => simulate(model, { ...engineOptions, length: Math.min(bound, walkLength ?? bound) }),
    );
  },
  proof: async (model, options) => {
    const { prove } = await import("./prove.ts");
    return withinBound(
      { ...options, looksBeyond: true },
      (engineOptions) => prove(model, engineOptions),
      (engineOptions) => engines.bounded(model, { ...engineOptions, length: engineOptions.bound }),
    );
  },
  chained: async (model, options) => {
    const { chained } = await import("./chained.ts");
    if (options.bound === undefined) return chained(model, { ...options, onFound: options.onBound });
    return withinBound(
      options,
      (engineOptions) => chained(model, { ...engineOptions, minimize: engineOptions.minimize ?? "quick" }),
      (engineOptions) => chained(model, engineOptions, engineOptions.bound),
    );
  },
};
