import { appendFileSync, readFileSync, statSync } from "node:fs";
import { basename, dirname } from "node:path";
import { type Diagnostic, hasErrors, renderDiagnostic, renderDiagnostics } from "../../core/diagnostic/index.ts";
import { exitCodes } from "../../commands/answer/index.ts";
import {
  afterUpdate,
  allWarnings,
  exitCodeOfSuite,
  githubAnnotations,
  junitXml,
  markdownSummary,
  recordedFiles,
  type Suite,
  suiteFiles,
  suiteJson,
  suiteText,
  testModels,
  type Tested,
} from "../../commands/suite/index.ts";
import type { Settings } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";
import { type WatchedFiles, watchFiles } from "./watch-files.ts";
import { type OnBackup, resultsFolder, writeInto } from "./write-files.ts";

/** The cache of earlier results, in `resultsFolder`. */
const resultsFile = "results.json";

/**
 * Runs `talus test`: checks the models, prints and writes the results, and returns the exit code. With `--watch` it
 * repeats that after each change, until it is interrupted.
 */
export async function runTests(settings: Settings, terminal: Terminal, signals: Signals): Promise<number> {
  const run = (files?: WatchedFiles): Promise<number> => runOnce(settings, terminal, signals, files);
  if (settings.watch) return watchFiles(() => suiteFiles(settings.paths), terminal, signals.soon, run);
  const code = await run();
  process.exitCode = code; // tells the signal listener that the result is printed
  return code;
}

async function runOnce(
  settings: Settings,
  terminal: Terminal,
  signals: Signals,
  files?: WatchedFiles,
): Promise<number> {
  const { paths, request, options, json, quiet, fresh } = settings;
  const progress = json || quiet ? null : progressOn(terminal);
  const cachedResults = fresh ? null : textOf(`${resultsFolder}/${resultsFile}`);
  let cacheErrors: readonly Diagnostic[] = [];
  const suite = await testModels({
    ...options,
    paths,
    libraries: request.libraries,
    pluscal: request.pluscal,
    adoptsConfigs: settings.update,
    ...(cachedResults === null ? {} : { results: cachedResults }),
    signal: signals.soon,
    onResults: (text) => {
      cacheErrors = [writeInto(resultsFolder, [{ name: resultsFile, text, isStore: true }]) ?? []].flat();
    },
    onTested: (model, count) => progress?.report(model, count),
    onInput: (path, stamp) => files?.add(path, stamp),
  });
  progress?.end();
  if (hasErrors(suite.diagnostics)) return reportInvalidSuite(suite, settings, terminal);

  const recorded = settings.update ? record(suite, files) : null;
  const shown = recorded?.suite ?? suite;
  const errors = [...(recorded?.errors ?? []), ...writeReports(shown, settings, terminal), ...cacheErrors];
  if (json) terminal.print(`${JSON.stringify(suiteJson(shown))}\n`);
  else terminal.print(suiteText(shown, { color: terminal.color, brief: quiet }) + (recorded?.text ?? ""));
  for (const diagnostic of [...(json ? [] : allWarnings(shown)), ...errors])
    terminal.tell(`${renderDiagnostic(diagnostic, suite.sources, { color: terminal.errorColor })}\n`);
  return errors.length > 0 ? exitCodes.usage.code : exitCodeOfSuite(shown);
}

/** Reports invalid expectations, which prevent any model from being checked, and returns the exit code. */
function reportInvalidSuite(suite: Suite, { json }: Settings, terminal: Terminal): number {
  if (json) {
    terminal.print(`${JSON.stringify(suiteJson(suite))}\n`);
  } else {
    const style = { color: terminal.errorColor, width: terminal.width };
    terminal.tell(`${renderDiagnostics([...suite.diagnostics, ...allWarnings(suite)], suite.sources, style)}\n`);
  }
  return exitCodeOfSuite(suite);
}

/** Writes the reports for CI. Returns a diagnostic if one could not be written. */
function writeReports(suite: Suite, { junit, json }: Settings, terminal: Terminal): readonly Diagnostic[] {
  const { GITHUB_ACTIONS, GITHUB_STEP_SUMMARY, GITHUB_WORKSPACE } = process.env;
  if (GITHUB_ACTIONS === "true" && !json) terminal.printCommands(githubAnnotations(suite, GITHUB_WORKSPACE));
  if (GITHUB_STEP_SUMMARY !== undefined && GITHUB_STEP_SUMMARY !== "") appendSummary(GITHUB_STEP_SUMMARY, suite);
  if (junit === null) return [];
  const tell: OnBackup = (note) =>
    terminal.tell(`${renderDiagnostic(note, new Map(), { color: terminal.errorColor })}\n`);
  const error = writeInto(dirname(junit), [{ name: basename(junit), text: junitXml(suite) }], resultsFolder, tell);
  return error === null ? [] : [error];
}

/** Appends to the summary file that the CI provides. A failure is ignored, since the results do not depend on it. */
function appendSummary(path: string, suite: Suite): void {
  try {
    appendFileSync(path, markdownSummary(suite, statSync(path, { throwIfNoEntry: false })?.size));
  } catch {
    // a summary is only for people
  }
}

/**
 * Records the results as the new expectations. Returns the updated suite, in which only the models that could not be
 * recorded still fail.
 */
function record(
  suite: Suite,
  watched?: WatchedFiles,
): {
  readonly suite: Suite;
  readonly text: string;
  readonly errors: readonly Diagnostic[];
} {
  const files = recordedFiles(suite);
  const lines = files.map(
    ({ path, changed }) => `Updated ${path}: ${changed.length} ${changed.length === 1 ? "model" : "models"}\n`,
  );
  return {
    suite: { ...suite, models: suite.models.map(afterUpdate) },
    text: lines.length === 0 ? "Nothing to update: all results are as expected.\n" : lines.join(""),
    errors: files.flatMap(({ path, text }) => {
      const error = writeInto(dirname(path), [{ name: basename(path), text, isUserFile: true }]);
      watched?.add(path, "");
      watched?.accept(path);
      return error ?? [];
    }),
  };
}

function textOf(path: string): string | null {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return null;
  }
}

/**
 * Returns a progress display: one updating line on a terminal, and otherwise a line for each model that was checked.
 */
function progressOn(terminal: Terminal): { report(model: Tested, count: number): void; end(): void } {
  let done = 0;
  return {
    report({ config, status, isKnown }, count) {
      done++;
      const line = `${done} of ${count}: ${config} ${status}`;
      if (terminal.live) terminal.overwrite(line.slice(0, terminal.width - 1));
      else if (!isKnown) terminal.tell(`${line}\n`);
    },
    end: () => {
      if (terminal.live) terminal.overwrite("");
    },
  };
}
