import { createInterface } from "node:readline";
import { exitCodeOfErrors, exitCodes } from "../../commands/answer/exit-code.ts";
import { type Diagnostic, hasErrors, renderDiagnostics } from "../../core/diagnostic/index.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { pose } from "../../frontend/model/index.ts";
import { valueFlowCatalogue } from "../../frontend/value-flow/catalogue.ts";
import { readSpec } from "../../commands/api/read-spec.ts";
import { answerLines } from "../../commands/api/answer-lines.ts";
import { startLiveRun } from "../../commands/api/logs/live-run.ts";
import { nothingChecked } from "../../commands/api/logs/log-pass.ts";
import type { Settings } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";
import { deadlineIn } from "../../runtime/clock.ts";

/**
 * Runs `talus trace SPEC.tla --stdin`: prints a line of JSON for each log line before it reads the next. Returns the
 * exit code at the end of the input or at the time limit; one rejected line gives the code of a rejected log.
 */
export async function answerInput(settings: Settings, terminal: Terminal, signals: Signals): Promise<number> {
  const { model } = await readSpec(settings.request, diskHost());
  const { diagnostics } = pose(model);
  const report = (shown: readonly Diagnostic[]): void =>
    terminal.tell(`${renderDiagnostics(shown, model.sources, { color: terminal.errorColor })}\n`);
  if (hasErrors(diagnostics)) {
    report(diagnostics);
    return exitCodeOfErrors(diagnostics);
  }
  // the only warnings shown are those about comparisons that can never be true
  const valueWarnings = diagnostics.filter(({ code }) => code in valueFlowCatalogue);
  if (valueWarnings.length > 0) report(valueWarnings);

  const run = startLiveRun(model, settings.options);
  if ("error" in run) {
    terminal.tell(`talus: ${run.error}\n`);
    return run.exitCode;
  }
  const answer = answerLines(run);
  const lines = createInterface({ input: process.stdin });
  const end = endSignal(settings, signals);
  end.addEventListener("abort", () => lines.close(), { once: true });
  let allAccepted = true;
  let checked = 0;
  let skipped = 0;
  for await (const line of lines) {
    const reply = answer(line);
    if (reply === null) continue;
    allAccepted &&= reply.accepted;
    if (reply.skipped) skipped++;
    else checked++;
    for (const warning of reply.warnings ?? []) terminal.tell(`warning ${warning}\n`);
    terminal.print(`${JSON.stringify(reply)}\n`);
  }

  if (!allAccepted) return exitCodes.disagree.code;
  if (end.aborted) return exitCodes.unknown.code;
  const error = checked === 0 ? nothingChecked("-", skipped, run.reader) : run.reader.missingField();
  if (error === null) return exitCodes.ok.code;
  terminal.tell(`talus: ${error.message}\n`);
  return exitCodes.usage.code;
}

/** Returns a signal that aborts at Ctrl-C or at the time limit. */
function endSignal({ options }: Settings, signals: Signals): AbortSignal {
  const expired = new AbortController();
  deadlineIn(options.timeoutSeconds ?? null).onExpiry(() => expired.abort());
  return AbortSignal.any([signals.soon, expired.signal]);
}
