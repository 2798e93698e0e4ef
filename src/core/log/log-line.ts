import type { Json } from "./json.ts";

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
  /** Where the line stands among those of other logs: see `readClock`. */
  readonly clock: Json;
  /** Values of variables after the step, or parts of them. */
  readonly values: Readonly<Record<string, Json>>;
}

/** The fields that describe the step. Names that begin with `_` or `#` are reserved too, for comments. */
export const stepRoles = ["action", "arguments", "process", "clock"] as const;
export const ownKeys: ReadonlySet<string> = new Set(stepRoles);

/** The meanings that a field of a line can have. */
export const fieldRoles = [...stepRoles, "variable", "ignore"] as const;
export type FieldRole = (typeof fieldRoles)[number];

/** Whether the line states an action or a variable. Any other line fits every spec. */
export function isCheckable(line: LogLine): boolean {
  return actionsOf(line).length > 0 || Object.keys(line.values).length > 0;
}

/** The names that the action may have; none: any. */
export function actionsOf({ action }: Pick<LogLine, "action">): readonly string[] {
  return typeof action === "string" ? [action] : (action ?? []);
}
