import { printValue } from "../core/value/index.ts";
import { type Trace, withoutVariables } from "../core/trace/index.ts";

/** With `--cinit`, the search chooses the values of some constants, and treats them as variables of the trace. A module
 *  that reproduces the trace has to turn them back into constants. */
export interface ChosenConstants {
  /** The trace without these constants. */
  readonly trace: Trace;
  /** Definitions for the module, such as `Chosen_N == 3`. */
  readonly definitions: readonly string[];
  /** Overrides for the configuration, such as `N <- Chosen_N`. */
  readonly replacements: readonly string[];
}

/** Splits the chosen constants off a trace. `constants` names those that the configuration leaves unassigned. */
export function chosenConstants(trace: Trace, constants: ReadonlySet<string>): ChosenConstants {
  const chosen = trace.variables.filter((name) => constants.has(name));
  if (chosen.length === 0) return { trace, definitions: [], replacements: [] };
  const { values } = trace.states[0];
  return {
    trace: withoutVariables(trace, chosen),
    definitions: chosen.map((name) => `Chosen_${name} == ${printValue(values[trace.variables.indexOf(name)])}`),
    replacements: chosen.map((name) => `${name} <- Chosen_${name}`),
  };
}
