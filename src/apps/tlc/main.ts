// `talus tlc`: TLC's command line, output and exit codes over `explore` and `simulate`. This process reads the
// arguments and prints; `run-tlc.ts` does the rest in a supervised one.
import { exitCodes } from "../../commands/answer/exit-code.ts";
import { whyUnknown } from "../../commands/answer/headline.ts";
import { version } from "../../commands/report/version.ts";
import { finishedMessage, type TlcMessage, tlcText } from "../../core/trace/tlc-message.ts";
import { processStart } from "../../runtime/clock.ts";
import { cutCauses } from "../../runtime/cut-causes.ts";
import { supervise } from "../../runtime/supervise.node.ts";
import { tuning } from "../../runtime/tuning.ts";
import type { DropInMain } from "../cli/drop-ins.ts";
import type { Terminal } from "../cli/terminal.ts";
import { UsageError } from "../cli/usage-error.ts";
import { readTlcArguments } from "./arguments.ts";
import { tlcHelp } from "./flags.ts";
import { messageCodes } from "./message-codes.ts";
import { type Replacement, replaceTool } from "./other-tools.ts";

/** TLC's exit code for a wrong command line. */
const usageCode = 1;

/** Runs a command line of TLC, SANY or the PlusCal translator, and returns its exit code. */
export const main: DropInMain = async (args, terminal, signals, talus) => {
  const print = (message: TlcMessage): void => terminal.print(tlcText(message, args.includes("-tool")));
  try {
    const replacement = replaceTool(args, process.env);
    if (replacement !== null) return await runReplacement(replacement, terminal, talus);
    const request = readTlcArguments(args, process.env);
    if (typeof request === "string") {
      terminal.print(request === "help" ? tlcHelp() : `talus ${version}\n`);
      return exitCodes.ok.code;
    }
    const mayCheckpoint = ["checkpoint", "metadir", "recover"].some((flag) => request.flags.has(flag));
    const ending = await supervise<string, number>("tlc-worker", request, {
      ...signals,
      megabytes: null,
      timeoutSeconds: request.timeoutSeconds ?? null,
      ...(mayCheckpoint ? { graceSeconds: tuning.disk.graceSeconds } : {}),
      onEvent: terminal.print,
    });
    if (ending.kind === "done") return ending.result;
    const text = `Unknown: ${whyUnknown(cutCauses[ending.reason])}.`;
    const isStopped = ending.reason === "timeout" || ending.reason === "interrupted"; // no error, as in TLC
    print({ code: messageCodes.general, ...(isStopped ? {} : { kind: "error" }), text });
    print(finishedMessage(new Date(processStart()), new Date()));
    return exitCodes.unknown.code;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const text = error.hint === null ? error.message : `${error.message}\n  hint: ${error.hint}`;
    print({ code: messageCodes.wrongCommandLine, kind: "error", text });
    return usageCode;
  }
};

/** Runs the commands that stand in for SANY or the translator, and returns the worst exit code. */
async function runReplacement(
  { commands, libraries, note }: Replacement,
  terminal: Terminal,
  talus: Parameters<DropInMain>[3],
): Promise<number> {
  if (note !== null) terminal.tell(`${note}\n`);
  let worst = 0;
  for (const command of commands) {
    const [name, spec] = command;
    const code = await talus(command);
    worst = Math.max(worst, code);
    if (name !== "parse" || code !== exitCodes.spec.code) continue;
    // loaded only now, since this process does not need the parser otherwise
    const { sanyErrorsOf } = await import("./sany-errors.ts");
    terminal.print(sanyErrorsOf({ spec, libraries }));
  }
  return worst;
}
