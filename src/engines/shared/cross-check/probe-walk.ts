import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Trace, TraceState } from "../../../core/trace/trace.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import type { Probe, Probed } from "./probe.ts";

/** A behaviour from an initial state. As in TLC, only its last state and step may be outside the constraints. */
export interface Walk extends Trace {
  /**
   * Why the walk ended:
   * - "open": it could go on, or that is not known.
   * - "outside": the last state or step is not known to satisfy the constraints.
   * - "deadlock": the last state has no successor.
   * - An error: evaluating Next in the last state fails, or evaluating Init if there are no states.
   */
  readonly end: "open" | "outside" | "deadlock" | EvaluationError;
}

/** Chooses the next state of a walk, or its first. Null means that there is none, and undefined just ends the walk. */
export type NextState = (states: readonly TraceState[]) => Probed<TraceState | null>;

/** Takes one walk within the constraints. It shares no code with the engines, which its walks cross-check. */
export function probeWalk(problem: Problem, probe: Probe, nextState: NextState): Walk {
  const states: TraceState[] = [];
  const ended = (end: Walk["end"]): Walk => ({ variables: problem.program.variables.map((v) => v.name), states, end });
  for (;;) {
    const found = nextState(states);
    if (found === undefined) return ended("open");
    if (found === null) return ended("deadlock");
    if (found instanceof EvaluationError) return ended(found);
    const goesOn = isWithin(problem, probe, states, found);
    states.push(found);
    if (!goesOn) return ended("outside");
  }
}

/** Whether a state, and the step to it from the last of `states`, are known to satisfy the constraints. */
export function isWithin(problem: Problem, probe: Probe, states: readonly TraceState[], next: TraceState): boolean {
  const before = states.at(-1);
  return checksOf(problem, "restriction").every((check) =>
    check.about === "step"
      ? before === undefined || probe.truth(check, states.length, before.values, next.values) === true
      : probe.truth(check, states.length + 1, next.values) === true,
  );
}
