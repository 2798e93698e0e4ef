import type { CommandName } from "../../commands/answer/index.ts";

/** Returns the preferred name of a command on the command line. The `CommandName`, which JSON reports and the library
 *  use, is accepted as an alias. */
export function commandWord(name: CommandName): string {
  return name === "tests" ? "gen-tests" : name;
}
