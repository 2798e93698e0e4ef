import { runProcess } from "../run-process.ts";

export interface Run {
  /** The exit code; "limit" if the run was stopped. */
  readonly exit: number | "limit";
  /** The end of standard output and standard error. */
  readonly output: string;
}

const maxOutput = 20_000;
/** Wall time for each second of the limit, in case a run waits or the system reports no processor time. */
const wallFactor = 40;

/** Runs a command until it ends or has used `seconds` of processor time, its descendants included. */
export async function runLimited(command: readonly string[], cwd: string, seconds: number): Promise<Run> {
  const { exit, isStopped, stdout, stderr, error } = await runProcess(command, {
    cwd,
    isOver: (usage) => (usage.cpuSeconds ?? 0) > seconds || usage.seconds > seconds * wallFactor,
  });
  if (error !== undefined) throw error;
  return { exit: exit ?? (isStopped ? "limit" : 255), output: stdout.slice(-maxOutput) + stderr.slice(-maxOutput) };
}
