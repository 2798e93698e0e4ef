import type { Span } from "../../base/span.ts";
import { algorithmWords, findAlgorithm } from "../../frontend/pluscal/index.ts";
import { keywords } from "../../frontend/syntax/tokens.ts";
import type { highlightKinds } from "./highlight-kinds.ts";
import type { Meaning, Occurrence } from "./occurrence.ts";
import type { View } from "./view.ts";
import { languageConstants, languageOperators } from "../../frontend/lower/operator-names.ts";

/** A semantic token. It never spans lines. */
export interface Highlight {
  readonly span: Span;
  readonly kind: (typeof highlightKinds)[number];
  /** Whether the token is the declaration of its name. */
  readonly declares: boolean;
  /** Whether it names a declared CONSTANT. */
  readonly isConstant: boolean;
  /** Whether it names a built-in operator. */
  readonly isStandard: boolean;
}

/** A line comment, a delimiter of a block comment, a string, a number or a word. */
const tokenPattern = /\\\*.*|\(\*|\*\)|"[^"\\\n]*(?:\\.[^"\\\n]*)*"|\b[0-9]+\b|\w+/g;

/** Returns the semantic tokens of a file, in order and without overlaps. It scans the text, which need not parse, and
 *  takes the kind of each name from the view. A PlusCal algorithm stands in a comment, but is highlighted as code. */
export function highlightsOf({ text, path, occurrences }: View): readonly Highlight[] {
  const occurrenceByOffset = new Map(occurrences.map((entry) => [entry.span.start, entry]));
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
  const addComment = (start: number, end: number): void => {
    const containsAlgorithm = algorithm !== null && start < algorithm.start && algorithm.start < end;
    if (containsAlgorithm) return;
    for (const line of text.slice(start, end).matchAll(/\S.*/g))
      add(start + line.index, start + line.index + line[0].length, "comment");
  };
  const addToken = (token: string, start: number, inAlgorithm: boolean): void => {
    const end = start + token.length;
    if (token.startsWith("\\*")) return add(start, end, "comment");
    if (token.startsWith('"')) return add(start, end, "string");
    if (/^[0-9]+$/.test(token)) return add(start, end, "number");
    if (isKeyword(token, inAlgorithm)) return add(start, end, "keyword");
    const occurrence = occurrenceByOffset.get(start);
    const kind = occurrence === undefined ? null : kindOf(occurrence.meaning);
    if (kind !== null) add(start, end, kind, occurrence);
  };

  let commentDepth = 0;
  let commentStart = 0; // of the outermost open block comment
  for (const { 0: token, index } of text.matchAll(tokenPattern)) {
    if (token === "(*") {
      if (commentDepth === 0) commentStart = index;
      commentDepth++;
    } else if (token === "*)") {
      if (commentDepth === 1) addComment(commentStart, index + token.length);
      commentDepth = Math.max(0, commentDepth - 1);
    } else {
      const inAlgorithm = algorithm !== null && algorithm.start <= index && index < algorithm.end;
      const depthOfCode = inAlgorithm ? 1 : 0;
      if (commentDepth <= depthOfCode) addToken(token, index, inAlgorithm);
    }
  }
  if (commentDepth > 0) addComment(commentStart, text.length);
  return found;
}

function isKeyword(word: string, inAlgorithm: boolean): boolean {
  if (languageOperators.has(word) || languageConstants.has(word) || keywords.has(word)) return true;
  return inAlgorithm && algorithmWords.has(word);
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
