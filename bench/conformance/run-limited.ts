import { spawn } from "node:child_process";
import { once } from "node:events";
import { processUsage } from "../process-usage.js";

export interface Run {
  /** The exit code; "limit" if the run was stopped. */
  readonly exit: number | "limit";
  /** The end of standard output and standard error. */
  readonly output: string;
}

const maxOutput = 20_000;
const pollMilliseconds = 200;
/** Wall time for each second of the limit, in case a run waits or the system reports no processor time. */
const wallFactor = 40;

/** Runs a command until it ends or has used `seconds` of processor time, its descendants included. */
export async function runLimited([command, ...args]: readonly string[], cwd: string, seconds: number): Promise<Run> {
  const child = spawn(command, args, { cwd, detached: true, stdio: ["ignore", "pipe", "pipe"] });
  const deadline = performance.now() + seconds * wallFactor * 1000;
  let output = "";
  let isStopped = false;
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      output = (output + text).slice(-maxOutput);
    });
  const watch = setInterval(() => {
    if (child.pid === undefined || child.exitCode !== null || isStopped) return;
    isStopped = (processUsage(child.pid)?.cpuSeconds ?? 0) > seconds || performance.now() > deadline;
    if (isStopped) process.kill(-child.pid, "SIGKILL");
  }, pollMilliseconds);
  await once(child, "close").finally(() => clearInterval(watch));
  return { exit: child.exitCode ?? (isStopped ? "limit" : 255), output };
}
