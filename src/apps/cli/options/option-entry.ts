import type { CommandName } from "../../../commands/answer/index.ts";
import type { Changes } from "../settings.ts";
import type { OptionValue } from "./option-value.ts";

/** One option of the command line. The tables in this folder feed the parser, `--help`, the reference and the tests. */
export interface OptionEntry {
  /** The name of the value in the help; null for a switch. */
  readonly value: string | null;
  readonly text: string;
  /** Shown in the help. The code that honours the option applies it. */
  readonly default?: string | undefined;
  /** May be given several times, and as a list with commas. */
  readonly repeatable?: boolean;
  /** The only values that it takes. */
  readonly choices?: readonly string[];
  readonly alias?: string;
  /** Another long name. */
  readonly synonym?: string;
  /** Commands that take it; absent: every command. */
  readonly commands?: readonly CommandName[];
  /** Overrides for the help of commands in which the option has another meaning or default. */
  readonly byCommand?: Readonly<Partial<Record<CommandName, Partial<Pick<OptionEntry, "text" | "default">>>>>;
  /** Returns what the option sets. Called only if the option is given. */
  readonly read: (value: OptionValue, command: CommandName) => Changes;
}

/** Options by name. */
export type OptionTable = Readonly<Record<string, OptionEntry>>;

/** The commands whose answers can have traces. */
export const traceCommands: readonly CommandName[] = [
  "check",
  "prove",
  "induct",
  "explore",
  "replay",
  "trace",
  "explain",
  "simulate",
  "dfs",
  "mutate",
];

/** The commands that examine the behaviours of a model. */
export const behaviourCommands: readonly CommandName[] = [
  ...traceCommands,
  "step",
  "export",
  "compare",
  "tests",
  "split",
];

/** The commands that read one model. */
export const modelCommands: readonly CommandName[] = [...behaviourCommands, "parse", "eval", "init", "translate"];
