// TLC compares strings by when it first entered them in a table, which also holds every token that its parser has read.
// So `{"b", "a"}` starts with "a" in a spec that has a variable `a`. The table is filled in this order:
//
// 1. the strings and model values of the configuration;
// 2. the operators of the language;
// 3. the tokens of each module, in the order of parsing, where a string literal counts with its quotes;
// 4. the string literals of each module, in the order of semantic analysis;
// 5. the strings that the spec computes, in an order that depends on the search.
//
// The expressions of options are left out. The spec may compute one of their strings, so ranking it would change the
// spec's choices: a lemma or a witness would be about other behaviours than the checks.
import { remember } from "../../base/remember.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Config } from "../config/config.ts";
import { scanConfig } from "../config/scan-config.ts";
import { instancedModules } from "../module/instanced-modules.ts";
import type { LoadedModules } from "../module/loaded.ts";
import { analysisOrder, type Imports, parsingOrder } from "../module/module-order.ts";
import type { Divergence } from "../module/parse-file.ts";
import { builtInNames, publishedNames } from "../module/published-names.ts";
import { findAlgorithm, hasTranslation } from "../pluscal/index.ts";
import { scan } from "../syntax/scan.ts";
import { stringValue } from "../syntax/string-value.ts";
import type { ModuleNode } from "../syntax/tree.ts";

interface Contents extends Imports {
  readonly words: readonly string[];
  readonly literals: readonly string[];
}

/** The module that TLC adds to the root's EXTENDS, to write its counterexamples. */
const addedByTlc = "_TLCTrace";

/** Returns the strings of steps 1 to 4, each once. Cost: it scans all modules again. */
export function rankStrings(
  { root, modules }: LoadedModules,
  config: Config | null,
  sources: Sources,
  divergences: readonly Divergence[],
): readonly string[] {
  const contentsOf = remember((name: string): Contents => {
    const module = modules.get(name);
    const isPublished = Object.hasOwn(publishedNames, name) && module?.span.file.startsWith("<") !== false;
    if (isPublished || module === undefined) return publishedContents(name);
    const own = { ...importsOf(module), words: wordsOf(module, sources, divergences), literals: literalsOf(module) };
    return module === root ? { ...own, extends: [...own.extends, addedByTlc] } : own;
  });
  return [
    ...new Set([
      ...configStrings(config, sources),
      ...listOf(builtInNames),
      ...parsingOrder(root.name.text, contentsOf).flatMap((name) => contentsOf(name).words),
      ...analysisOrder(root.name.text, contentsOf).flatMap((name) => contentsOf(name).literals),
    ]),
  ];
}

const listOf = (text = ""): readonly string[] => text.match(/\S+/g) ?? [];

/** A name that is not published, such as that of a nested module, has no contents of its own. */
function publishedContents(name: string): Contents {
  const names = Object.hasOwn(publishedNames, name) ? publishedNames[name] : undefined;
  return {
    extends: listOf(names?.extends),
    instances: listOf(names?.instances),
    words: listOf(names?.words),
    literals: listOf(names?.literals).map(stringValue),
  };
}

/** The values are sorted, so their order is read from the text. */
function configStrings(config: Config | null, sources: Sources): readonly string[] {
  return (config?.constants ?? []).flatMap(({ name, span }) => {
    const { tokens } = scanConfig(sources.get(span.file)?.slice(name.span.end, span.end) ?? "", span.file);
    return tokens.flatMap(({ kind, text }) => {
      if (kind === "string") return [stringValue(text)];
      return kind === "word" && text !== "TRUE" && text !== "FALSE" ? [text] : [];
    });
  });
}

/** Includes the imports of nested modules. */
function importsOf(module: ModuleNode): Imports {
  const nested = module.units.flatMap((unit) => (unit.kind === "module" ? [importsOf(unit)] : []));
  return {
    extends: [...module.extends.map(({ text }) => text), ...nested.flatMap((inner) => inner.extends)],
    instances: [...instancedModules(module).map(({ text }) => text), ...nested.flatMap((inner) => inner.instances)],
  };
}

/** Returns the tokens of a module, with the translation of its PlusCal algorithm that is checked. */
function wordsOf({ span }: ModuleNode, sources: Sources, divergences: readonly Divergence[]): readonly string[] {
  const text = sources.get(span.file) ?? "";
  const fresh = sources.get(`<translation of ${span.file}>`);
  const found = fresh === undefined ? null : findAlgorithm(text);
  const isReplaced = divergences.some(({ file, text }) => file === span.file && text === "algorithm");
  let checked = text.slice(span.start, span.end);
  if (found !== null && (isReplaced || !hasTranslation(text, found))) {
    const { start, end } = found.translation?.body ?? { start: found.end, end: found.end };
    if (span.start <= start && end <= span.end)
      checked = [text.slice(span.start, start), fresh, text.slice(end, span.end)].join("\n");
  }
  return scan(checked, false).tokens.flatMap(({ image }) => (image.startsWith('"') ? [] : [image]));
}

/** Returns the string literals in source order, except that `{e : x \in S}` has those of S first. */
function literalsOf(module: ModuleNode): readonly string[] {
  const found: string[] = [];
  const work: unknown[] = [module]; // a stack of our own: expressions may be nested deeply
  while (work.length > 0) {
    const part = work.pop();
    if (typeof part !== "object" || part === null) continue;
    if ("kind" in part && part.kind === "string" && "value" in part) found.push(String(part.value));
    const children = "bounds" in part && "body" in part ? [part.bounds, part.body] : Object.values(part);
    for (const child of children.reverse()) work.push(child);
  }
  return found;
}
