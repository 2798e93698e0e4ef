import { createMachine as createPlainMachine, type Machine } from "../symbolic/index.ts";
import { constantValues } from "../problem/constant-values.ts";

/** The symbolic evaluator of an engine: what is constant and too large for formulas has its value from the explicit
 *  evaluator. */
export function createMachine(...settings: Parameters<typeof createPlainMachine>): Machine {
  const machine = createPlainMachine(...settings);
  machine.constantValue = constantValues(settings[0]);
  return machine;
}

/** Of how many possible values a record, say, is put into a set of a state as each of them, where a spec is unrolled.
 *  Others stay one element with unknown parts: each quantifier over the set would go through all of them. */
export const mostComposites = 16;
