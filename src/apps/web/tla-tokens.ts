// A tokenizer for highlighting TLA+, PlusCal and configurations in the browser.
export type TokenKind = "comment" | "string" | "number" | "keyword" | "operator" | "definition";

export interface Token {
  readonly text: string;
  readonly kind: TokenKind | null;
}

/** The scanner's state, carried from one line to the next. */
export interface ScanState {
  /** Number of open comments. */
  depth: number;
  /** Depth of the comment that holds the current PlusCal algorithm; 0 outside an algorithm. */
  algorithmDepth: number;
}

const wordsOf = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const keywords = wordsOf(`ACTION ASSUME ASSUMPTION AXIOM BOOLEAN BY CASE CHOOSE CONSTANT CONSTANTS COROLLARY DEF DEFINE
  DEFS DOMAIN ELSE ENABLED EXCEPT EXTENDS FALSE HAVE HIDE IF IN INSTANCE LAMBDA LEMMA LET LOCAL MODULE NEW OBVIOUS
  OMITTED ONLY OTHER PICK PROOF PROPOSITION PROVE QED RECURSIVE STATE STRING SUBSET SUFFICES TAKE TEMPORAL THEN THEOREM
  TRUE UNCHANGED UNION USE VARIABLE VARIABLES WITH WITNESS
  ACTION_CONSTRAINT ACTION_CONSTRAINTS ALIAS CHECK_DEADLOCK CONSTRAINT CONSTRAINTS INIT INVARIANT INVARIANTS NEXT
  POSTCONDITION PROPERTIES PROPERTY SPECIFICATION SYMMETRY VIEW`);

const plusCalKeywords = wordsOf(`assert await begin call define do either else elsif end fair goto if macro or print
  procedure process return skip then variable variables when while with algorithm`);

/** The patterns of the remaining tokens, tried in order. A definition is a name that is followed by `==`. */
const rules: readonly (readonly [RegExp, TokenKind | null])[] = [
  [/\s+/y, null],
  [/\\\*.*|-{4,}|={4,}/y, "comment"],
  [/"(?:\\.|[^"\\])*"?/y, "string"],
  [/\d+\b/y, "number"],
  [/[WS]F_/y, "keyword"],
  [/\/\\|\\\/|\\[a-zA-Z]+|<?=>|~>|\[\]|<>(?!>)|[∧∨∀∃∈∉⇒□◇]/y, "operator"],
  [/\w+(?=\s*(?:\([^=]*\)|\[[^=]*\])?\s*(?:==(?!=)|≜))/y, "definition"],
];

/** Returns the token at `start`, which is inside the line, and updates `state`. Unlike the parser's scanner, this one
 *  keeps comments, accepts any text and can resume at any line, as syntax highlighting requires. */
export function nextToken(line: string, start: number, state: ScanState): Token {
  const match = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = start;
    return pattern.exec(line)?.[0];
  };
  const delimiter = match(state.depth > 0 ? /\(\*|\*+\)/y : /\(\*/y);
  if (delimiter !== undefined) {
    state.depth += delimiter === "(*" ? 1 : -1;
    if (state.depth < state.algorithmDepth) state.algorithmDepth = 0;
    return { text: delimiter, kind: "comment" };
  }
  const isInComment = state.depth > state.algorithmDepth; // the comment around an algorithm does not count
  if (isInComment) {
    const opening = match(/--(?:fair\s+)?algorithm\b/y);
    if (opening === undefined) return { text: match(/[^(*-]+|\*+/y) ?? line[start], kind: "comment" };
    state.algorithmDepth = state.depth;
    return { text: opening, kind: "keyword" };
  }
  const word = match(/\w+/y) ?? line[start];
  if (keywords.has(word) || (state.algorithmDepth > 0 && plusCalKeywords.has(word)))
    return { text: word, kind: "keyword" };
  for (const [pattern, kind] of rules) {
    const text = match(pattern);
    if (text !== undefined) return { text, kind };
  }
  return { text: word, kind: null };
}

/** Returns the tokens of each line; neighbours of the same kind are merged. */
export function tokenize(text: string): readonly (readonly Token[])[] {
  const state: ScanState = { depth: 0, algorithmDepth: 0 };
  return text.split(/\r\n?|\n/).map((line) => {
    const tokens: { text: string; readonly kind: TokenKind | null }[] = [];
    for (let start = 0; start < line.length;) {
      const token = nextToken(line, start, state);
      const last = tokens.at(-1);
      if (last?.kind === token.kind) last.text += token.text;
      else tokens.push(token);
      start += token.text.length;
    }
    return tokens;
  });
}
