import type { Checked, EngineName } from "../../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { BoundedOptions } from "./bounded.ts";
import { withinBound } from "./length-bound.ts";
import type { SimulateOptions } from "./simulate.ts";

/** What `check` passes on to the engines; each takes what it knows. */
export interface EngineOptions extends BoundedOptions {
  /** Threads of the explicit search, the walks and the proof. */
  readonly workers?: number;
  /** Walks to take: see `SimulateOptions`. */
  readonly walks?: number;
  /** Steps of a walk at most. Default 100. */
  readonly walkLength?: number;
  /** Of the walks: see `SimulateOptions`. */
  readonly besideSearch?: boolean;
  readonly uniform?: boolean;
  readonly minimize?: SimulateOptions["minimize"];
  /** Run this proof strategy without guessing first whether it can help. */
  readonly isChosen?: boolean;
  /** Memory for the states of the explicit search. */
  readonly memoryMegabytes?: number;
  /** Only an error within so many steps is the verdict. Absent: an error at any depth is. */
  readonly bound?: number;
  /** With `bound`: go on beyond it, for a complete answer or a warning. Default false; a proof always does. */
  readonly looksBeyond?: boolean;
  /** Takes an answer before the last: that the bound holds, an error beyond it, or a trace that may get shorter. */
  readonly onBound?: (answer: Checked) => void;
}

/** Asks one engine. Its code is loaded when it is called. */
export const engines: Readonly<Record<EngineName, (model: Model, options: EngineOptions) => Promise<Checked>>> = {
  bounded: async (model, options) => (await import("./bounded.ts")).bounded(model, options),
  explore: async (model, options) => {
    const { explore } = await import("./explore.ts");
    return withinBound(
      options,
      (own) => explore(model, { ...own, diskMegabytes: 0 }),
      (own) => explore(model, { ...own, diskMegabytes: 0, depth: own.bound }),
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
