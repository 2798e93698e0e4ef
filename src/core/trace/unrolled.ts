import type { Trace } from "./trace.ts";

/** For a lasso, appends the first state of the loop, so that every step connects two consecutive states. */
export function unrolled(trace: Trace): Trace {
  const loopStart = trace.loop === undefined ? undefined : trace.states[trace.loop];
  return loopStart === undefined ? trace : { variables: trace.variables, states: [...trace.states, loopStart] };
}
