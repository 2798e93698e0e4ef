import type { Trace } from "./trace.ts";

/** Returns the trace without the variables that have these names. */
export function withoutVariables(trace: Trace, hidden: readonly string[]): Trace {
  const isKept = (_: unknown, v: number): boolean => !hidden.includes(trace.variables[v]);
  const states = trace.states.map((state) => ({ ...state, values: state.values.filter(isKept) }));
  return { ...trace, variables: trace.variables.filter(isKept), states };
}
