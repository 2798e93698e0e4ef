import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProcess } from "../../run-process.ts";

export interface Run {
  /** The exit code; "limit" if the run was stopped. */
  readonly exit: number | "limit";
  /** Standard output and standard error, each without its middle if it is long. */
  readonly output: string;
}

const maxOutput = 20_000;
/** Wall time for each second of the limit, in case a run waits or the system reports no processor time. */
const wallFactor = 40;

const shortened = (text: string): string =>
  text.length <= 2 * maxOutput ? text : `${text.slice(0, maxOutput)}\n...\n${text.slice(-maxOutput)}`;

/** Runs a command until it ends, has used `seconds` of processor time, its descendants included, or prints `until`. */
export async function runLimited(
  command: readonly string[],
  cwd: string,
  seconds: number,
  until?: RegExp,
): Promise<Run> {
  const { exit, isStopped, stdout, stderr, error } = await runProcess(command, {
    cwd,
    isOver: (usage, output) =>
      (usage.cpuSeconds ?? 0) > seconds || usage.seconds > seconds * wallFactor || until?.test(output) === true,
  });
  if (error !== undefined) throw error;
  return { exit: exit ?? (isStopped ? "limit" : 255), output: shortened(stdout) + shortened(stderr) };
}

/** Returns the run of the model `name` that `folder` keeps, or else runs it and keeps the result. */
export async function cached<R extends Run>(folder: string, name: string, run: () => Promise<R>): Promise<R> {
  const path = join(folder, `${name.replaceAll("/", "+")}.json`);
  if (existsSync(path)) return JSON.parse(readFileSync(path, "utf8"));
  const result = await run();
  mkdirSync(folder, { recursive: true });
  writeFileSync(path, JSON.stringify(result));
  return result;
}

/** No error, a false assumption, a deadlock, a violation or a failed Assert. */
export const hasVerdict = ({ exit }: Run): boolean => exit !== "limit" && (exit === 0 || (exit >= 10 && exit <= 14));
export const isAccepted = (run: Run): boolean => run.exit === "limit" || hasVerdict(run);
