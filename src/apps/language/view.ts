import { Scopes } from "../../frontend/lower/build-scope.ts";
import { load } from "../../frontend/module/load.ts";
import type { FileHost, LoadedModules, ParseFile } from "../../frontend/module/loaded.ts";
import { findAlgorithm } from "../../frontend/pluscal/index.ts";
import { namesOfConfig } from "./names-of-config.ts";
import { namesOfModule } from "./names-of-module.ts";
import type { Occurrence } from "./occurrence.ts";
import { lookup } from "../../frontend/lower/module-scope.ts";
import { directoryOf, inDirectory } from "../../base/path.ts";
import { moduleOf } from "../../commands/suite/find-cases.ts";

/** The source of files, unsaved editor buffers included, and the parsers for them. */
export interface Environment {
  readonly host: FileHost;
  /** Directories with more modules. */
  readonly libraries: readonly string[];
  readonly parse: ParseFile;
  /** See `parseAlgorithms`. */
  readonly parseAlgorithms: ParseFile;
}

/** A `.tla` or `.cfg` file as an editor sees it: the parts that parse, and the modules that it loads. */
export interface View {
  readonly path: string;
  readonly text: string;
  /** For a configuration, these are the modules of its spec. */
  readonly loaded: LoadedModules;
  readonly scopes: Scopes;
  /** The resolved names in this file, in source order. */
  readonly occurrences: readonly Occurrence[];
}

/** Returns the view of a file, or null if there is no module. Cost: parsing the files that the environment has not
 *  cached, and one traversal of the file's syntax tree. */
export function viewOf(path: string, environment: Environment): View | null {
  const { host, libraries, parseAlgorithms } = environment;
  const text = host.read(path);
  const root = path.endsWith(".cfg") ? specOf(path, host) : path;
  if (text === null || root === null) return null;
  const { partial: loaded } = load(root, host, { libraryPaths: libraries, parse: parseAlgorithms });
  if (loaded === null) return null;
  const scopes = new Scopes(loaded);
  const occurrences = root === path ? namesOfFile(path, loaded, scopes) : namesOfConfig(text, path, scopes.rootScope());
  const hasAlgorithm = findAlgorithm(text) !== null;
  const written = occurrences.filter(
    (occurrence) => occurrence.span.file === path && (!hasAlgorithm || isWritten(occurrence, text)),
  );
  return { path, text, loaded, scopes, occurrences: sortUnique(written) };
}

/** Returns the names of all modules in a `.tla` file. */
function namesOfFile(path: string, loaded: LoadedModules, scopes: Scopes): readonly Occurrence[] {
  return [...new Set([loaded.root, ...loaded.modules.values()])]
    .filter(({ span }) => span.file === path)
    .flatMap((module) => namesOfModule(scopes, loaded, module));
}

/** Whether the source text at the occurrence's span is its name. The PlusCal translation generates names that are not
 *  in the algorithm; their spans are a whole statement or the algorithm's name. If two processes have variables of the
 *  same name, the translation adds a suffix to one. */
function isWritten({ name, span }: Occurrence, text: string): boolean {
  const written = text.slice(span.start, span.end);
  const bothAreSymbols = !/^\w/.test(name) && /^[^\w\s]\S*$/.test(written); // a symbol may have several spellings
  return name === written || name.startsWith(`${written}_`) || bothAreSymbols;
}

/** Sorts by position and removes duplicates, which arise because a PlusCal macro is also visited at each use. */
function sortUnique(occurrences: readonly Occurrence[]): readonly Occurrence[] {
  const bySpan = new Map(
    occurrences.map((occurrence) => [`${occurrence.span.start} ${occurrence.span.end}`, occurrence]),
  );
  return [...bySpan.values()].sort((a, b) => a.span.start - b.span.start || a.span.end - b.span.end);
}

/** The number of characters on each side of the cursor in which a word is searched. */
const wordWindow = 200;

/** Returns the name under the cursor or directly before it, or null. Offsets count UTF-16 code units. */
export function occurrenceAt({ occurrences }: View, offset: number): Occurrence | null {
  const underCursor = occurrences.find(({ span }) => span.start <= offset && offset < span.end);
  return underCursor ?? occurrences.find(({ span }) => span.end === offset) ?? null;
}

/** Like `occurrenceAt`, but also resolves any word in the module's scope that occurs in a comment, in a PlusCal
 *  translation, or in a definition that does not parse yet. */
export function wordAt(view: View, offset: number): Occurrence | null {
  const { text, path, scopes } = view;
  const known = occurrenceAt(view, offset);
  if (known !== null) return known;
  const [beforeCursor] = /\w*$/.exec(text.slice(Math.max(0, offset - wordWindow), offset)) ?? [""];
  const start = offset - beforeCursor.length;
  const [word] = /^\w*/.exec(text.slice(start, start + 2 * wordWindow)) ?? [""];
  const symbol = lookup(scopes.rootScope(), word, Number.MAX_SAFE_INTEGER)?.symbol;
  if (symbol === undefined) return null;
  const span = { file: path, start, end: start + word.length };
  return { name: word, span, meaning: { kind: "symbol", symbol }, declares: false };
}

/** Returns the path of the module that a configuration is named after, such as `Lock.tla` for `Lock_Small.cfg`. Returns
 *  null if the configuration's folder has no such module. */
export function specOf(config: string, host: FileHost): string | null {
  const directory = directoryOf(config);
  const siblings = (host.list?.(directory) ?? []).map((name) => inDirectory(directory, name));
  return moduleOf(config, new Set(siblings));
}
