import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BenchCase, Report, Run } from "./case.ts";
import { processUsage } from "./process-usage.js";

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
export function runCommand(
  command: readonly string[],
  root: string,
  limitSeconds: number,
  program: string = process.execPath,
): Promise<Run> {
  const begin = performance.now();
  const child = spawn(program, command, { cwd: root, detached: true, stdio: ["ignore", "pipe", "ignore"] });
  return new Promise((resolve) => {
    let stdout = "";
    let ended: Run["ended"] = "by itself";
    let books: Books = { megabytes: null, cpuSeconds: null };
    const look = setInterval(() => {
      const now = processUsage(child.pid);
      // a process that has ended no longer shows its peak
      if (now !== null) books = { ...now, megabytes: Math.max(now.megabytes, books.megabytes ?? 0) };
    }, 50);
    const limit = setTimeout(() => {
      ended = "by the limit";
      clearInterval(look); // a later sample would miss the killed children
      killGroup(child.pid);
    }, limitSeconds * 1000);
    child.stdout.setEncoding("utf8").on("data", (text: string) => {
      stdout += text;
    });
    child.on("error", () => {});
    child.on("close", (exit) => {
      clearInterval(look);
      clearTimeout(limit);
      const report = reportOf(stdout);
      const said = report?.stats?.peakMegabytes ?? null;
      resolve({
        exit,
        ended,
        seconds: (performance.now() - begin) / 1000,
        cpuSeconds: books.cpuSeconds,
        megabytes: said ?? books.megabytes,
        stdout,
        report,
      });
    });
  });
}

interface Books {
  readonly megabytes: number | null;
  readonly cpuSeconds: number | null;
}

function killGroup(pid: number | undefined): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, "SIGKILL");
  } catch {
    // it has just ended
  }
}

function reportOf(stdout: string): Report | null {
  try {
    const value: unknown = JSON.parse(stdout);
    return typeof value === "object" && value !== null ? (value as Report) : null; // every key of it is optional
  } catch {
    return null;
  }
}
