import { dirname } from "node:path";
import { writeAtomically, writeFailure } from "../../base/write-file.node.ts";
import { prepareDirectory } from "./write-files.ts";

/** A file that another tool's command line asks for could not be written. */
export class OutputError extends Error {}

/** Creates the directory of a file. Throws `OutputError`. */
export function prepareOutput(path: string): void {
  const failure = prepareDirectory(dirname(path));
  if (failure !== null) throw new OutputError(failure.message);
}

/** Writes the parts as one file, atomically, without holding them all in memory. Throws `OutputError`. */
export function writeOutput(path: string, parts: Iterable<string>): void {
  prepareOutput(path);
  try {
    writeAtomically(path, blocks(parts));
  } catch (error) {
    throw new OutputError(`cannot write ${path}: ${writeFailure(error)}`);
  }
}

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
