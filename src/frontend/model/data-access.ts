// Limits the files and environment variables that a spec can read through operators such as JsonDeserialize and IOEnv.
// The MCP server sets a limit, because it checks specs on behalf of a client.
import { realpathSync } from "node:fs";
import { dirname, isAbsolute, relative, sep } from "node:path";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import type { DataRestriction } from "../module/loaded.ts";

/** The data that the expressions of a spec may read. */
export interface DataAccess {
  readonly folders: readonly string[];
  readonly environment: boolean;
}

/** The limit is kept in Node's environment data, which every new worker thread inherits. */
const key = "talus.dataAccess";

/** Restricts every later `diskHost` of this thread, and of all threads that it starts, so no engine can omit it. */
export function restrictDataAccess(access: DataAccess): void {
  setEnvironmentData(key, JSON.stringify(access));
}

/** Returns the restriction of this thread, if it has one. Paths are compared after resolving symbolic links. */
export function dataRestriction(): DataRestriction | undefined {
  const stored = getEnvironmentData(key);
  if (typeof stored !== "string") return undefined;
  const access: DataAccess = JSON.parse(stored);
  const folders = access.folders.flatMap((folder) => realPath(folder) ?? []);
  const environmentRefusal = access.environment
    ? null
    : "reading environment variables is not allowed; `talus mcp --allow-env` allows it";
  const fileRefusal = (path: string): string | null => {
    const real = nearestExisting(path);
    if (real === null || !folders.some((folder) => isBelow(real, folder)))
      return `the file "${path}" is outside the allowed folders; \`talus mcp --allow-read DIR\` adds one`;
    // on Linux, this file holds the environment
    return /^\/proc\/.*\/environ$/.test(real) ? environmentRefusal : null;
  };
  return { file: fileRefusal, environment: environmentRefusal };
}

function realPath(path: string): string | null {
  try {
    return realpathSync.native(path);
  } catch {
    return null;
  }
}

/** Returns the real path of the file or, if it does not exist, of its nearest ancestor that does. */
function nearestExisting(path: string): string | null {
  return realPath(path) ?? (dirname(path) === path ? null : nearestExisting(dirname(path)));
}

function isBelow(path: string, folder: string): boolean {
  const between = relative(folder, path);
  return between.split(sep)[0] !== ".." && !isAbsolute(between);
}
