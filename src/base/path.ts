// Paths as texts, with slashes or backslashes: enough to find one file beside another, on a disk or in a page.

/** The folder of a path without the last slash; "" for a plain name, "/" for a file of the root. */
export function directoryOf(path: string): string {
  const slash = lastSlash(path);
  return slash === 0 ? "/" : path.slice(0, Math.max(slash, 0));
}

/** The last part of a path. */
export function fileName(path: string): string {
  return path.slice(lastSlash(path) + 1);
}

/** The path of a file in a directory. */
export function inDirectory(directory: string, name: string): string {
  return directory === "" ? name : `${directory.replace(/[\\/]$/, "")}/${name}`;
}

/** Whether the path starts at the working directory. */
export function isRelative(path: string): boolean {
  return !/^(?:[\\/]|[A-Za-z]:)/.test(path);
}

const lastSlash = (path: string): number => Math.max(path.lastIndexOf("/"), path.lastIndexOf("\\"));

/** Whether a spec is written in Quint, or is the output of its compiler. */
export const isQuintSpec = (path: string): boolean => /\.(?:qnt|json)$/.test(path);
