import type { Verdict } from "../../eval/verdict/verdict.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";
import { InternalError } from "../../base/invariant.ts";
import type { Machine } from "../../eval/symbolic/index.ts";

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

/** Runs a replay. If it fails and the solver's model may have a wrong value for a CHOOSE, returns `unknown` instead of
 *  throwing; see NOTE(Skolem constants). */
export function unlessSpurious({ skolems }: Machine, depth: number, replay: () => Verdict): Verdict {
  try {
    return replay();
  } catch (error) {
    if (!(error instanceof InternalError) || skolems?.approximated == null) throw error;
    const detail = "the answer may depend on which element of a wide interval a CHOOSE takes";
    return { kind: "unknown", depth, reason: "incomplete", detail, span: skolems.approximated };
  }
}
