import type { Trace } from "./trace.ts";

/** The trace with the state that its loop begins with once more at its end, so that every step is between
 *  neighbours. */
export function unrolled(trace: Trace): Trace {
  const again = trace.loop === undefined ? undefined : trace.states[trace.loop];
  return again === undefined ? trace : { variables: trace.variables, states: [...trace.states, again] };
}
