import type { Trace } from "../../core/trace/trace.ts";
import { printValue } from "../../core/value/print.ts";

/** Returns all states of a trace as plain text, for the message of an internal error. */
export function statesText({ variables, states, loop }: Trace): string {
  const lines = states.flatMap(({ action, values }, i) => [
    `State ${i + 1}${action === null ? "" : ` (${action.name})`}:`,
    ...variables.map((name, v) => `  ${name} = ${printValue(values[v])}`),
  ]);
  return [...lines, ...(loop === undefined ? [] : [`Back to state ${loop + 1}`])].join("\n");
}
