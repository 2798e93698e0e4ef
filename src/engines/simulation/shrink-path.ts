import { tuning } from "../../runtime/index.ts";
import type { State } from "../shared/states/expander.ts";
import { type Path, prefixesOf, type Violation } from "./path.ts";
import type { StepChecker } from "./step-checker.ts";
import type { Stepper } from "./stepper.ts";

/** A step that was taken again, with the signatures that its check gave. */
export interface Retaken {
  readonly path: Path;
  readonly signatures: StepChecker["signatures"];
}

/**
 * Drops each step without which the later ones are still enabled and end in a state that `isWanted` accepts. It goes
 * from the last step to the first, so a message is dropped after its receipt. Returns the steps that follow the prefix
 * which has stayed the same (none if nothing was dropped), or an error that a candidate has met.
 *
 * Cost: quadratic in the depth, up to `tuning.guided.shrink.maxSteps`. `poll` is called at each step, and may throw.
 */
export function shrinkPath(
  stepper: Stepper,
  path: Path,
  isWanted: (state: State) => boolean,
  poll: () => void,
): readonly Retaken[] | Violation {
  const prefixes = prefixesOf(path);
  let best: readonly Retaken[] = [];
  let later = prefixes.slice(-1);
  let stepsLeft: number = tuning.guided.shrink.maxSteps;
  for (let dropped = path.depth - 1; dropped > 0 && stepsLeft > 0; dropped--) {
    const candidate: Retaken[] = [];
    let end = prefixes[dropped - 1];
    for (const step of later) {
      poll();
      stepsLeft--;
      const stepped = stepper.imitate(end, step);
      if (stepped === null) break;
      if (stepped.kind === "violation") return stepped;
      end = stepped;
      candidate.push({ path: end, signatures: stepper.checker.signatures });
    }
    if (candidate.length === later.length && isWanted(end.state)) {
      best = candidate;
      later = candidate.map((step) => step.path);
    } else later.unshift(prefixes[dropped]);
  }
  return best;
}
