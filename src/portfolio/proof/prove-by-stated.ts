import { proveStated, type StatedResult } from "./prove-stated.ts";
import { statedPredicates } from "../../transforms/predicates/stated-predicates.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import { engineOptions, type OneWayOptions } from "./prove-one-way.ts";
import type { Options } from "../options.ts";

/** What the spec says of single states, as a proof, or as lemmas for one. */
export function proveByStated(
  model: Model,
  problem: Problem,
  options: Options,
  own: OneWayOptions,
): Promise<StatedResult> {
  const stated = model.lowered === null ? [] : statedPredicates(model.lowered, problem);
  return proveStated({ ...problem, liveness: [] }, stated, engineOptions(model, problem, options, own), own.reporter);
}
