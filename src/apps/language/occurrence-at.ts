import { lookup } from "../../frontend/lower/module-scope.ts";
import type { Occurrence } from "./occurrence.ts";
import type { View } from "./view.ts";

/** Returns the name under the cursor or directly before it, or null. Offsets count UTF-16 code units. */
export function occurrenceAt({ occurrences }: View, offset: number): Occurrence | null {
  const on = occurrences.find(({ span }) => span.start <= offset && offset < span.end);
  return on ?? occurrences.find(({ span }) => span.end === offset) ?? null;
}

/** Like `occurrenceAt`, but also resolves any word in the module's scope that occurs in a comment, in a PlusCal
 *  translation, or in a definition that does not parse yet. */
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
