import type { Trace } from "./trace.ts";

/**
 * Turns a lasso, whose last state loops back to the state at index `loop`, into a plain trace by appending that state.
 * Every step then connects two consecutive states. Any other trace is returned unchanged.
 */
export function unrolled(trace: Trace): Trace {
  const loopStart = trace.loop === undefined ? undefined : trace.states[trace.loop];
  return loopStart === undefined ? trace : { variables: trace.variables, states: [...trace.states, loopStart] };
}
