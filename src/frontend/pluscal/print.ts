import { noSpan, type Span } from "../../base/span.ts";
import type { Block, Token } from "./block.ts";

/** The block as text, one string a row. */
export function linesOf(block: Block): readonly string[] {
  const lines: string[] = [];
  for (const { text, row, column } of block) {
    while (lines.length <= row) lines.push("");
    lines[row] = lines[row].padEnd(column) + text;
  }
  return lines;
}

/** The block as text, and what a part of this text stands for: a part of the algorithm, or itself, in `file`, where it
 *  begins with something that the algorithm does not say. */
export function printed(
  block: Block,
  file: string,
): { readonly text: string; readonly placeOf: (start: number, end: number) => Span } {
  const lines = linesOf(block);
  const starts = [0]; // of rows
  for (const line of lines) starts.push(starts[starts.length - 1] + line.length + 1);
  const offsetOf = ({ row, column }: Token): number => starts[row] + column;
  /** The index of the last token that begins at or before an offset. */
  const indexAt = (offset: number): number => {
    let low = 0;
    for (let high = block.length; low + 1 < high; ) {
      const middle = (low + high) >> 1;
      if (offsetOf(block[middle]) <= offset) low = middle;
      else high = middle;
    }
    return low;
  };
  const placeOf = (start: number, end: number): Span => {
    const from = indexAt(start);
    const first = block[from].span;
    if (first === noSpan) return { file, start, end };
    // up to the last token that stands for a part of the algorithm; a macro may stand elsewhere
    let to = indexAt(Math.max(start, end - 1));
    while (to > from && block[to].span === noSpan) to--;
    const last = block[to].span;
    return { file: first.file, start: first.start, end: last.end > first.start ? last.end : first.end };
  };
  return { text: lines.join("\n"), placeOf };
}
