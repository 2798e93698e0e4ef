import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BenchCase, Report, Run } from "./case.ts";
import { runProcess } from "./run-process.ts";

/** Runs a case in a process group of its own, and ends that at its limit. Memory and processor time are those of the
 *  kernel's books where it has them (Linux), else what the command says of itself. Never rejects. */
export async function runCase(one: BenchCase, root: string): Promise<Run> {
  const directory = mkdtempSync(join(tmpdir(), "talus-bench-"));
  for (const [name, text] of Object.entries(one.files ?? {})) writeFileSync(join(directory, name), text);
  try {
    return await runCommand(
      one.command.map((part) => part.replace("{directory}", directory)),
      root,
      one.limitSeconds,
    );
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** `runCase` for the arguments of a program, by default Node, in the folder `root`. */
export async function runCommand(
  command: readonly string[],
  root: string,
  limitSeconds: number,
  program: string = process.execPath,
  env?: NodeJS.ProcessEnv,
): Promise<Run> {
  const isOver = ({ seconds }: { readonly seconds: number }): boolean => seconds > limitSeconds;
  const run = await runProcess([program, ...command], { cwd: root, env, isOver });
  const { exit, seconds, cpuSeconds, stdout } = run;
  const report = reportOf(stdout);
  const megabytes = report?.stats?.peakMegabytes ?? run.megabytes;
  return { exit, ended: run.isStopped ? "by the limit" : "by itself", seconds, cpuSeconds, megabytes, stdout, report };
}

function reportOf(stdout: string): Report | null {
  try {
    const value: unknown = JSON.parse(stdout);
    return typeof value === "object" && value !== null ? (value as Report) : null; // every key of it is optional
  } catch {
    return null;
  }
}
