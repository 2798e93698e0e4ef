import type { Trace } from "../trace/trace.ts";
import { jsonOf } from "./json.ts";
import { ownKeys } from "./log-line.ts";

/**
 * Converts a trace to a complete log: one JSON line per state, with the action, its named arguments, and all variables
 * except those whose names are reserved fields of a line.
 */
export function logOfTrace({ variables, states }: Trace): string {
  const lines = states.map(({ values, action }) => {
    const args = action?.arguments.map(({ name, value }) => [name, jsonOf(value)] as const) ?? [];
    const state = variables.flatMap((name, i) => (ownKeys.has(name) ? [] : [[name, jsonOf(values[i])] as const]));
    return {
      action: action?.name ?? "Init",
      ...(args.length === 0 ? {} : { arguments: Object.fromEntries(args) }),
      ...Object.fromEntries(state),
    };
  });
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}
