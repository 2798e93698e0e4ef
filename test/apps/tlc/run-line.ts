import { readTlcArguments } from "../../../src/apps/tlc/arguments.ts";
import { runTlc } from "../../../src/apps/tlc/run-tlc.ts";
import { inSession, type Ran } from "../in-folder.ts";

/** Runs a command line in this process, and interrupts it when it prints `stopAt`. */
export function tlc(line: string, stopAt?: string): Promise<Ran> {
  const request = readTlcArguments(line.split(" "), {});
  if (typeof request === "string") throw new Error(request);
  return inSession((session) => runTlc(request, session), stopAt);
}
