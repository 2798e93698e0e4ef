import { columnCounter, symbols } from "../syntax/index.ts";
import type { Token } from "./block.ts";

/** Matches one token: a comment delimiter, a string, a word, a number, an operator, or else a single character. */
const pattern = new RegExp(
  [
    String.raw`\\\*[^\r\n]*|\(\*|\*+\)`,
    String.raw`"[^"\\\r\n]*(?:\\[^\r\n][^"\\\r\n]*)*"`,
    String.raw`[0-9]*[A-Za-z_][A-Za-z0-9_]*|[0-9]+|\\[bBoOhH][0-9][0-9a-fA-F]*|\\[A-Za-z]+`,
    ...[...symbols(), ";"].map(RegExp.escape),
    String.raw`[^\s]`,
  ].join("|"),
  "gu",
);

/**
 * Tokenizes `text` from `start` to the end of the enclosing comment, skipping nested comments, in linear time. Rows and
 * columns are those of the file, counted from 0, with tab stops every 8 columns. Stops after `maxTokens` tokens.
 */
export function scan(text: string, file: string, start: number, maxTokens = Infinity): readonly Token[] {
  const tokens: Token[] = [];
  const columnOf = columnCounter(text);
  let row = lineBreaks(text.slice(0, start));
  let from = start; // `row` counts the line breaks before this offset
  let commentDepth = 0;
  pattern.lastIndex = start;
  for (let found = pattern.exec(text); found !== null && tokens.length < maxTokens; found = pattern.exec(text)) {
    const { 0: lexeme, index } = found;
    const closesComment = /^\*+\)$/.test(lexeme);
    if (closesComment && commentDepth === 0) break;
    if (commentDepth > 0 || lexeme === "(*") {
      if (lexeme === "(*") commentDepth++;
      else if (closesComment) commentDepth--;
      else {
        // In a comment, operators and strings mean nothing, so advance by one code point. Half of one would be matched
        // forever.
        const [firstCodePoint] = lexeme;
        pattern.lastIndex = index + firstCodePoint.length;
      }
      continue;
    }
    if (lexeme.startsWith("\\*")) continue;
    row += lineBreaks(text.slice(from, index));
    from = index;
    tokens.push({
      kind: kindOf(lexeme),
      text: lexeme,
      row,
      column: columnOf(index) - 1,
      span: { file, start: index, end: index + lexeme.length },
    });
  }
  return tokens;
}

function kindOf(lexeme: string): Token["kind"] {
  if (lexeme.startsWith('"')) return "string";
  return /^[A-Za-z0-9_]/.test(lexeme) ? "word" : "sign";
}

function lineBreaks(text: string): number {
  return text.match(/\r\n|\n|\r/g)?.length ?? 0;
}
