import { dirname } from "node:path";
import { writeAtomically, writeFailure } from "../../base/write-file.node.ts";
import { type Diagnostic, renderDiagnostic } from "../../core/diagnostic/index.ts";
import { recordGenerated } from "./generated-files.ts";
import { keepBackup, mayBeUsers, prepareDirectory } from "./write-files.ts";

/** A file that another tool's command line asks for could not be written. */
export class OutputError extends Error {}

/** Creates the directory of a file. Throws `OutputError`. */
export function prepareOutput(path: string): void {
  const failure = prepareDirectory(dirname(path));
  if (failure !== null) throw new OutputError(failure.message);
}

/** Writes the parts as one file, atomically, without holding them all in memory. A file that may hold a user's
 *  text is backed up first. Throws `OutputError`. */
export function writeOutput(path: string, parts: Iterable<string>): void {
  prepareOutput(path);
  try {
    if (mayBeUsers(path)) keepBackup(path, tell);
    writeAtomically(path, blocks(parts));
    recordGenerated(path);
  } catch (error) {
    throw new OutputError(`cannot write ${path}: ${writeFailure(error)}`);
  }
}

/** The note goes to stderr, since programs parse the stdout of these tools. */
const tell = (note: Diagnostic): void =>
  void process.stderr.write(`${renderDiagnostic(note, new Map(), { color: false })}\n`);

const blockCharacters = 1 << 16;

/** Joins small parts into blocks of at least `blockCharacters`, to save system calls. */
function* blocks(parts: Iterable<string>): Generator<Uint8Array> {
  let block = "";
  for (const part of parts) {
    block += part;
    if (block.length < blockCharacters) continue;
    yield Buffer.from(block);
    block = "";
  }
  yield Buffer.from(block);
}
