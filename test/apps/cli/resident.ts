import { type ChildProcess, fork } from "node:child_process";
import { join } from "node:path";
import { inject } from "vitest";

/** The exit code and the output of a command line. */
export interface Printed {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const idle: ChildProcess[] = [];

/** Runs a command line in a long-lived process, which spares it the start of Node and of the checker. */
export function runResident(
  args: readonly string[],
  directory: string,
  environment: NodeJS.ProcessEnv,
): Promise<Printed> {
  const script = join(import.meta.dirname, "resident-process.js");
  const child =
    idle.pop() ??
    fork(script, [join(inject("dist"), "main.js")], { execArgv: [], stdio: ["ignore", "pipe", "inherit", "ipc"] });
  return new Promise((resolve, reject) => {
    const died = (code: number | null): void => reject(new Error(`talus ${args.join(" ")} ended its process: ${code}`));
    child.once("exit", died).once("message", (printed: Printed) => {
      idle.push(child.off("exit", died));
      resolve(printed);
    });
    child.send({ args, directory, environment });
  });
}
