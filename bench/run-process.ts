// Every benchmark starts its processes here.
import { type ChildProcessByStdio, spawn, spawnSync } from "node:child_process";
import type { Readable, Writable } from "node:stream";
import { killTree, treeOptions } from "../src/base/platform.node.ts";
import { processUsage } from "./process-usage.js";

/** A program and its arguments. */
export type Command = readonly string[];

interface Place {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/** The resources that a process and its descendants have used so far. Processor time and peak resident memory are
 *  available only on Linux. */
export interface Usage {
  readonly seconds: number;
  readonly cpuSeconds: number | null;
  readonly megabytes: number | null;
}

export interface Output {
  /** Null if the process was killed or did not start. */
  readonly exit: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
  /** Why the process did not start, or for `runProcessSync` that it timed out. */
  readonly error?: Error;
}

export interface RunOptions extends Place {
  /** Called at each sample, with the output so far, until it returns true, which kills the process with its descendants. */
  readonly isOver?: (usage: Usage, stdout: string, pid?: number, stderr?: string) => boolean;
  /** Kills it without waiting for a sample. */
  readonly signal?: AbortSignal;
  /** Send SIGTERM to the process instead, so that it can still report. */
  readonly isGentle?: boolean;
}

const sampleMilliseconds = 50;
const endSignals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Calls `cleanUp` before a signal ends this process. Returns a function that cancels this. */
function beforeEndSignal(cleanUp: () => void): () => void {
  const cancel = (): void => {
    for (const name of endSignals) process.off(name, listener);
  };
  const listener = (name: NodeJS.Signals): void => {
    cleanUp();
    cancel();
    if (process.listenerCount(name) === 0) process.kill(process.pid, name);
  };
  process.setMaxListeners(0); // each running process has a listener
  for (const name of endSignals) process.on(name, listener);
  return cancel;
}

/** Runs a command to its end and samples its usage. A signal that ends the benchmark stops it too. Never rejects. */
export function runProcess(
  [program, ...args]: Command,
  { isOver, signal, isGentle = false, ...place }: RunOptions = {},
): Promise<Output & Usage & { readonly isStopped: boolean }> {
  const start = performance.now();
  const seconds = (): number => (performance.now() - start) / 1000;
  // only a process that may be killed with its descendants needs a group of its own
  const hasGroup = (isOver ?? signal) !== undefined && !isGentle;
  const group = hasGroup ? treeOptions() : {};
  const child = spawn(program, args, { ...place, ...group, stdio: ["ignore", "pipe", "pipe"] });
  const run = { stdout: "", stderr: "", isStopped: false };
  let peak: Omit<Usage, "seconds"> = { cpuSeconds: null, megabytes: null };
  let error: Error | undefined;
  for (const name of ["stdout", "stderr"] as const)
    child[name].setEncoding("utf8").on("data", (text: string) => (run[name] += text));
  const stop = (): void => {
    run.isStopped = true;
    if (!hasGroup) child.kill();
    else if (child.pid !== undefined) killTree(child.pid);
  };
  signal?.addEventListener("abort", stop);
  const cancelStop = beforeEndSignal(stop);
  const sampling = setInterval(() => {
    const now = processUsage(child.pid);
    // a child that has ended no longer shows its peak
    if (now !== null)
      peak = {
        cpuSeconds: Math.max(now.cpuSeconds, peak.cpuSeconds ?? 0),
        megabytes: Math.max(now.megabytes, peak.megabytes ?? 0),
      };
    if (!run.isStopped && isOver?.({ ...peak, seconds: seconds() }, run.stdout, child.pid, run.stderr) === true) stop();
  }, sampleMilliseconds);
  child.on("error", (cause) => (error = cause));
  return new Promise((resolve) =>
    child.on("close", (exit, killedBy) => {
      clearInterval(sampling);
      signal?.removeEventListener("abort", stop);
      cancelStop();
      resolve({
        ...run,
        ...peak,
        seconds: seconds(),
        exit: error === undefined ? exit : null,
        signal: killedBy,
        error,
      });
    }),
  );
}

/** Runs a command to its end without sampling it. */
export function runProcessSync(
  [program, ...args]: Command,
  { seconds, ...options }: Place & { readonly input?: string | Uint8Array; readonly seconds?: number } = {},
): Output {
  const timeout = seconds === undefined ? undefined : seconds * 1000;
  const ran = spawnSync(program, args, { ...options, timeout, encoding: "utf8", maxBuffer: 2 ** 28 });
  return { exit: ran.status, signal: ran.signal, stdout: ran.stdout ?? "", stderr: ran.stderr ?? "", error: ran.error };
}

/** Returns what a command prints. Throws if it fails. */
export function outputOf(command: Command, place: Place = {}): string {
  const { exit, stdout, stderr, error } = runProcessSync(command, place);
  if (exit !== 0) throw error ?? new Error(`${command.join(" ")}: ${stderr}`);
  return stdout;
}

/** Starts a process that the caller talks to, and ends. A signal that ends the benchmark stops it too. */
export function startProcess([program, ...args]: Command): ChildProcessByStdio<Writable, Readable, null> {
  const child = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
  const cancelStop = beforeEndSignal(() => child.kill());
  return child.on("close", cancelStop);
}
