import { closeSync, constants, lstatSync, mkdirSync, openSync, realpathSync, writeFileSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import type { FileWrite } from "../../core/outside/outside.ts";
import type { FileHost } from "../module/loaded.ts";
import { readText } from "./read-text.ts";

/**
 * Returns a host on which JsonSerialize, CSVWrite and their relatives write files below `folders`, after symbolic links
 * are resolved. Any other write is an evaluation error. Only `explore` and `simulate` support such a model.
 */
export function writingHost(host: FileHost, folders: readonly string[]): FileHost {
  const targets = new Map<string, string>(); // from a path in the spec to the real path that was checked
  const failures = new Map<string, string>(); // from a failed write, as JSON, to the reason
  const write = (file: FileWrite): void => {
    const target = targets.get(file.path) ?? prepare(file.path, folders);
    targets.set(file.path, target);
    const openFlags = file.options.reduce((all, option) => all | (flags[option] ?? 0), constants.O_WRONLY);
    const descriptor = openSync(target, openFlags);
    try {
      writeFileSync(descriptor, file.text);
    } finally {
      closeSync(descriptor);
    }
  };
  return {
    ...host,
    // a file that the spec has written is read from the disk, so that its latest text is seen
    read: (path) => (targets.has(path) ? readText(path).text : host.read(path)),
    // Returns the reason for a failure, or null. The replay of a trace writes nothing, but repeats the failures.
    write: (file, isReplay) => {
      // keyed by the text too, so that a replay fails at the same call and not at an earlier one that succeeded
      const key = (): string => JSON.stringify(file);
      if (isReplay) return failures.size === 0 ? null : (failures.get(key()) ?? null);
      try {
        write(file);
        return null;
      } catch (error) {
        const reason = `cannot write the file "${file.path}": ${error instanceof Error ? error.message : error}`;
        failures.set(key(), reason);
        return reason;
      }
    },
  };
}

/** The flags of `open` for Java's StandardOpenOption. The other options have no effect. */
const flags: Readonly<Partial<Record<string, number>>> = {
  CREATE: constants.O_CREAT,
  CREATE_NEW: constants.O_CREAT | constants.O_EXCL,
  APPEND: constants.O_APPEND,
  TRUNCATE_EXISTING: constants.O_TRUNC,
};

/** Returns the real path and creates its directory; throws if the path is not allowed. */
function prepare(path: string, folders: readonly string[]): string {
  const target = realPath(resolve(path));
  const parts = folders
    .map((folder) => relative(realPath(resolve(folder)), target))
    .find((inside) => !isAbsolute(inside) && inside.split(sep)[0] !== "..")
    ?.split(sep);
  if (parts === undefined)
    throw new Error(`it is outside ${folders.map((folder) => resolve(folder)).join(", ")}; see --allow-write`);
  // Git runs the programs that its hooks and its configuration name
  if (parts.some((part) => part.toLowerCase() === ".git")) throw new Error("it belongs to Git");
  mkdirSync(dirname(target), { recursive: true });
  return target;
}

/** Resolves the links in the part of the path that exists. Throws for a dangling link. */
function realPath(path: string): string {
  const exists = lstatSync(path, { throwIfNoEntry: false }) !== undefined || dirname(path) === path;
  return exists ? realpathSync(path) : join(realPath(dirname(path)), basename(path));
}
