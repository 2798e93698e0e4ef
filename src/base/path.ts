// Minimal path operations for both slashes and backslashes. They need no `node:path`, so they also work in a browser.
// They keep the spelling of a path. pathe would rewrite its backslashes, and resolve `..`, which is wrong after a link.
import { isWindows } from "./is-windows.ts";

/** Returns the directory without a trailing slash: "" for a bare file name, "/" for a file in the root. */
export function directoryOf(path: string): string {
  const slash = lastSlash(path);
  return slash === 0 ? "/" : path.slice(0, Math.max(slash, 0));
}

/** Returns the last component of a path. */
export function fileName(path: string): string {
  return path.slice(lastSlash(path) + 1);
}

/** Joins a directory and a file name. On Windows, a directory with a backslash gets another. */
export function inDirectory(directory: string, name: string): string {
  const slash = isWindows() && directory.includes("\\") ? "\\" : "/";
  return directory === "" ? name : `${directory.replace(/[\\/]$/, "")}${slash}${name}`;
}

/** Whether the path is relative to the working directory. */
export function isRelative(path: string): boolean {
  return !/^(?:[\\/]|[A-Za-z]:)/.test(path);
}

const lastSlash = (path: string): number => Math.max(path.lastIndexOf("/"), path.lastIndexOf("\\"));

/** Whether a spec is written in Quint, or is the output of its compiler. */
export const isQuintSpec = (path: string): boolean => /\.(?:qnt|json)$/.test(path);
