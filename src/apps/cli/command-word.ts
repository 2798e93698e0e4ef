import type { CommandName } from "../../commands/answer/index.ts";

/** Returns the name of a command on the command line. JSON reports and the library use the `CommandName`. */
export function commandWord(name: CommandName): string {
  return name === "tests" ? "gen-tests" : name;
}
