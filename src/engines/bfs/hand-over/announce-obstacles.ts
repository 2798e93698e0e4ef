import { tuning, workwatch } from "../../../runtime/index.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import type { Obstacle } from "../../shared/states/counters.ts";
import type { CompiledExpansion } from "../compiled/compiled-expansion.ts";
import { Disagreement, isLackOfResources, type NoCircuit, OverBudget } from "../compiled/failures.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";

/** Returns the reporter of an interpreter that tells the user once why it is not compiled: as soon as there are
 *  `obstacles`, and the search has done the work `delay`. Partial ones may precede the others. */
export function announcingObstacles(
  reporter: Reporter,
  { compile, onObstacles }: BreadthFirstSettings,
  obstacles: () => readonly Obstacle[],
  delay: number = compile === "always" ? 0 : tuning.compiled.noteDelay,
): Reporter {
  const worked = workwatch();
  let announced: "none" | "partial" | "all" = "none";
  const step: Reporter["step"] = (progress) => {
    const found = announced !== "all" && worked() >= delay ? obstacles() : [];
    const extent = found[0]?.isPartial === true ? "partial" : "all";
    if (found.length > 0 && extent !== announced) {
      announced = extent;
      onObstacles?.(found);
    }
    reporter.step(progress);
  };
  return { ...reporter, step };
}

/** Returns the obstacles to announce after a failed attempt. `wasted` is the work of all attempts. */
export function obstaclesAfter(
  failure: NoCircuit,
  expansion: CompiledExpansion | undefined,
  wasted: number,
): readonly Obstacle[] {
  if (failure instanceof Disagreement) return [];
  // more time does not help a circuit in which all states trap
  const hopeless = isLackOfResources(failure) ? (expansion?.hopelessTraps ?? []) : [];
  if (hopeless.length > 0) return hopeless;
  if (!(failure instanceof OverBudget) || expansion === undefined) return [failure.obstacle];
  if (expansion.stall !== null) return [expansion.stall];
  const { noteDelay, behindDelay } = tuning.compiled;
  const isLate = wasted >= (expansion.work.circuits === 0 ? noteDelay : behindDelay);
  return expansion.traps.length === 0 && isLate ? expansion.delays : expansion.traps;
}
