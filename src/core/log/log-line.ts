import type { Json } from "./json.ts";

/** One line of a log: a step and the state after it. Anything that the line omits is unknown. */
export interface LogLine {
  readonly file: string;
  readonly line: number; // from 1
  /**
   * The action of the step, or a list of candidates. Null allows any action or stuttering; "Init" marks the initial
   * state.
   */
  readonly action: string | readonly string[] | null;
  /** Arguments of the action, by name or in order. */
  readonly arguments: Json;
  /** The process that takes the step. If present, `values` holds this process's part of each variable. */
  readonly process: Json;
  /** Orders the line relative to the lines of other logs: see `readClock`. */
  readonly clock: Json;
  /** Values of variables after the step, or parts of them. */
  readonly values: Readonly<Record<string, Json>>;
}

/** The fields that describe the step. Names that begin with `_` or `#` are reserved too, for comments. */
export const stepRoles = ["action", "arguments", "process", "clock"] as const;
/** The same names, for membership tests. */
export const ownKeys: ReadonlySet<string> = new Set(stepRoles);

/** The meanings that a field of a line can have. */
export const fieldRoles = [...stepRoles, "variable", "ignore"] as const;
export type FieldRole = (typeof fieldRoles)[number];

/** Whether the line states an action or a variable. Any other line fits every spec. */
export function isCheckable(line: LogLine): boolean {
  return actionsOf(line).length > 0 || Object.keys(line.values).length > 0;
}

/** Returns the candidate names of the action. An empty list allows any action. */
export function actionsOf({ action }: Pick<LogLine, "action">): readonly string[] {
  return typeof action === "string" ? [action] : (action ?? []);
}
