import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { keywords } from "../../frontend/syntax/tokens.ts";
import { findingsOf } from "./findings.ts";
import { mentionsOf, type ViewOf } from "./mentions.ts";
import { newTranslation } from "./new-translation.ts";
import { declarationOf, type Occurrence } from "./occurrence.ts";
import { parseAlgorithms, rememberParsed } from "./remember-parsed.ts";
import type { Place, View } from "./view.ts";

/** Another text for a part of a file. */
export interface TextEdit {
  readonly span: Span;
  readonly text: string;
}

/** Why a name cannot be changed, as a sentence. */
export interface Refusal {
  readonly refusal: string;
}

/** The name at `offset` as something that can be renamed. */
export function renameable({ text, loaded }: View, { meaning, span }: Occurrence): Refusal | null {
  const name = text.slice(span.start, span.end);
  const declaration = declarationOf(meaning);
  if (declaration === null || declaration.file.startsWith("<"))
    return { refusal: `'${name}' is not defined in your modules.` };
  if (!/^\w+$/.test(name)) return { refusal: `'${name}' is not a word.` };
  if (loaded.sources.get(declaration.file)?.slice(declaration.start, declaration.end) !== name)
    return { refusal: `'${name}' belongs to the translation of an algorithm.` };
  if (meaning.kind === "module") return { refusal: "A module has the name of its file: rename both by hand." };
  return null;
}

/** The edits that give something another name, in all files. They are refused where they would lead to new errors, such as two
 *  things of one name. */
export function rename(
  view: View,
  occurrence: Occurrence,
  to: string,
  place: Place,
  viewOf: ViewOf,
): readonly TextEdit[] | Refusal {
  const refused = renameable(view, occurrence);
  if (refused !== null) return refused;
  const isWord = /^[0-9_]*[A-Za-z]\w*$/.test(to) && !keywords.has(to);
  if (!isWord) return { refusal: `'${to}' cannot be a name.` };
  const name = view.text.slice(occurrence.span.start, occurrence.span.end);
  const spans = mentionsOf(view, occurrence, place, viewOf);
  const texts = new Map<string, string>();
  for (const { file, start, end } of [...spans].sort((a, b) => b.start - a.start)) {
    const text = texts.get(file) ?? place.host.read(file) ?? "";
    if (text.slice(start, end) !== name) return { refusal: `'${name}' is also written in another way.` };
    texts.set(file, text.slice(0, start) + to + text.slice(end));
  }
  const before = new Map([...texts.keys()].map((path) => [path, findingsOf(path, place).diagnostics] as const));
  const byHand = [...before.values()].flat().find(({ code, span: { file } }) => code === "W208" && texts.has(file));
  if (byHand !== undefined) return { refusal: `${byHand.message}; a new one would undo that.` };
  const edits = spans.map((one): TextEdit => ({ span: one, text: to }));
  // the whole text, where a translation has to follow its algorithm
  const translated = [...texts].flatMap(([file, changed]): TextEdit[] => {
    const text = newTranslation(changed, file);
    return text === null ? [] : [{ span: { file, start: 0, end: place.host.read(file)?.length ?? 0 }, text }];
  });
  for (const { span: whole, text } of translated) texts.set(whole.file, text);
  const after = { ...place, host: memoryHost(Object.fromEntries(texts), place.host) };
  const parse = rememberParsed();
  const fresh = { ...after, parse, parseAlgorithms: parseAlgorithms(parse) };
  for (const [path, found] of before) {
    const old = new Set(errorsIn(found));
    const error = errorsIn(findingsOf(path, fresh).diagnostics).find((message) => !old.has(message));
    if (error !== undefined) return { refusal: `With the name '${to}' there would be an error: ${error}.` };
  }
  const isReplaced = new Set(translated.map(({ span: whole }) => whole.file));
  return [...edits.filter((edit) => !isReplaced.has(edit.span.file)), ...translated];
}

const errorsIn = (diagnostics: readonly Diagnostic[]): readonly string[] =>
  diagnostics.flatMap(({ severity, message }) => (severity === "error" ? [message] : []));
