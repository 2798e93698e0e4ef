import { type Dirent, readdirSync, statSync } from "node:fs";
import { isAbsolute, posix, relative, resolve } from "node:path";

/** Whether models are looked for below this entry: any folder but hidden ones and installed packages. */
export const isSearched = (entry: Dirent): boolean => entry.isDirectory() && !/^(?:\.|node_modules$)/.test(entry.name);

/** Names of folders that tools usually write. */
export const isToolFolder = (name: string): boolean => /^(?:\..*|node_modules|states|dist|build|target)$/.test(name);

/** The files in a folder and below it, sorted, as paths that begin with that of the folder. Links to folders are not
 *  followed, and folders that cannot be read are left out. */
export function filesBelow(folder: string, { deep }: { readonly deep: boolean }): readonly string[] {
  return entriesOf(folder)
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (!entry.isDirectory()) return [path];
      return deep && isSearched(entry) ? filesBelow(path, { deep }) : [];
    })
    .sort();
}

/** What is in a folder; nothing where it cannot be read. */
export function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder === "" ? "." : folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** The file or folder at a path; null if there is none. */
export function kindOf(path: string): "file" | "folder" | null {
  const found = statSync(path === "" ? "." : path, { throwIfNoEntry: false });
  return found === undefined ? null : found.isDirectory() ? "folder" : "file";
}

/** The folders around a path up to the root of the file system, the nearest first, as `canonical` paths. */
export function foldersAround(path: string): readonly string[] {
  const folder = canonical(posix.join(path, ".."));
  return resolve(path, "..") === resolve(path) ? [] : [folder, ...foldersAround(folder)];
}

/** The shortest spelling of a path, with slashes: in `specs`, `../specs/A.cfg` is `A.cfg` and `.` is "". An absolute path
 *  stays absolute unless `asRelative`. */
export function canonical(path: string, asRelative = !isAbsolute(path)): string {
  return (asRelative ? relative("", path) : resolve(path)).replaceAll("\\", "/");
}

/** Whether `path` is `folder` or lies below it. */
export function contains(folder: string, path: string): boolean {
  const route = relative(folder, path);
  return route.split(/[/\\]/)[0] !== ".." && !isAbsolute(route);
}

/** The folder that a path is in; "" is the present one. */
export function folderOf(path: string): string {
  const folder = posix.dirname(path);
  return folder === "." ? "" : folder;
}
