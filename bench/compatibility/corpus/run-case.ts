import { resolve } from "node:path";
import type { Case } from "./case.ts";
import { runProcess, type Usage } from "../../run-process.ts";

export interface Limits {
  /** Path of the command's script. */
  readonly talus: string;
  /** Seconds that the command is told, and after which (and a grace) it is killed. */
  readonly seconds: number;
  /** Where commands are started, so that nothing is left in a checkout. */
  readonly directory: string;
  /** Resident memory after which the process is killed. */
  readonly megabytes: number;
}

/** What a child process left. `killed`: by which limit of ours. */
export interface Ran {
  readonly exit: number | null;
  readonly signal: string | null;
  readonly killed: "time" | "memory" | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly seconds: number;
  /** Processor time of the process and its children, to a tenth of a second; 0 where the system does not tell. */
  readonly processorSeconds: number;
  readonly megabytes: number;
  readonly command: string;
}

const graceSeconds = 15;

/** Runs one case in a process of its own, in a process group of its own, and watches its time and its resident memory.
 *  Never rejects. */
export async function runCase(
  one: Pick<Case, "command" | "directory" | "spec" | "options"> & Partial<Case>,
  limits: Limits,
): Promise<Ran> {
  const options =
    one.command !== "parse"
      ? [...one.options, "--timeout", String(limits.seconds), "--memory", String(Math.floor(limits.megabytes * 0.6))]
      : one.options;
  const configs = options.map((option, i) => (options[i - 1] === "--config" ? resolve(one.directory, option) : option));
  const args = [one.command, resolve(one.directory, one.spec), ...configs, "--json", "--quiet"];
  const isFull = ({ megabytes }: Usage): boolean => (megabytes ?? 0) > limits.megabytes;
  const run = await runProcess([process.execPath, limits.talus, ...args], {
    cwd: limits.directory,
    isOver: (usage) => isFull(usage) || usage.seconds > limits.seconds + graceSeconds,
  });
  return {
    exit: run.exit,
    signal: run.error === undefined ? run.signal : "not started",
    killed: !run.isStopped ? null : isFull(run) ? "memory" : "time",
    stdout: run.stdout,
    stderr: run.stderr.slice(-20_000),
    seconds: run.seconds,
    processorSeconds: run.cpuSeconds ?? 0,
    megabytes: run.megabytes ?? 0,
    command: `talus ${[one.command, one.spec, ...options].join(" ")}`,
  };
}
