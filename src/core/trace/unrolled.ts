import type { Trace } from "./trace.ts";

/**
 * Turns a lasso, whose last state loops back to the state at index `loop`, into a plain trace by appending that state.
 * Every step then connects two consecutive states. Any other trace is returned unchanged.
 */
export function unrolled(trace: Trace): Trace {
  const loopStart = trace.loop === undefined ? undefined : trace.states[trace.loop];
  if (loopStart === undefined) return trace;
  const { recorded: _, ...again } = loopStart; // it names the step into the loop, not the step back
  return { variables: trace.variables, states: [...trace.states, again] };
}
