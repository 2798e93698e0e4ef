import { tuning, workwatch } from "../../../runtime/index.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import type { Obstacle } from "../../shared/states/counters.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";

/** Returns the reporter of an interpreter that tells the user once why it is not compiled: as soon as there are
 *  `obstacles`, and the search has become long, or was meant to be compiled from the start. */
export function announcingObstacles(
  reporter: Reporter,
  { compile, onObstacles }: BreadthFirstSettings,
  obstacles: () => readonly Obstacle[],
): Reporter {
  const worked = workwatch();
  let isAnnounced = false;
  const step: Reporter["step"] = (progress) => {
    const isDue = !isAnnounced && (compile === "always" || worked() >= tuning.compiled.noteDelay);
    const found = isDue ? obstacles() : [];
    isAnnounced ||= found.length > 0;
    if (found.length > 0) onObstacles?.(found);
    reporter.step(progress);
  };
  return { ...reporter, step };
}
