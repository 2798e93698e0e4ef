import { runProcess } from "../../run-process.ts";

/** The keys of the command's JSON that are read here. */
interface Report {
  readonly verdict: string;
  readonly complete: boolean;
  readonly depth: number;
  readonly anySize?: unknown;
  readonly stats: { readonly crossCheckedStates?: number; readonly workSeconds: number };
}

export interface Measured {
  readonly report: Report;
  /** Whether an error was found, whether the answer is complete, and what is proved for any size. */
  readonly outcome: string;
  /** Whether it is a violation or a complete answer. */
  readonly isDecided: boolean;
  /** The JSON and the lines on standard error, without times, rates and memory. */
  readonly output: string;
  readonly seconds: number;
}

/** Runs a build of the command without a time limit. Rejects if it prints no report, or rejects the model. */
export async function runModel(talus: string, cwd: string, args: readonly string[]): Promise<Measured> {
  const { stdout, stderr, seconds } = await runProcess([process.execPath, talus, ...args, "--json"], { cwd });
  const report: Report | null = stdout.startsWith("{") ? JSON.parse(stdout) : null;
  if (report === null || report.verdict === "error") throw new Error(`${args.join(" ")}: ${stdout}${stderr}`);
  const hasError = !["holds", "proved", "unknown"].includes(report.verdict);
  const kind = hasError ? "error" : report.complete ? "complete" : "incomplete";
  const json = JSON.stringify(
    report,
    (key, value) => (/seconds|megabytes|timestamp/i.test(key) ? undefined : value),
    1,
  );
  return {
    report,
    outcome: `${kind} ${JSON.stringify(report.anySize) ?? ""}`.trim(),
    isDecided: kind !== "incomplete",
    output: `${json}\n${stderr.replace(/[\d.,]+( s\b|\/s| MB)/g, "")}`,
    seconds,
  };
}
