// `talus quint`: the command line, output and exit codes of `quint verify`. Other subcommands go to the user's Quint.
// This process reads the arguments and prints; `run-verify.ts` does the rest in a supervised one.
import { constants } from "node:os";
import { spawn } from "cross-spawn";
import { whyUnknown } from "../../commands/answer/headline.ts";
import { cutCauses } from "../../runtime/cut-causes.ts";
import { supervise } from "../../runtime/supervise.node.ts";
import type { DropInMain } from "../cli/drop-ins.ts";
import type { Signals } from "../cli/signals.ts";
import type { Terminal } from "../cli/terminal.ts";
import { UsageError } from "../cli/usage-error.ts";
import { OutputError, writeOutput } from "../cli/write-output.ts";
import { quintHelp, readQuintArguments, type VerifyRequest } from "./arguments.ts";
import { readMbtArguments } from "./mbt-arguments.ts";
import type { MbtResult } from "./run-mbt.ts";
import type { Report } from "./verify-steps.ts";

/** Quint has one exit code for violations and for all errors. */
const failureCode = 1;

/** Runs a Quint command line, and returns Quint's exit code. */
export const main: DropInMain = async (args, terminal, signals) => {
  try {
    if (process.env.TALUS_QUINT_CONNECT !== undefined) return await standIn(args, terminal, signals);
    const request = readQuintArguments(args, terminal.columns());
    if (request === "other") return await forward(args, signals);
    if (request !== "help") return await verify(request, terminal, signals);
    terminal.print(quintHelp());
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof OutputError)) throw error;
    const hint = error instanceof UsageError && error.hint !== null ? `  hint: ${error.hint}\n` : "";
    terminal.tell(`error: ${error.message}\n${hint}`);
    return failureCode;
  }
};

async function verify(request: VerifyRequest, terminal: Terminal, signals: Signals): Promise<number> {
  const supervision = { ...signals, megabytes: null, timeoutSeconds: null, onEvent: terminal.print };
  const ending = await supervise<string, Report>("quint-worker", request, supervision);
  const report: Report =
    ending.kind === "done"
      ? ending.result
      : { status: "failure", message: `Unknown: ${whyUnknown(cutCauses[ending.reason])}.` };
  const { warnings = [], errors = [], message } = report;
  if (request.out === undefined) {
    const lines = [...warnings, ...errors, ...(message === undefined ? [] : [`error: ${message}`])];
    for (const line of lines) terminal.tell(`${line}\n`);
  } else writeOutput(request.out, [reportJson(report)]);
  return report.status === "ok" || report.status === "observed" ? 0 : failureCode;
}

/** Runs a command line of `bin/quint-connect/quint`, which leaves everything but `run --mbt` to Quint. */
async function standIn(args: readonly string[], terminal: Terminal, signals: Signals): Promise<number> {
  const request = readMbtArguments(args);
  if (request === null) return forward(args, signals);
  const supervision = { ...signals, megabytes: null, timeoutSeconds: null, onEvent: terminal.print };
  const ending = await supervise<string, MbtResult>("quint-worker", request, supervision);
  const { traces, failure }: MbtResult =
    ending.kind === "done" ? ending.result : { traces: [], failure: `error: ${whyUnknown(cutCauses[ending.reason])}` };
  for (const [i, text] of traces.entries()) writeOutput(request.outItf.replaceAll("{seq}", `${i}`), [text]);
  if (failure !== null) terminal.tell(`${failure}\n`);
  return failure === null ? 0 : failureCode;
}

/** Returns the file of `--out`, whose integers may have any number of digits. */
function reportJson({ warnings = [], errors = [], ...report }: Report): string {
  const entry = (explanation: string): object => ({ explanation, locs: [] });
  const json = { stage: "verifying", warnings: warnings.map(entry), errors: errors.map(entry), ...report };
  return JSON.stringify(json).replaceAll(/("kind":"int","value":)"(-?\d+)"/g, "$1$2");
}

/** Runs the `quint` on the PATH with this process's streams, and returns its exit code. */
function forward(words: readonly string[], { soon, now }: Signals): Promise<number> {
  if (process.env.TALUS_CALLS_QUINT !== undefined)
    throw new UsageError("the `quint` on the PATH is Talus itself", "Talus needs Quint's compiler under that name");
  const child = spawn("quint", words, {
    stdio: "inherit",
    windowsHide: true,
    env: { ...process.env, TALUS_CALLS_QUINT: "1" },
  });
  soon.addEventListener("abort", () => child.kill());
  now.addEventListener("abort", () => child.kill("SIGKILL"));
  return new Promise((resolve, reject) => {
    const hint = "install it with `npm install -g @informalsystems/quint`";
    child.on("error", ({ message }) => reject(new UsageError(`cannot run \`quint\`: ${message}`, hint)));
    child.on("close", (code, signal) =>
      resolve(signal === null ? (code ?? failureCode) : 128 + constants.signals[signal]),
    );
  });
}
