import { createInterface } from "node:readline";
import { exitCodeOfErrors, exitCodes } from "../../answer/exit-code.ts";
import { hasErrors, renderDiagnostics } from "../../core/diagnostic/index.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { pose } from "../../frontend/model/index.ts";
import { valueFlowCatalogue } from "../../frontend/value-flow/catalogue.ts";
import { readSpec } from "../../api/read-spec.ts";
import { answerLines } from "../../api/answer-lines.ts";
import { startLiveRun } from "../../api/logs/live-run.ts";
import { nothingChecked } from "../../api/logs/log-pass.ts";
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
  if (hasErrors(diagnostics)) {
    terminal.tell(`${renderDiagnostics(diagnostics, model.sources, { color: terminal.errorColor })}\n`);
    return exitCodeOfErrors(diagnostics);
  }
  const impossible = diagnostics.filter(({ code }) => code in valueFlowCatalogue);
  if (impossible.length > 0)
    terminal.tell(`${renderDiagnostics(impossible, model.sources, { color: terminal.errorColor })}\n`);
  const run = startLiveRun(model, settings.options);
  if ("error" in run) {
    terminal.tell(`talus: ${run.error}\n`);
    return run.exitCode;
  }
  const answer = answerLines(run);
  const lines = createInterface({ input: process.stdin });
  const expired = new AbortController();
  deadlineIn(settings.options.timeoutSeconds ?? null).onExpiry(() => expired.abort());
  const end = AbortSignal.any([signals.soon, expired.signal]);
  end.addEventListener("abort", () => lines.close(), { once: true });
  let [allAccepted, checked, skipped] = [true, 0, 0];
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
