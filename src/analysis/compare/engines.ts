import { checkBounded } from "../../engines/bmc/index.ts";
import { checkLiveness, explore } from "../../engines/bfs/explore.ts";
import { acceptsTrace } from "./accepts.ts";
import { enumerate } from "./enumerate.ts";
import { symbolicLayers } from "../../eval/unrolling/symbolic-states.ts";

/** The engines that are compared. Tests substitute faulty ones. */
export interface Engines {
  readonly check: typeof checkBounded;
  readonly explore: typeof explore;
  /** The liveness checker of `explore`. */
  readonly liveness: typeof checkLiveness;
  readonly enumerate: typeof enumerate;
  readonly accepts: typeof acceptsTrace;
  readonly layers: typeof symbolicLayers;
}

export const realEngines: Engines = {
  check: checkBounded,
  explore,
  liveness: checkLiveness,
  enumerate,
  accepts: acceptsTrace,
  layers: symbolicLayers,
};
