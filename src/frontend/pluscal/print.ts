import { noSpan, type Span } from "../../base/span.ts";
import type { Block, Token } from "./block.ts";

/** Prints a block, one string per row. */
export function linesOf(block: Block): readonly string[] {
  const lines: string[] = [];
  for (const { text, row, column } of block) {
    while (lines.length <= row) lines.push("");
    lines[row] = lines[row].padEnd(column) + text;
  }
  return lines;
}

/**
 * Prints a block. `placeOf` maps a range of the text to its span in the algorithm, or to a span in `file` if the range
 * begins with generated text.
 */
export function printed(
  block: Block,
  file: string,
): { readonly text: string; readonly placeOf: (start: number, end: number) => Span } {
  const lines = linesOf(block);
  const rowOffsets = [0]; // the offset of each row
  for (const line of lines) rowOffsets.push(rowOffsets[rowOffsets.length - 1] + line.length + 1);
  const offsetOf = ({ row, column }: Token): number => rowOffsets[row] + column;
  /** Finds the last token that begins at or before an offset, by binary search. */
  const tokenIndexAt = (offset: number): number => {
    let low = 0;
    for (let high = block.length; low + 1 < high;) {
      const middle = (low + high) >> 1;
      if (offsetOf(block[middle]) <= offset) low = middle;
      else high = middle;
    }
    return low;
  };
  const placeOf = (start: number, end: number): Span => {
    const from = tokenIndexAt(start);
    const first = block[from].span;
    if (first === noSpan) return { file, start, end };
    // end at the last token that comes from the algorithm; one from a macro may lie earlier in the file
    let to = tokenIndexAt(Math.max(start, end - 1));
    while (to > from && block[to].span === noSpan) to--;
    const last = block[to].span;
    return { file: first.file, start: first.start, end: last.end > first.start ? last.end : first.end };
  };
  return { text: lines.join("\n"), placeOf };
}
