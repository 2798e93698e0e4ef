import { spawn } from "node:child_process";
import { once } from "node:events";
import { processUsage } from "../process-usage.js";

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

const sampleMilliseconds = 50;

/** Runs a command and measures it with its child processes (Linux only). At a limit it gets SIGTERM, not a `--timeout`,
 *  which would change the budgets under test. */
export async function runTool([program, ...args]: readonly string[], cwd: string, limits: RunLimits): Promise<ToolRun> {
  const start = performance.now();
  const child = spawn(program, args, { cwd, stdio: ["ignore", "pipe", "ignore"] });
  const megabytes: number[] = [];
  const run = { stdout: "", cpuSeconds: 0, wallSeconds: 0, megabytes };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (run.stdout += text));
  const timer = setInterval(() => {
    const usage = child.pid === undefined ? null : processUsage(child.pid);
    run.wallSeconds = (performance.now() - start) / 1000;
    run.cpuSeconds = Math.max(run.cpuSeconds, usage?.cpuSeconds ?? 0);
    if (child.killed) return;
    if (run.cpuSeconds >= (limits.cpuSeconds ?? Infinity) || run.wallSeconds >= (limits.wallSeconds ?? Infinity))
      child.kill();
    else megabytes[Math.floor(run.wallSeconds / 60)] = Math.max(megabytes.at(-1) ?? 0, usage?.megabytes ?? 0);
  }, sampleMilliseconds);
  await once(child, "close").finally(() => clearInterval(timer));
  return run;
}
