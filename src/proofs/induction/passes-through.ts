import { type Machine, isUnsupported, type Step } from "../../../encodings/tla/index.ts";
import { differs } from "../../../encodings/unrolling/differs.ts";
import type { Value } from "../../core/value/index.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";

/**
 * Returns the condition that the symbolic steps go through these states; FALSE if the encoding cannot represent them.
 */
export function passesThrough(machine: Machine, steps: readonly Step[], states: readonly (readonly Value[])[]): Term {
  if (states.length !== steps.length) return FALSE;
  const variables = machine.program.variables.map(({ name }) => name);
  const trace = { variables, states: states.map((values) => ({ values, action: null })) };
  const symbolic = steps.map(({ state }) => state);
  try {
    return not(differs(machine, null, symbolic, trace));
  } catch (error) {
    if (isUnsupported(error)) return FALSE;
    throw error;
  }
}
