/** A place in a text, both counted from 1. A column is a code point; a tab is one column, as editors count. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The line that holds `offset`, without its line break, and where it begins in the text. */
export interface Line {
  readonly text: string;
  readonly start: number;
}

/** Where UTF-16 `offset` is in `text`; an offset past the end is the end. Line breaks are LF, CRLF and CR. The lines of
 *  a text are counted once for all the places that are asked for one after the other. */
export function positionOf(text: string, offset: number): Position {
  const at = clamp(text, offset);
  const line = lineIndexOf(text, at);
  return { line: line + 1, column: codePoints(text.slice(lineStarts(text)[line], at)) + 1 };
}

/** Returns the line that holds the offset `at`, counted from 0. */
export function lineIndexOf(text: string, at: number): number {
  const starts = lineStarts(text);
  let line = 0; // the last whose start is not after the offset
  for (let end = starts.length; line + 1 < end;) {
    const middle = (line + end) >> 1;
    if (starts[middle] <= at) line = middle;
    else end = middle;
  }
  return line;
}

/** By text. A run has few files; the limit is for processes that live longer than one. */
const known = new Map<string, readonly number[]>();
const mostKnown = 100;

function lineStarts(text: string): readonly number[] {
  const found = known.get(text);
  if (found !== undefined) return found;
  const starts = [0];
  for (let i = 0; i < text.length; i++) if (isBreakEnd(text, i)) starts.push(i + 1);
  if (known.size === mostKnown) known.clear();
  known.set(text, starts);
  return starts;
}

/** The line of UTF-16 `offset`; an offset on a line break belongs to the line that it ends. */
export function lineAt(text: string, offset: number): Line {
  const at = clamp(text, offset);
  let start = at;
  while (start > 0 && !isBreakEnd(text, start - 1)) start--;
  let end = at;
  while (end < text.length && text[end] !== "\n" && text[end] !== "\r") end++;
  return { text: text.slice(start, end), start };
}

/** True for the last character of a line break: LF, or CR not followed by LF. */
function isBreakEnd(text: string, i: number): boolean {
  return text[i] === "\n" || (text[i] === "\r" && text[i + 1] !== "\n");
}

function clamp(text: string, offset: number): number {
  return Math.max(0, Math.min(offset, text.length));
}

function codePoints(text: string): number {
  let count = 0;
  for (const _ of text) count++;
  return count;
}
