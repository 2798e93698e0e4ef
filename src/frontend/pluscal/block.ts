// Blocks of positioned tokens, from which the translation is assembled without disturbing the alignment of bullets.
import type { Span } from "../../base/span.ts";

/** A token with its position in a block. */
export interface Token {
  /** "sign" is an operator or generated text. "own" is a generated `pc` or `stack`, to be indexed by the process. */
  readonly kind: "word" | "string" | "sign" | "own";
  readonly text: string; // a string includes its quotes
  readonly row: number; // rows and columns from 0
  readonly column: number;
  /** The part of the algorithm that it comes from. */
  readonly span: Span;
}

/**
 * Two-dimensional text, as tokens in reading order. Columns are kept because the alignment of bullets matters in TLA+.
 */
export type Block = readonly Token[];

/** A block of one token. */
export function word(text: string, span: Span, kind: Token["kind"] = "sign"): Block {
  return [{ kind, text, row: 0, column: 0, span }];
}

/** Moves the tokens so that the block begins in row 0, and its leftmost row in column 0. */
export function normalized(tokens: Block): Block {
  if (tokens.length === 0) return tokens;
  const left = Math.min(...tokens.filter((token, i) => token.row !== tokens[i - 1]?.row).map(({ column }) => column));
  return moved(tokens, -tokens[0].row, -left);
}

function moved(block: Block, rows: number, columns: number): Block {
  if (rows === 0 && columns === 0) return block;
  return block.map(({ kind, text, row, column, span }) => ({
    kind,
    text,
    row: row + rows,
    column: column + columns,
    span,
  }));
}

/** Concatenates blocks, each starting where the previous one ends. */
export function beside(...blocks: readonly Block[]): Block {
  return inOneRow(blocks, 0);
}

/** Concatenates blocks with a space between them. */
export function spaced(...blocks: readonly Block[]): Block {
  return inOneRow(blocks, 1);
}

function inOneRow(blocks: readonly Block[], gap: number): Block {
  const all: Token[] = [];
  for (const block of blocks) {
    const last = all[all.length - 1];
    for (const token of last === undefined ? block : moved(block, last.row, endOf(last) + gap)) all.push(token);
  }
  return all;
}

/** Stacks blocks, each starting in column 0 of a new row. */
export function below(...blocks: readonly Block[]): Block {
  const all: Token[] = [];
  for (const block of blocks) {
    const last = all[all.length - 1];
    for (const token of last === undefined ? block : moved(block, last.row + 1, 0)) all.push(token);
  }
  return all;
}

function endOf(token: Token): number {
  return token.column + token.text.length;
}

/**
 * Replaces tokens by the blocks that `change` returns; null keeps a token. The rest of the row shifts, and so does each
 * later row that is aligned with a shifted token, so that bullets stay aligned.
 */
export function rewrite(block: Block, change: (token: Token, index: number) => Block | null): Block {
  const result: Token[] = [];
  const shifts: number[] = []; // of each token of `block`, in columns
  const shiftOfRow = (firstToken: number): number => {
    const anchor = anchorOf(block, firstToken);
    return anchor < 0 ? 0 : shifts[anchor];
  };
  block.forEach((token, i) => {
    const previous = block[i - 1];
    const lastWritten = result[result.length - 1];
    const startsRow = previous === undefined || previous.row !== token.row;
    // within a row, a token keeps its distance from the previous one
    const column = startsRow ? token.column + shiftOfRow(i) : endOf(lastWritten) + token.column - endOf(previous);
    const row = previous === undefined ? 0 : lastWritten.row + token.row - previous.row;
    shifts.push(column - token.column);
    result.push(...moved(change(token, i) ?? [{ ...token, row: 0, column: 0 }], row, column));
  });
  return result;
}

/**
 * Returns the token with which the row starting at `index` is aligned, or -1: the last token at or left of its column,
 * in the nearest row above that is not indented further.
 */
function anchorOf(block: Block, index: number): number {
  const { column } = block[index];
  for (let start = index; start > 0;) {
    const end = start;
    while (start > 0 && block[start - 1].row === block[end - 1].row) start--;
    if (block[start].column > column) continue;
    let anchor = start;
    while (anchor + 1 < end && block[anchor + 1].column <= column) anchor++;
    return anchor;
  }
  return -1;
}

/** Whether the token names a field of a record (`r.x`, `[x |-> 1]`, `[x : S]`), which is not a variable. */
export function isField(block: Block, index: number): boolean {
  const before = block[index - 1]?.text;
  const after = block[index + 1]?.text;
  return before === "." || ((before === "[" || before === ",") && (after === ":" || after === "|->" || after === "↦"));
}

/**
 * Replaces the names in `values` by their expressions, in parentheses unless the expression or the block is one token.
 */
export function substitute(block: Block, values: ReadonlyMap<string, Block>): Block {
  return rewrite(block, (token, i) => {
    const value = token.kind === "word" && !isField(block, i) ? values.get(token.text) : undefined;
    if (value === undefined || value.length === 1 || block.length === 1) return value ?? null;
    return beside(word("(", token.span), value, word(")", token.span));
  });
}
