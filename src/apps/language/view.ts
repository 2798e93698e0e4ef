import { Scopes } from "../../frontend/lower/build-scope.ts";
import { load } from "../../frontend/module/load.ts";
import type { FileHost, LoadedModules, ParseFile } from "../../frontend/module/loaded.ts";
import { findAlgorithm } from "../../frontend/pluscal/index.ts";
import { namesOfConfig } from "./names-of-config.ts";
import { namesOfModule } from "./names-of-module.ts";
import type { Occurrence } from "./occurrence.ts";
import { specOf } from "./spec-of.ts";

/** Where texts come from: those that an editor has not saved yet, and others. */
export interface Place {
  readonly host: FileHost;
  /** Directories with more modules. */
  readonly libraries: readonly string[];
  readonly parse: ParseFile;
  /** See `parseAlgorithms`. */
  readonly parseAlgorithms: ParseFile;
}

/** A `.tla` or `.cfg` file as an editor sees it: all of it that can be read, with the modules that it reaches. */
export interface View {
  readonly path: string;
  readonly text: string;
  /** For a configuration, those of its module. */
  readonly loaded: LoadedModules;
  readonly scopes: Scopes;
  /** The names in this file that mean something, in its order. */
  readonly occurrences: readonly Occurrence[];
}

/** Null where there is no module. Cost: that of parsing what `place` does not know yet, and a walk over the tree of the
 *  file. */
export function viewOf(path: string, place: Place): View | null {
  const { host, libraries, parseAlgorithms } = place;
  const text = host.read(path);
  const root = path.endsWith(".cfg") ? specOf(path, host) : path;
  if (text === null || root === null) return null;
  const { partial: loaded } = load(root, host, { libraryPaths: libraries, parse: parseAlgorithms });
  if (loaded === null) return null;
  const scopes = new Scopes(loaded);
  const occurrences =
    root === path
      ? [...new Set([loaded.root, ...loaded.modules.values()])]
          .filter(({ span }) => span.file === path)
          .flatMap((module) => namesOfModule(scopes, loaded, module))
      : namesOfConfig(text, path, scopes.rootScope());
  const isWritten = findAlgorithm(text) === null ? () => true : (one: Occurrence) => isName(one, text);
  const own = occurrences.filter((one) => one.span.file === path && isWritten(one));
  return { path, text, loaded, scopes, occurrences: inOrder(own) };
}

/** Whether the text has the name at its place. What an algorithm means has names that it does not: these stand at a whole
 *  statement, or at the name of the algorithm. Where two processes have a variable of one name, a longer one is made of it. */
function isName({ name, span }: Occurrence, text: string): boolean {
  const written = text.slice(span.start, span.end);
  return name === written || name.startsWith(`${written}_`) || (!/^\w/.test(name) && /^[^\w\s]\S*$/.test(written));
}

/** By place, each once: a macro of PlusCal is looked at where it is used, too. */
function inOrder(occurrences: readonly Occurrence[]): readonly Occurrence[] {
  return [...new Map(occurrences.map((one) => [`${one.span.start} ${one.span.end}`, one])).values()].sort(
    (a, b) => a.span.start - b.span.start || a.span.end - b.span.end,
  );
}
