import type { Span } from "../../base/span.ts";
import { algorithmWords, findAlgorithm } from "../../frontend/pluscal/index.ts";
import { keywords } from "../../frontend/syntax/tokens.ts";
import type { highlightKinds } from "./highlight-kinds.ts";
import type { Meaning, Occurrence } from "./occurrence.ts";
import type { View } from "./view.ts";
import { languageConstants, languageOperators } from "../../frontend/lower/operator-names.ts";

/** A semantic token, which never spans lines. `isConstant` marks a declared constant, and `isStandard` a built-in
 *  operator. */
export interface Highlight {
  readonly span: Span;
  readonly kind: (typeof highlightKinds)[number];
  readonly declares: boolean;
  readonly isConstant: boolean;
  readonly isStandard: boolean;
}

/** Returns the semantic tokens of a file, in order and without overlaps. */
export function highlightsOf({ text, path, occurrences }: View): readonly Highlight[] {
  const names = new Map(occurrences.map((entry) => [entry.span.start, entry]));
  const algorithm = findAlgorithm(text);
  const found: Highlight[] = [];
  const add = (start: number, end: number, kind: Highlight["kind"], occurrence?: Occurrence): void =>
    void found.push({
      span: { file: path, start, end },
      kind,
      declares: occurrence?.declares === true,
      isConstant: occurrence?.meaning.kind === "symbol" && occurrence.meaning.symbol.kind === "constant",
      isStandard: occurrence?.meaning.kind === "symbol" && occurrence.meaning.symbol.kind === "builtin",
    });
  const token = /\\\*.*|\(\*|\*\)|"(?:[^"\\\n]|\\.)*"|\b[0-9]+\b|\w+/g;
  let depth = 0;
  let commentStart = 0;
  const addComment = (end: number): void => {
    if (algorithm !== null && commentStart < algorithm.start && algorithm.start < end) return;
    for (const line of text.slice(commentStart, end).matchAll(/\S.*/g))
      add(commentStart + line.index, commentStart + line.index + line[0].length, "comment");
  };
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const { 0: image, index } = match;
    const end = index + image.length;
    const isCode = algorithm !== null && algorithm.start <= index && index < algorithm.end;
    if (image === "(*") {
      if (depth++ === 0) commentStart = index;
    } else if (image === "*)") {
      if (depth > 0 && --depth === 0) addComment(end);
    } else if (depth > (isCode ? 1 : 0)) continue;
    else if (image.startsWith("\\*")) add(index, end, "comment");
    else if (image.startsWith('"')) add(index, end, "string");
    else if (/^[0-9]+$/.test(image)) add(index, end, "number");
    else {
      const name = names.get(index);
      const kind = name === undefined ? null : kindOf(name.meaning);
      if (
        languageOperators.has(image) ||
        languageConstants.has(image) ||
        keywords.has(image) ||
        (isCode && algorithmWords.has(image))
      )
        add(index, end, "keyword");
      else if (kind !== null) add(index, end, kind, name);
    }
  }
  if (depth > 0) addComment(text.length);
  return found;
}

function kindOf(meaning: Meaning): Highlight["kind"] | null {
  switch (meaning.kind) {
    case "symbol":
      switch (meaning.symbol.kind) {
        case "constant":
        case "variable":
          return "variable";
        case "instance":
          return "namespace";
        default:
          return "function";
      }
    case "local":
      return meaning.role === "definition" ? "function" : "parameter";
    case "module":
      return "namespace";
    case "field":
      return "property";
    case "language":
      return null;
  }
}
