import { runProcess, type Usage } from "../../run-process.ts";

/** A run is interrupted at the first of these. */
export interface RunLimits {
  readonly cpuSeconds?: number;
  readonly wallSeconds?: number;
}

export interface ToolRun {
  readonly stdout: string;
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
  /** The peak resident memory by the end of each minute. */
  readonly megabytes: readonly number[];
}

/** Runs a command and measures it with its child processes (Linux only). At a limit it gets SIGTERM, not a `--timeout`,
 *  which would change the budgets under test. */
export async function runTool(command: readonly string[], cwd: string, limits: RunLimits): Promise<ToolRun> {
  const megabytes: number[] = [];
  const isOver = (usage: Usage): boolean => {
    if ((usage.cpuSeconds ?? 0) >= (limits.cpuSeconds ?? Infinity)) return true;
    if (usage.seconds >= (limits.wallSeconds ?? Infinity)) return true;
    megabytes[Math.floor(usage.seconds / 60)] = usage.megabytes ?? 0;
    return false;
  };
  const { stdout, cpuSeconds, seconds, error } = await runProcess(command, { cwd, isOver, isGentle: true });
  if (error !== undefined) throw error;
  return { stdout, cpuSeconds: cpuSeconds ?? 0, wallSeconds: seconds, megabytes };
}
