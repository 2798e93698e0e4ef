// Widths come from the table behind string-width. That package itself compiles a pattern of all emoji sequences when it
// is loaded, which would add a tenth of a second to the start of each thread.
import { eastAsianWidth } from "get-east-asian-width";
import { visible } from "./terminal-text.ts";

const zeroWidth = /^[\p{Mn}\p{Me}\p{Cf}]$/u;

/** Columns that a terminal uses for `text`, which holds no tabs or control characters (see `showLine`). */
export function displayWidth(text: string): number {
  let width = 0;
  for (const char of text) width += charWidth(char);
  return width;
}

/** `text` as it is shown on a terminal: tabs become spaces up to the next multiple of four columns, and characters that
 *  a terminal would obey are listed. */
export function showLine(text: string): string {
  let shown = "";
  let column = 0;
  for (const char of text) {
    const piece = char === "\t" ? " ".repeat(4 - (column % 4)) : visible(char);
    shown += piece;
    column += displayWidth(piece);
  }
  return shown;
}

function charWidth(char: string): number {
  return zeroWidth.test(char) ? 0 : eastAsianWidth(char.codePointAt(0) ?? 0);
}
