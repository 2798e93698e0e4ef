import { mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { writeAtomically, writeFailure } from "../../base/write-file.node.ts";
import { maxBytes } from "../stages/hints/print-hints.ts";
import type { HintStore } from "../task/hints.ts";

export type { HintStore };

/** Returns a store that keeps hints in a file, as `--hints` does. The first run creates the file and its folder. */
export function hintsInFile(path: string): HintStore {
  const read = (): string | null => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return null;
    if (!stats.isFile()) throw new Error("it is not a regular file");
    if (stats.size > maxBytes) throw new Error(`it is larger than ${maxBytes / 1e6} MB`);
    return readFileSync(path, "utf8");
  };
  const write = (text: string): void => {
    try {
      mkdirSync(dirname(path), { recursive: true });
      writeAtomically(path, text);
    } catch (cause) {
      throw new Error(writeFailure(cause), { cause });
    }
  };
  return { name: path, read, write };
}

/** Returns a store that keeps hints in memory, for the runs that it is passed to. */
export function hintsInMemory(): HintStore {
  let stored: string | null = null;
  return { name: "memory", read: () => stored, write: (text) => void (stored = text) };
}
