import type { CommandName } from "../../answer/index.ts";
import { commandGroups, commandHelp } from "./command-help.ts";
import { commandWord } from "./command-word.ts";
import { dropIns } from "./drop-ins.ts";

/** A word that may follow `talus`. */
export interface ListedCommand {
  readonly word: string;
  readonly heading: string;
  readonly operands: string;
  readonly summary: string;
}

/** Returns the commands, aliases and drop-ins in the order of the help. */
export function listCommands(): readonly ListedCommand[] {
  const names = Object.keys(commandHelp) as CommandName[]; // the keys of a literal table
  const all = [
    ...names.flatMap(withAlias),
    ...dropIns.map(({ name, summary }) => ({
      word: name,
      heading: commandGroups.integrate,
      operands: "ARGS",
      summary,
    })),
  ];
  return Object.values(commandGroups).flatMap((heading) => all.filter((command) => command.heading === heading));
}

/** Returns a command under its preferred name and, if that differs from `name`, under `name` as an alias. */
function withAlias(name: CommandName): readonly ListedCommand[] {
  const command = listedCommand(name);
  if (command.word === name) return [command];
  return [command, { ...command, word: name, summary: `alias of ${command.word}` }];
}

/** Returns a command under its preferred name. */
export function listedCommand(name: CommandName): ListedCommand {
  const { group, operands = "SPEC.tla", summary } = commandHelp[name];
  return { word: commandWord(name), heading: commandGroups[group], operands, summary };
}
