import { basename, dirname } from "node:path";
import { exitCodes } from "../../../commands/answer/exit-code.ts";
import { buildId } from "../../../base/build-id.ts";
import { type Diagnostic, renderDiagnostic } from "../../../core/diagnostic/index.ts";
import { filesOfAnswer, isStopped, readJob, folderReader } from "../../../commands/jobs/job-files.ts";
import { runJob, sentenceOf } from "../../../commands/jobs/run-job.ts";
import type { Settings } from "../settings.ts";
import type { Signals } from "../signals.ts";
import type { Terminal } from "../terminal.ts";
import { resultsFolder, writeInto } from "../write-files.ts";
import { repeatEvery } from "../../../runtime/clock.ts";

/** The interval at which a job checks whether another one has found an error. */
const pollSeconds = 0.5;

/**
 * Runs `talus run-job`: runs a job, writes the answer next to it, and returns the exit code. The jobs of a folder
 * communicate only through files: one that finds an error writes a stop file, for which the others poll.
 */
export async function runJobFile({ paths, json }: Settings, terminal: Terminal, signals: Signals): Promise<number> {
  const [path] = paths;
  const folder = dirname(path);
  const name = basename(path);
  const reportError = (error: Diagnostic): void =>
    terminal.tell(`${renderDiagnostic(error, new Map(), { color: terminal.errorColor })}\n`);
  const report = (text: string): void =>
    terminal.print(json ? `${JSON.stringify({ job: name, answer: text })}\n` : `${name}: ${text}\n`);

  const jobOrError = readJob(name, folderReader(folder));
  if ("code" in jobOrError) {
    reportError(jobOrError);
    return exitCodes.usage.code;
  }
  const { job, bundle } = jobOrError;
  if (job.build !== buildId)
    terminal.tell(`${name} was created by Talus ${job.build ?? job.talus}; this result comes from ${buildId}.\n`);

  const cancellation = new AbortController();
  const poll = (): void => {
    if (signals.soon.aborted || isStopped(name, job, folderReader(folder))) cancellation.abort();
  };
  poll();
  signals.soon.addEventListener("abort", poll, { once: true });
  const stopPolling = repeatEvery(pollSeconds, poll);
  const answer = await runJob(job, bundle, cancellation.signal);
  stopPolling();
  if (cancellation.signal.aborted) {
    report(signals.soon.aborted ? "Interrupted." : "Cancelled: another job found an error.");
    return signals.soon.aborted ? exitCodes.unknown.code : exitCodes.ok.code;
  }

  const writeError = writeInto(folder, filesOfAnswer(name, job, answer), resultsFolder, reportError);
  if (writeError !== null) reportError(writeError);
  report(sentenceOf(answer));
  return writeError === null ? exitCodes.ok.code : exitCodes.usage.code;
}
