import { invariant } from "../../../base/invariant.ts";
import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Trace, TraceState } from "../../../core/trace/trace.ts";
import { equalValues } from "../../../core/value/compare.ts";
import { actionOfStep } from "../../../semantics/problem/action-of-step.ts";
import type { Monitor } from "./monitor.ts";

/**
 * Converts a trace of the monitored spec that returns to the saved state into a lasso of the original spec. Stuttering
 * steps are dropped, and the other steps are labelled with the actions of the spec.
 */
export function lassoOf(
  { states }: Trace,
  { parts: { marked } }: Monitor,
  { program, next }: Problem,
  evaluator: Evaluator,
): Trace {
  const names = program.variables.map((v) => v.name);
  const firstMarked = states.findIndex((s) => s.values[marked.variable] === true);
  invariant(firstMarked > 0, "a state is marked on the way");
  const walk: TraceState[] = [];
  let loop = 0;
  states.forEach((state, i) => {
    const values = state.values.slice(0, names.length);
    const before = walk.at(-1);
    if (before === undefined) walk.push({ values, action: null });
    else if (values.some((value, v) => !equalValues(value, before.values[v])))
      walk.push({ values, action: actionOfStep(next, evaluator, before.values, values) });
    // the step that sets `marked` saves the state before it, so the loop begins there
    if (i === firstMarked - 1) loop = walk.length - 1;
  });
  const last = walk.length - 1;
  // Either the lasso stutters in its last state, or that state repeats the start of the loop and is dropped.
  return loop === last
    ? { variables: names, states: walk, loop }
    : { variables: names, states: walk.slice(0, last), loop, back: walk[last].action };
}
