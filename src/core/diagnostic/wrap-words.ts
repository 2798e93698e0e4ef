import { displayWidth } from "./display-width.ts";

/**
 * Wraps lines longer than `width` columns at spaces. Continuation lines keep the indentation of their line, or align
 * with the text after its bullet. A word longer than a line is not split.
 */
export function wrapWords(text: string, width: number): string {
  return text
    .split("\n")
    .flatMap((line) => (columns(line) <= width ? [line] : wrapLine(line, width)))
    .join("\n");
}

function wrapLine(line: string, width: number): readonly string[] {
  const [head] = /^[^\p{L}\p{N}"'(]*(?<=^|\s)/u.exec(line) ?? [""];
  const indent = " ".repeat(Math.min(columns(head), Math.floor(width / 2)));
  const lines: string[] = [];
  let current = head;
  let isEmpty = true;
  for (const word of line.slice(head.length).split(" ")) {
    if (!isEmpty && columns(current) + 1 + columns(word) > width) {
      lines.push(current.trimEnd());
      current = indent + word;
    } else current += isEmpty ? word : ` ${word}`;
    isEmpty = false;
  }
  return [...lines, current];
}

/** Returns the display width. Colour marks have none: see NOTE(marks). */
function columns(text: string): number {
  return displayWidth(text.replace(/[\ud800-\udbff](?![\udc00-\udfff])/g, ""));
}
