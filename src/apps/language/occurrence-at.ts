import { lookup } from "../../frontend/lower/module-scope.ts";
import type { Occurrence } from "./occurrence.ts";
import type { View } from "./view.ts";

/** The name that a cursor is on or right behind; null where there is none. Offsets are in UTF-16. */
export function occurrenceAt({ occurrences }: View, offset: number): Occurrence | null {
  const on = occurrences.find(({ span }) => span.start <= offset && offset < span.end);
  return on ?? occurrences.find(({ span }) => span.end === offset) ?? null;
}

/** The same for any word that the module knows, also in a comment, in a translation, and in a definition that cannot be read
 *  yet. */
export function wordAt(view: View, offset: number): Occurrence | null {
  const { text, path, scopes } = view;
  const known = occurrenceAt(view, offset);
  if (known !== null) return known;
  const start = offset - (/\w*$/.exec(text.slice(Math.max(0, offset - 200), offset))?.[0].length ?? 0);
  const [word] = /^\w*/.exec(text.slice(start, start + 400)) ?? [""];
  const symbol = lookup(scopes.rootScope(), word, Number.MAX_SAFE_INTEGER)?.symbol;
  return symbol === undefined
    ? null
    : {
        name: word,
        span: { file: path, start, end: start + word.length },
        meaning: { kind: "symbol", symbol },
        declares: false,
      };
}
