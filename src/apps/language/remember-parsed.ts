import type { ParseFile } from "../../frontend/module/loaded.ts";
import { type ParsedFile, parseFile } from "../../frontend/module/parse-file.ts";
import { findAlgorithm } from "../../frontend/pluscal/index.ts";

/** The maximum number of cached syntax trees. A large spec has about twenty files. */
const maxCached = 100;

/** Parses a file only when its text has changed since the last time. Memory: the trees of the last 100 files. */
export function rememberParsed(): ParseFile {
  const cache = new Map<string, { readonly text: string; readonly parsed: ParsedFile }>();
  return (text, file, choice) => {
    const key = `${choice?.pluscal} ${choice?.inDoubt} ${file}`;
    const before = cache.get(key);
    const parsed = before?.text === text ? before.parsed : parseFile(text, file, choice);
    cache.delete(key); // reinserted at the end, so the first entry is the least recently used
    cache.set(key, { text, parsed });
    const [oldest] = cache.keys();
    if (cache.size > maxCached && oldest !== undefined) cache.delete(oldest);
    return parsed;
  };
}

/** Wraps `parse` to blank out a PlusCal translation first, so that names get their locations in the algorithm. */
export function parseAlgorithms(parse: ParseFile): ParseFile {
  const withoutTranslations = rememberParsed();
  return (text, file) => {
    const body = findAlgorithm(text)?.translation?.body ?? null;
    if (body === null) return parse(text, file);
    const blank = text.slice(body.start, body.end).replace(/[^\r\n]/g, " ");
    return withoutTranslations(text.slice(0, body.start) + blank + text.slice(body.end), file);
  };
}
