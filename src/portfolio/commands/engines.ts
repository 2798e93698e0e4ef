import type { Checked, EngineName } from "../../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { withinBound } from "./length-bound.ts";
import type { Options } from "../options.ts";

/** The entry point of each engine. Its code is loaded when it is called. */
export const engines: Readonly<Record<EngineName, (model: Model, options: Options) => Promise<Checked>>> = {
  bounded: async (model, options) => (await import("./bounded.ts")).bounded(model, options),
  explore: async (model, options) => {
    const { explore } = await import("./explore.ts");
    return withinBound(
      options,
      (own) => explore(model, own),
      (own) => explore(model, { ...own, depth: own.bound }),
    );
  },
  walks: async (model, options) => {
    const { simulate } = await import("./simulate.ts");
    const { walkLength, bound } = options;
    if (bound === undefined) return simulate(model, { ...options, length: walkLength, onFound: options.onBound });
    return withinBound(
      options,
      (own) => simulate(model, { ...own, length: walkLength, minimize: own.minimize ?? "quick" }),
      (own) => simulate(model, { ...own, length: Math.min(bound, walkLength ?? bound) }),
    );
  },
  proof: async (model, options) => {
    const { prove } = await import("./prove.ts");
    return withinBound(
      { ...options, looksBeyond: true },
      (own) => prove(model, own),
      (own) => engines.bounded(model, { ...own, length: own.bound }),
    );
  },
};
