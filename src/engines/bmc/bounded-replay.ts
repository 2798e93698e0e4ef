import type { Verdict } from "../../eval/verdict/verdict.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";

/** Runs a replay that may enumerate a huge interval. Returns `unknown` up to `depth` if its budget runs out. */
export function boundedReplay(about: string, depth: number, replay: () => Verdict): Verdict {
  const detail = `there is a counterexample that the explicit evaluator cannot confirm: too many choices (${about})`;
  return (
    metered(tuning.integers.replay * ticksPerSecond, replay).result ?? {
      kind: "unknown",
      depth,
      reason: "incomplete",
      detail,
    }
  );
}
