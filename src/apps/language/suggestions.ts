import { directoryOf } from "../../base/path.ts";
import type { Span } from "../../base/span.ts";
import { configSectionNames } from "../../frontend/config/parse-config.ts";
import { lookup, type ModuleScope, type ScopeEntry } from "../../frontend/lower/module-scope.ts";
import { libraryModules } from "../../frontend/module/library/index.ts";
import { standardModules } from "../../frontend/module/standard-modules.ts";
import { keywords } from "../../frontend/syntax/tokens.ts";
import { builtinDocs, docOf } from "./builtin-docs.ts";
import { describe } from "./describe.ts";
import { libraryOperators } from "./library-operators.ts";
import { extendEdit } from "./quick-fixes.ts";
import type { TextEdit } from "./rename.ts";
import type { Environment, View } from "./view.ts";
import { symbolSpan } from "../../frontend/lower/symbol.ts";

/** A completion item. */
export interface Suggestion {
  readonly kind: "constant" | "variable" | "operator" | "module" | "keyword" | "field" | "word";
  readonly text: string;
  /** How it is used, and where it comes from. */
  readonly detail: string;
  readonly comment: string;
  /** Additional edits, such as adding a module to EXTENDS. */
  readonly edits: readonly TextEdit[];
}

export interface Suggestions {
  /** The part of the text that they replace. */
  readonly span: Span;
  readonly items: readonly Suggestion[];
}

/** Returns the completions at `offset`. The text may not parse yet, so the start of the line decides what fits. */
export function suggestionsAt(view: View, offset: number, { host }: Environment): Suggestions {
  const { text, path } = view;
  const line = text.slice(text.lastIndexOf("\n", offset - 1) + 1, offset);
  // `typed` is the unfinished word at the cursor, and `before` is the line up to that word
  const [typed] = /\\?\w*$/.exec(line) ?? [""];
  const before = line.slice(0, line.length - typed.length);
  const span = { file: path, start: offset - typed.length, end: offset };
  const isInString = (before.match(/"/g)?.length ?? 0) % 2 === 1;
  const instance = /(\w+)!$/.exec(before)?.[1];
  const isInModuleList = /\b(?:EXTENDS|INSTANCE)\b[\w\s,]*$/.test(before);
  const isAfterFieldDot = /[\w\])]\.$/.test(before);
  const items = (): readonly Suggestion[] => {
    if (isInString) return [];
    if (path.endsWith(".cfg")) return [...plain("keyword", configSectionNames), ...inScope(view, Infinity)];
    if (isInModuleList) return plain("module", moduleNames(path, host));
    if (instance !== undefined) return exportedBy(view, instance);
    if (isAfterFieldDot) return plain("field", fieldsIn(view));
    if (typed.startsWith("\\")) return backslashOperators();
    return [
      ...inScope(view, offset),
      ...wordsAround(view, offset),
      ...plain("keyword", keywords.keys()),
      ...unextendedOperators(view, offset),
    ];
  };
  return { span, items: items() };
}

function plain(kind: Suggestion["kind"], names: Iterable<string>): readonly Suggestion[] {
  return [...new Set(names)].map((text) => ({ kind, text, detail: "", comment: "", edits: [] }));
}

/** Returns the modules next to a file, and those that come with Talus and are not internal. */
function moduleNames(path: string, host: Environment["host"]): readonly string[] {
  const siblings = (host.list?.(directoryOf(path)) ?? []).filter((file) => file.endsWith(".tla"));
  const known = [...standardModules.keys(), ...libraryModules.keys()].filter((name) => !/^_|^TalusFolds$/.test(name));
  return [...siblings.map((file) => file.replace(/\.tla$/, "")), ...known];
}

/** Returns the symbols that the root module has in scope before `offset`. */
function inScope(view: View, offset: number): readonly Suggestion[] {
  const isAbove = ({ symbol }: ScopeEntry): boolean => {
    const span = symbolSpan(symbol);
    return span === null || span.file !== view.path || span.start < offset;
  };
  return entriesOf(view, view.scopes.rootScope(), isAbove);
}

/** Returns the symbols that may follow `name!`. */
function exportedBy(view: View, name: string): readonly Suggestion[] {
  const symbol = lookup(view.scopes.rootScope(), name, Number.MAX_SAFE_INTEGER)?.symbol;
  return symbol?.kind === "instance" ? entriesOf(view, symbol.site.target, ({ local }) => !local) : [];
}

function entriesOf(view: View, scope: ModuleScope, fits: (entry: ScopeEntry) => boolean): readonly Suggestion[] {
  return [...scope.entries].flatMap(([text, entry]) => {
    if (!/^\w+$/.test(text) || !fits(entry)) return [];
    const { symbol } = entry;
    const kind = symbol.kind === "constant" || symbol.kind === "variable" ? symbol.kind : "operator";
    const { code = "", comment = "" } = describe({ kind: "symbol", symbol }, view, null) ?? {};
    return [{ kind, text, detail: code.split("\n")[0].trim(), comment, edits: [] }];
  });
}

const fieldsIn = ({ occurrences }: View): readonly string[] =>
  occurrences.flatMap(({ meaning }) => (meaning.kind === "field" ? [meaning.name] : []));

/** The maximum number of characters before the cursor that are searched for words. */
const maxScanned = 5_000;

/** Suggests the words of the definition being edited, because its bound names cannot be resolved yet. */
function wordsAround({ text, scopes }: View, offset: number): readonly Suggestion[] {
  const start = Math.max(text.lastIndexOf("\n\n", offset), offset - maxScanned, 0);
  const words = text.slice(start, offset).match(/\b[A-Za-z_]\w*\b(?!$)/g) ?? [];
  return plain(
    "word",
    words.filter((word) => !keywords.has(word) && !scopes.rootScope().entries.has(word)),
  );
}

/** Suggests the operators that are written like `\in`. */
function backslashOperators(): readonly Suggestion[] {
  return ["\\A", "\\E", "\\X", ...Object.keys(builtinDocs)]
    .filter((name) => /^\\\w+$/.test(name))
    .map((text) => {
      const [detail, comment] = docOf(text) ?? ["", ""];
      return { kind: "operator", text, detail, comment, edits: [] };
    });
}

/** Operators of library modules that are not extended yet; choosing one extends its module. */
function unextendedOperators(view: View, offset: number): readonly Suggestion[] {
  const { entries } = view.scopes.rootScope();
  return libraryOperators().flatMap(({ name, module, usage, comment }) => {
    const edit = entries.has(name) ? null : extendEdit(view, offset, module);
    return edit === null
      ? []
      : [{ kind: "operator", text: name, detail: `${usage}, EXTENDS ${module}`, comment, edits: [edit] }];
  });
}
