import { accessSync, constants, existsSync, lstatSync, mkdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { OutFile } from "../../commands/report/index.ts";
import { noSpan } from "../../base/span.ts";
import { type Diagnostic, visible } from "../../core/diagnostic/index.ts";
import { cliDiagnostic } from "./catalogue.ts";
import { isGenerated, recordGenerated } from "./generated-files.ts";
import { backUp, editTextFile, writeAtomically, writeFailure } from "../../base/write-file.node.ts";
import { encodeLike } from "../../base/encode-like.ts";
import { sealed, sealOf } from "../../base/seal.ts";

/** Where Talus keeps results that nobody has named a place for. */
export const resultsFolder = ".talus";

/** Receives a note for each backup (N719). */
export type OnBackup = (note: Diagnostic) => void;

/** Writes files into a directory, which is made where it is missing, each whole or not at all. Git is told to ignore
 *  `results`. Comes back with what went wrong (E704). */
export function writeInto(
  directory: string,
  files: readonly OutFile[],
  results: string = resultsFolder,
  onBackup?: OnBackup,
): Diagnostic | null {
  const needsGitignore = `${directory}/`.startsWith(`${results}/`) && !existsSync(join(results, ".gitignore"));
  return (
    prepareDirectory(directory) ??
    (needsGitignore ? writeFiles(results, [{ name: ".gitignore", text: "*\n" }]) : null) ??
    writeFiles(directory, files, onBackup)
  );
}

/** Returns the message for files that were written: `Wrote Lock.cfg`, `Wrote a.txt, b.txt to traces`. */
export function wroteText(directory: string, files: readonly Pick<OutFile, "name">[]): string {
  return `Wrote ${files.map(({ name }) => name).join(", ")}${directory === "." ? "" : ` to ${directory}`}`;
}

/** Makes the directory of `--out` where it is missing; a diagnostic (E704) when it cannot be written to. Called before
 *  a long run begins. */
export function prepareDirectory(directory: string): Diagnostic | null {
  try {
    makeDirectory(directory);
    accessSync(directory, constants.W_OK | constants.X_OK);
    return null;
  } catch (error) {
    return cliDiagnostic("E704", { path: directory, reason: writeFailure(error) }, noSpan);
  }
}

/** Makes a directory and those above it. Node's own `recursive` does not return for a path below a file system that
 *  refuses directories. */
function makeDirectory(path: string): void {
  if (existsSync(path) && statSync(path).isDirectory()) return;
  const parent = dirname(resolve(path));
  if (!existsSync(parent)) makeDirectory(parent);
  mkdirSync(path);
}

/** Writes every file whole or not at all: under a temporary name first, renamed when its bytes are on the disk. A file
 *  that may hold a user's text is backed up first. Stops at the first that fails (E704) and leaves nothing half-written. */
export function writeFiles(directory: string, files: readonly OutFile[], onBackup?: OnBackup): Diagnostic | null {
  for (const file of files) {
    const path = join(directory, file.name);
    try {
      if (needsBackup(path, file)) keepBackup(path, onBackup);
      if (file.isUserFile) editTextFile(path, file.text);
      else writeAtomically(path, bytesOf(file));
      if (!file.isUserFile && !file.isStore) recordGenerated(path);
    } catch (error) {
      return cliDiagnostic("E704", { path, reason: writeFailure(error) }, noSpan);
    }
  }
  return null;
}

/** Removes obsolete output, with a backup of each file that may hold a user's text. Stops at the first failure (E704). */
export function removeFiles(directory: string, names: readonly string[], onBackup: OnBackup): Diagnostic | null {
  for (const path of names.map((name) => join(directory, name)))
    try {
      if (mayBeUsers(path)) keepBackup(path, onBackup);
      rmSync(path, { force: true });
    } catch (error) {
      return cliDiagnostic("E704", { path, reason: writeFailure(error) }, noSpan);
    }
  return null;
}

/** Whether there is a file at `path` that Talus has not written, or that was edited since. A link is replaced, not
 *  followed, so it loses no text. */
export function mayBeUsers(path: string): boolean {
  const status = lstatSync(path, { throwIfNoEntry: false });
  return status?.isFile() === true && status.size > 0 && !isGenerated(path);
}

/** Copies a file to a free name. Throws on failure. */
export function keepBackup(path: string, onBackup?: OnBackup): void {
  const backup = backUp(path);
  onBackup?.(cliDiagnostic("N719", { path, backup }, noSpan));
}

const isSource = (name: string): boolean => /\.(tla|cfg)$/.test(name);

/** Whether the file at `path` may hold a user's text that `file` would replace. */
function needsBackup(path: string, file: OutFile): boolean {
  const { text, isUserFile, isStore, replaces } = file;
  const isAtRisk = isUserFile
    ? replaces !== undefined && statSync(path, { throwIfNoEntry: false })?.isFile() === true
    : !isStore && mayBeUsers(path);
  if (!isAtRisk) return false;
  const old = readFileSync(path);
  return !old.equals(bytesOf(file)) && !hasText(old, replaces ?? text) && sealOf(old.toString()) !== "intact";
}

/** Whether these bytes are the text, in any encoding and with any line endings. */
function hasText(bytes: Buffer, text: string): boolean {
  try {
    return encodeLike(bytes, text).equals(bytes);
  } catch {
    return false; // it has a line that the bytes lack
  }
}

/** A module and its configuration denote strings of the spec, and TLA+ writes a control character as itself; other
 *  files spell it out. */
function bytesOf({ name, text, encoding }: OutFile): Buffer {
  if (encoding !== undefined) return Buffer.from(text, encoding);
  return Buffer.from(isSource(name) ? sealed(text) : visible(text));
}
