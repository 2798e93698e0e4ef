import type { MessagePort } from "node:worker_threads";
import type { Problem } from "../../../../core/ir/ir.ts";
import { aspectOf } from "../../../shared/states/aspect.ts";
import { searchTools } from "../../../shared/states/search-tools.ts";
import { SharedSearch } from "../../../shared/states/shared-search.ts";
import { groupOfOrbits } from "../../../shared/symmetry/detected-orbits.ts";
import { symmetryGroup } from "../../../shared/symmetry/symmetry.ts";
import { InvariantTasks } from "./invariant-tasks.ts";
import { servePhases } from "./serve-phases.ts";
import type { InvariantStart } from "../../expansion/helper-thread.ts";

/** Like `servePhases`, in a helper that has read the spec, and so can check the interpreted invariants. */
export function serveWithInvariants(given: Problem, start: InvariantStart, port: MessagePort): Promise<void> {
  const { aspect, orbits, seed, addedToView, usesTwins, memoryBytes } = start;
  const problem = aspectOf(given, aspect, addedToView);
  const isDetected = orbits !== undefined;
  const symmetry = (isDetected ? groupOfOrbits(orbits) : symmetryGroup(problem)).elements;
  const shared = new SharedSearch(1);
  const tools = searchTools(problem, { mode: "bfs", shared, symmetry, isDetected, usesTwins, seed });
  return servePhases(port, (set) => new InvariantTasks(tools, set, memoryBytes));
}
