// File system helpers of `talus test`: listing folders, and comparing paths.
import { type Dirent, readdirSync, statSync } from "node:fs";
import { isAbsolute, posix, relative, resolve } from "node:path";

/** Whether to search this entry for models: any folder except hidden ones and `node_modules`. */
export const isSearched = (entry: Dirent): boolean => entry.isDirectory() && !/^(?:\.|node_modules$)/.test(entry.name);

/** Whether a folder with this name is usually written by a tool. */
export const isToolFolder = (name: string): boolean => /^(?:\..*|node_modules|states|dist|build|target)$/.test(name);

/**
 * Lists the files of a folder, recursively if `deep`, as sorted paths that begin with the folder's. Links to folders
 * are not followed, and unreadable folders are skipped. With `fs.globSync`, a pattern would have to repeat `isSearched`,
 * by which `left-out.ts` warns of the other folders.
 */
export function filesBelow(folder: string, { deep }: { readonly deep: boolean }): readonly string[] {
  return entriesOf(folder)
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (!entry.isDirectory()) return [path];
      return deep && isSearched(entry) ? filesBelow(path, { deep }) : [];
    })
    .sort();
}

/** Lists a folder. An unreadable folder counts as empty. */
export function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder === "" ? "." : folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** Returns whether a path is a file or a folder; null if it does not exist. */
export function kindOf(path: string): "file" | "folder" | null {
  const found = statSync(path === "" ? "." : path, { throwIfNoEntry: false });
  if (found === undefined) return null;
  return found.isDirectory() ? "folder" : "file";
}

/** Returns the ancestors of a path as `canonical` paths, from its parent up to the root. */
export function foldersAround(path: string): readonly string[] {
  const folder = canonical(posix.join(path, ".."));
  return resolve(path, "..") === resolve(path) ? [] : [folder, ...foldersAround(folder)];
}

/**
 * Returns the shortest spelling of a path, with slashes: in `specs`, `../specs/A.cfg` is `A.cfg` and `.` is "". An
 * absolute path stays absolute unless `asRelative`.
 */
export function canonical(path: string, asRelative = !isAbsolute(path)): string {
  return (asRelative ? relative("", path) : resolve(path)).replaceAll("\\", "/");
}

/** Whether `path` is `folder` or lies below it. */
export function contains(folder: string, path: string): boolean {
  const route = relative(folder, path);
  return route.split(/[/\\]/)[0] !== ".." && !isAbsolute(route);
}

/** Returns a path's parent folder; "" is the working directory. */
export function folderOf(path: string): string {
  const folder = posix.dirname(path);
  return folder === "." ? "" : folder;
}
