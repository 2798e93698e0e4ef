import { statSync } from "node:fs";
import { dirname } from "node:path";
import { filesBelow, kindOf } from "../../api/suite/index.ts";
import { callAfter } from "../../runtime/timers.node.ts";

/** Files that a model may depend on. */
const watched = /\.(?:tla|cfg|json|ndjson|csv)$/;

/** The polling interval, in milliseconds. */
const pause = 500;

/** A text that changes with the files of these folders, and with those beside single files. */
export function stateOf(paths: readonly string[]): string {
  const files = paths.flatMap((path) => {
    const deep = kindOf(path) === "folder";
    return filesBelow(deep ? path : dirname(path), { deep });
  });
  return files
    .filter((path) => watched.test(path))
    .map((path) => `${path} ${statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0}`)
    .join("\n");
}

/** Waits until the files are in another state than `before`; false where the signal comes first. */
export async function changeBelow(paths: readonly string[], before: string, signal: AbortSignal): Promise<boolean> {
  while (!signal.aborted) {
    if (stateOf(paths) !== before) return true;
    await new Promise<void>((resolve) => callAfter(pause, resolve));
  }
  return false;
}
