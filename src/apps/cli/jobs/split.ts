import { exitCodeOfErrors, exitCodes } from "../../../commands/answer/exit-code.ts";
import { type Diagnostic, hasErrors, renderDiagnostics, type Sources } from "../../../core/diagnostic/index.ts";
import type { OutFile } from "../../../commands/report/index.ts";
import { continueRun, diagnoseSplit, splitRun } from "../../../commands/jobs/split-run.ts";
import { diskHost } from "../../../frontend/model/disk-host.ts";
import { readSpec } from "../../../commands/api/read-spec.ts";
import { folderReader, obsoleteFiles } from "../../../commands/jobs/job-files.ts";
import type { Settings } from "../settings.ts";
import type { Terminal } from "../terminal.ts";
import { type OnBackup, removeFiles, resultsFolder, writeInto } from "../write-files.ts";
import { packedFiles } from "../../../commands/jobs/bundle.ts";

/** Runs `talus split`: writes the jobs of a check, and returns the exit code. */
export async function split(settings: Settings, terminal: Terminal): Promise<number> {
  const { request, sweep } = settings;
  if (settings.options.continue === true) return repeatTimedOutJobs(settings, terminal);
  const { model, options } = await readSpec(request, diskHost(), { options: settings.options });
  const diagnostics = diagnoseSplit(model, options);
  printDiagnostics(terminal, diagnostics, model.sources);
  if (hasErrors(diagnostics)) return exitCodeOfErrors(diagnostics);
  const files = splitRun(model, options, sweep);
  // the files of an earlier split are removed only after the new ones are written
  const obsolete = obsoleteFiles(folderReader(settings.paths[0]), files);
  return writeJobs(files, settings, terminal, packedFiles(model), obsolete);
}

/** Runs `talus split --continue`: repeats the jobs that have timed out. */
function repeatTimedOutJobs(settings: Settings, terminal: Terminal): number {
  const filesOrError = continueRun(folderReader(settings.paths[0]));
  if (!("code" in filesOrError)) return writeJobs(filesOrError, settings, terminal);
  printDiagnostics(terminal, [filesOrError]);
  return exitCodes.usage.code;
}

/** Writes the files, prints a summary, and returns the exit code. `packed` names the source files in the bundle. */
function writeJobs(
  files: readonly OutFile[],
  { paths: [folder], json }: Settings,
  terminal: Terminal,
  packed?: readonly string[],
  obsolete: readonly string[] = [],
): number {
  const onBackup: OnBackup = (note) => printDiagnostics(terminal, [note]);
  const writeError = writeInto(folder, files, resultsFolder, onBackup) ?? removeFiles(folder, obsolete, onBackup);
  if (writeError !== null) {
    printDiagnostics(terminal, [writeError]);
    return exitCodes.usage.code;
  }
  const jobs = files.map(({ name }) => name).filter((name) => name.startsWith("job-"));
  if (json) {
    terminal.print(`${JSON.stringify({ folder, jobs: jobs.length, names: jobs, packed })}\n`);
  } else {
    terminal.print(`${wroteJobsText(jobs, folder)}\n`);
    if (packed !== undefined) terminal.print(`Packed: ${packed.join(", ")}\n`);
  }
  return exitCodes.ok.code;
}

function wroteJobsText(jobs: readonly string[], folder: string): string {
  if (jobs.length === 0) return "No job timed out.";
  if (jobs.length === 1) return `Wrote 1 job to ${folder}: ${jobs[0]}`;
  return `Wrote ${jobs.length} jobs to ${folder}: ${jobs[0]} to ${jobs.at(-1)}`;
}

function printDiagnostics(terminal: Terminal, diagnostics: readonly Diagnostic[], sources: Sources = new Map()): void {
  if (diagnostics.length > 0)
    terminal.tell(
      `${renderDiagnostics(diagnostics, sources, { color: terminal.errorColor, width: terminal.width })}\n`,
    );
}
