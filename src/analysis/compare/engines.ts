import { checkBounded } from "../../engines/bmc/index.ts";
import { checkLiveness, explore } from "../../engines/bfs/explore.ts";
import { acceptsTrace } from "./accepts.ts";
import { enumerate } from "./enumerate.ts";
import { symbolicLayers } from "../../../encodings/unrolling/symbolic-states.ts";

/** The engines that `talus compare` runs against each other. They are passed as a parameter so that tests can
 *  substitute faulty ones. */
export interface Engines {
  /** Bounded model checking. */
  readonly check: typeof checkBounded;
  /** Explicit breadth-first search. */
  readonly explore: typeof explore;
  /** The liveness checker of `explore`. */
  readonly liveness: typeof checkLiveness;
  /** A simple enumeration of the states, which serves as the reference. */
  readonly enumerate: typeof enumerate;
  /** Tests whether the symbolic encoding admits a given trace. */
  readonly accepts: typeof acceptsTrace;
  /** Enumerates the states of the symbolic encoding, depth by depth. */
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
