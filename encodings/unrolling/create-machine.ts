import { createMachine as createPlainMachine, type Machine } from "../tla/index.ts";
import { constantValues } from "../../src/semantics/problem/constant-values.ts";
import { holdsInteger } from "../../src/semantics/problem/holds-integer.ts";

/**
 * Creates the symbolic evaluator of an engine. Constant expressions that are too large for formulas are evaluated by
 * the explicit evaluator.
 */
export function createMachine(...settings: Parameters<typeof createPlainMachine>): Machine {
  const machine = createPlainMachine(...settings);
  machine.constantValue = constantValues(settings[0]);
  machine.holdsInteger = (key) => holdsInteger(settings[0], key);
  return machine;
}

/**
 * In an unrolling, a composite set element such as a record is expanded into its possible values only if it has at most
 * this many. Otherwise it stays one element with symbolic parts, because each quantifier over the set would visit all
 * its values.
 */
export const mostComposites = 16;
