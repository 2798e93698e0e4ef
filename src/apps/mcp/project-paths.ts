import { accessSync, constants, existsSync, realpathSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { resultsFolder } from "../cli/write-files.ts";

/** Returns the path of an input file: relative to the working directory if it is there, else below the first of the
 *  client's roots that has it. */
export function locate(path: string, roots: readonly string[]): string {
  if (path === "" || existsSync(path)) return path;
  return roots.map((root) => resolve(root, path)).find((candidate) => existsSync(candidate)) ?? path;
}

/** Returns the first writable `resultsFolder` of the working directory and the client's roots. */
export function resultsFolderIn(roots: readonly string[]): string {
  const bases = [...withoutDiskRoots(["."]), ...roots];
  return join(bases.find(canKeepResults) ?? ".", resultsFolder);
}

function canKeepResults(base: string): boolean {
  const folder = join(base, resultsFolder);
  try {
    accessSync(`${existsSync(folder) ? folder : base}${sep}`, constants.W_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Drops file system roots. Some clients start their servers in `/`, which does not permit reading the whole disk. */
export function withoutDiskRoots(folders: readonly string[]): readonly string[] {
  return folders.filter((folder) => {
    const real = existsSync(folder) ? realpathSync.native(folder) : resolve(folder);
    return dirname(real) !== real;
  });
}
