import { mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { threadId } from "node:worker_threads";

/** The files that one folder of the cache keeps. */
const maxEntries = 32;

/** Returns the path of a folder in the user's cache directory. Throws if the user has no home directory. */
export function cacheFolder(name: string): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  return join(XDG_CACHE_HOME || LOCALAPPDATA || join(homedir(), ".cache"), "talus", name);
}

/** Replaces a file of a `cacheFolder` in one step, and removes the oldest files beside it. Throws on failure. */
export function storeInCache(path: string, content: string | Uint8Array): void {
  const folder = dirname(path);
  const partial = `${path}.${process.pid}.${threadId}`;
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  try {
    writeFileSync(partial, content, { mode: 0o600, flag: "wx" });
    renameSync(partial, path);
  } finally {
    rmSync(partial, { force: true });
  }
  const entries = readdirSync(folder).map((name) => ({ name, time: statSync(join(folder, name)).mtimeMs }));
  for (const { name } of entries.sort((a, b) => b.time - a.time).slice(maxEntries)) rmSync(join(folder, name));
}
