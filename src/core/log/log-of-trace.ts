import type { Trace } from "../trace/trace.ts";
import { jsonOf } from "./json.ts";
import { ownKeys } from "./log-line.ts";

/** The log that an implementation would write if it behaved like the trace and left nothing out: a line of JSON for each state,
 *  with the action, its arguments by name, and all variables but those that are called like a field of a line. */
export function logOfTrace({ variables, states }: Trace): string {
  const lines = states.map(({ values, action }) => {
    const given = action?.arguments.map(({ name, value }) => [name, jsonOf(value)] as const) ?? [];
    return {
      action: action?.name ?? "Init",
      ...(given.length === 0 ? {} : { arguments: Object.fromEntries(given) }),
      ...Object.fromEntries(variables.flatMap((name, v) => (ownKeys.has(name) ? [] : [[name, jsonOf(values[v])]]))),
    };
  });
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}
