import type { Trace } from "./trace.ts";

/** For a lasso, appends the first state of the loop, so that every step connects two consecutive states. */
export function unrolled(trace: Trace): Trace {
  const again = trace.loop === undefined ? undefined : trace.states[trace.loop];
  return again === undefined ? trace : { variables: trace.variables, states: [...trace.states, again] };
}
