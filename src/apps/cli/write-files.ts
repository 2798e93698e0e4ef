import { accessSync, constants, existsSync, mkdirSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { OutFile } from "../../api/report/index.ts";
import { noSpan } from "../../base/span.ts";
import { type Diagnostic, visible } from "../../core/diagnostic/index.ts";
import { cliDiagnostic } from "./catalogue.ts";
import { editTextFile, writeAtomically, writeFailure } from "../../base/write-file.node.ts";

/** Where Talus keeps results that nobody has named a place for. */
export const resultsFolder = ".talus";

/** Writes files into a directory, which is made where it is missing, each whole or not at all. Git is told to ignore
 *  `results`. Comes back with what went wrong (E704). */
export function writeInto(
  directory: string,
  files: readonly OutFile[],
  results: string = resultsFolder,
): Diagnostic | null {
  const isOwn = `${directory}/`.startsWith(`${results}/`);
  return (
    prepareDirectory(directory) ??
    (isOwn ? writeFiles(results, [{ name: ".gitignore", text: "*\n" }]) : null) ??
    writeFiles(directory, files)
  );
}

/** Returns the message for files that were written: `Wrote Lock.cfg`, `Wrote a.txt, b.txt to traces`. */
export function wroteText(directory: string, files: readonly OutFile[]): string {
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

/** Writes every file whole or not at all: under a temporary name first, renamed when its bytes are on the disk. Stops
 *  at the first that fails (E704) and leaves nothing half-written. */
export function writeFiles(directory: string, files: readonly OutFile[]): Diagnostic | null {
  for (const file of files) {
    const path = join(directory, file.name);
    try {
      if (file.isUserFile) editTextFile(path, file.text);
      else writeAtomically(path, bytesOf(file));
    } catch (error) {
      return cliDiagnostic("E704", { path, reason: writeFailure(error) }, noSpan);
    }
  }
  return null;
}

/** A module and its configuration denote strings of the spec, and TLA+ writes a control character as itself; other
 *  files spell it out. */
function bytesOf({ name, text, encoding }: OutFile): Buffer {
  return Buffer.from(encoding !== undefined || /\.(tla|cfg)$/.test(name) ? text : visible(text), encoding ?? "utf8");
}
