import { mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { writeAtomically } from "./write-file.node.ts";

/** The files that one folder of the cache keeps. */
const maxEntries = 32;

/** Returns the path of a folder in the user's cache directory. Throws if the user has no home directory; env-paths
 *  would throw when it is loaded, so that such a user could not start Talus. */
export function cacheFolder(name: string): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  return join(XDG_CACHE_HOME || LOCALAPPDATA || join(homedir(), ".cache"), "talus", name);
}

/** Replaces a file of a `cacheFolder` in one step, and removes the oldest files beside it. Throws on failure. */
export function storeInCache(path: string, content: string | Uint8Array): void {
  const folder = dirname(path);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeAtomically(path, content, "private");
  const entries = readdirSync(folder).map((name) => ({ name, time: statSync(join(folder, name)).mtimeMs }));
  for (const { name } of entries.sort((a, b) => b.time - a.time).slice(maxEntries)) rmSync(join(folder, name));
}
