import { isObject, type Json } from "./json.ts";

/** What a line of a log states: one step, and the state after it. What it leaves out is unknown. */
export interface LogLine {
  readonly file: string;
  readonly line: number; // from 1
  /** The action of the step, or several that it may be; null: any, or none at all. "Init": no step, the initial state. */
  readonly action: string | readonly string[] | null;
  /** Arguments of the action, by name or in order. */
  readonly arguments: Json;
  /** The process that takes the step; then `values` are those of this process. */
  readonly process: Json;
  /** Where the line stands among those of other logs: a number, or a vector clock. */
  readonly clock: Json;
  /** Values of variables after the step, or parts of them. */
  readonly values: Readonly<Record<string, Json>>;
}

/** A line that was read, or what is wrong with it, as a phrase after "line 3". */
export type LogLineResult = LogLine | { readonly problem: string };

/** Keys of a line that are not variables. Others that begin with `_` or `#` are comments. */
export const ownKeys: ReadonlySet<string> = new Set(["action", "arguments", "process", "clock"]);

/** Reads what the JSON value of a line states about a spec with these `variables`. */
export function readLine(json: Json, file: string, line: number, variables: readonly string[]): LogLineResult {
  if (!isObject(json)) return { problem: "is not a JSON object" };
  const { action = null, arguments: args = null, process = null, clock = null } = json;
  const isName = typeof action === "string" || (Array.isArray(action) && action.every((a) => typeof a === "string"));
  if (action !== null && !isName) return { problem: "has an 'action' that is not a name" };
  const values = Object.entries(json).filter(([key]) => !ownKeys.has(key) && !/^[_#]/.test(key));
  const strange = values.map(([key]) => key).filter((key) => !variables.includes(key));
  if (strange.length > 0)
    return { problem: `speaks of ${strange.map((key) => `'${key}'`).join(", ")}, which the spec does not declare` };
  return {
    file,
    line,
    action: isName ? (action as string | readonly string[]) : null, // isName says so
    arguments: args,
    process,
    clock,
    values: Object.fromEntries(values),
  };
}

/** The names that the action may have; none: any. */
export function actionsOf({ action }: Pick<LogLine, "action">): readonly string[] {
  return action === null ? [] : [action].flat();
}
