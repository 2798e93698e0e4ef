import { spawn } from "node:child_process";
import { once } from "node:events";
import { processUsage } from "../process-usage.js";

/** The keys of the command's JSON that are read here. */
export interface Report {
  readonly verdict: string;
  readonly depth: number;
  readonly complete: boolean;
  readonly reason: string | null;
  readonly stats: Readonly<Partial<Record<string, number>>>;
}

export interface Measured {
  /** Null if the run was killed first. */
  readonly report: Report | null;
  readonly seconds: number;
  /** Peak resident memory of the command and its child. */
  readonly megabytes: number;
}

/** Runs `talus explore` in `root`. `kill` sends SIGKILL to the command and its child at once. */
export async function runExplore(root: string, args: readonly string[], kill?: AbortSignal): Promise<Measured> {
  const start = performance.now();
  const words = ["bin/talus.js", "explore", ...args, "--json"];
  const child = spawn(process.execPath, words, {
    cwd: root,
    detached: kill !== undefined,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const { pid } = child;
  if (pid === undefined) throw new Error("cannot start talus");
  let [output, megabytes] = ["", 0];
  child.stdout.on("data", (chunk) => (output += chunk));
  const sampling = setInterval(() => (megabytes = Math.max(megabytes, processUsage(pid)?.megabytes ?? 0)), 100);
  kill?.addEventListener(
    "abort",
    () => child.exitCode === null && child.signalCode === null && process.kill(-pid, "SIGKILL"),
  );
  const [, signal] = await once(child, "close");
  clearInterval(sampling);
  return {
    report: signal === null ? JSON.parse(output) : null,
    seconds: (performance.now() - start) / 1000,
    megabytes,
  };
}

/** Returns the part of a report that spilling and resuming must not change. */
export function outcomeOf({ report }: Measured): string {
  if (report === null) return "killed";
  const { verdict, depth, reason, stats } = report;
  const cause = verdict === "unknown" || verdict === "error" ? ` (${reason})` : "";
  return `${verdict}${cause}, depth ${depth}, ${stats.generated} generated, ${stats.distinct} distinct`;
}
