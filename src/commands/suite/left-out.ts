// `talus test` must not skip a model silently. This file finds the models that its search leaves out, in hidden
// folders, behind symbolic links or as copies in build folders, and warns about them (W740).
import { accessSync, constants } from "node:fs";
import { posix } from "node:path";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { suiteDiagnostic } from "./catalogue.ts";
import { canonical, entriesOf, filesBelow, folderOf, isSearched, isToolFolder } from "./find-files.ts";

/** Limits the search for models below a skipped folder, since a link may lead to a whole disk. */
const maxFolders = 1_000;

/** Returns W740 for a file or folder that is not checked. */
export function leftOut(path: string, reason: string): Diagnostic {
  return suiteDiagnostic("W740", { path: canonical(path), reason }, noSpan);
}

/**
 * Returns W740 for each folder below `folder` that `filesBelow` skips although it has, or may have, models other than
 * the `checked` configurations.
 */
export function leftOutFolders(folder: string, checked: ReadonlySet<string>): readonly Diagnostic[] {
  try {
    accessSync(folder || ".", constants.R_OK | constants.X_OK);
  } catch {
    return [leftOut(folder, "it cannot be read")];
  }
  return entriesOf(folder).flatMap((entry) => {
    if (entry.isFile() || [".git", ".talus", "node_modules"].includes(entry.name)) return [];
    const path = posix.join(folder, entry.name);
    if (isSearched(entry)) return leftOutFolders(path, checked);
    const kind = entry.isDirectory() ? "hidden folders" : "symbolic links";
    return hasOtherModels(path, checked)
      ? [leftOut(path, `${kind} are searched only if named on the command line`)]
      : [];
  });
}

/** Searches below `root`, breadth-first, for a folder with a module and a configuration that is not `checked`. */
function hasOtherModels(root: string, checked: ReadonlySet<string>): boolean {
  const folders = [root];
  for (let i = 0; i < Math.min(folders.length, maxFolders); i++) {
    const files = filesBelow(folders[i], { deep: false });
    const hasConfig = files.some((file) => file.endsWith(".cfg") && !checked.has(canonical(file)));
    if (hasConfig && files.some((file) => file.endsWith(".tla"))) return true;
    for (const entry of entriesOf(folders[i])) if (isSearched(entry)) folders.push(posix.join(folders[i], entry.name));
  }
  return false;
}

/** Returns the configuration of which `config` is an unchanged copy in a build folder, with its modules; null if it is
 *  not a copy. A copy is skipped because it lacks its original's expectations. */
export function originalOf(config: string, configs: readonly string[], host: FileHost): string | null {
  const modelFiles = filesBelow(folderOf(config), { deep: false }).filter(
    (file) => file === config || file.endsWith(".tla"),
  );
  // Counts the build folders, such as `dist` or `target`, on the path to a file.
  const toolFolders = (path: string): number =>
    posix
      .resolve(folderOf(path))
      .split("/")
      .filter((name) => isToolFolder(name) && !name.startsWith(".")).length;
  const isOriginal = (other: string): boolean =>
    posix.basename(other) === posix.basename(config) &&
    toolFolders(other) < toolFolders(config) &&
    modelFiles.every((file) => host.read(file) === host.read(posix.join(folderOf(other), posix.basename(file))));
  return configs.find(isOriginal) ?? null;
}

/** The instructions for TLC in the opening comment of a saved trace, as every release has written them. */
const replaySettings = /^ {5}(?:INIT TraceInit|SPECIFICATION TraceSpec).* {3}CHECK_DEADLOCK FALSE$/m;

/** Whether Talus has written this module to replay a trace. It is no model of the spec: a lasso lacks its fairness,
 *  and a counterexample to induction its Init. */
export function isSavedTrace(module: string, host: FileHost): boolean {
  return replaySettings.test(host.read(module) ?? "");
}
