import { lookup } from "../../frontend/lower/module-scope.ts";
import type { Occurrence } from "./occurrence.ts";
import type { View } from "./view.ts";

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
