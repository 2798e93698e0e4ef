/** Returns the comment directly above the line of `offset` and the one at the end of that line, without comment
 *  delimiters. Empty if there is neither. */
export function commentAt(text: string, offset: number): string {
  const parts = [commentAbove(text, offset), trailingComment(text, offset)];
  return parts.filter((part) => part !== "").join("\n");
}

/** Collects lines upwards for as long as they are line comments or belong to a block comment. */
function commentAbove(text: string, offset: number): string {
  const lines: string[] = [];
  let inBlock = false;
  let end = text.lastIndexOf("\n", offset - 1);
  while (end >= 0) {
    const start = text.lastIndexOf("\n", end - 1) + 1;
    const line = text.slice(start, end).trim();
    // a block comment that begins after code belongs to that code
    const endsBlock = line.endsWith("*)") && (line.startsWith("(*") || !line.includes("(*"));
    if (!inBlock && !line.startsWith("\\*") && !endsBlock) break;
    lines.unshift(withoutDelimiters(line));
    inBlock = (inBlock || endsBlock) && !line.startsWith("(*");
    end = start - 1;
  }
  return lines.join("\n").trim();
}

function trailingComment(text: string, offset: number): string {
  const lineEnd = text.indexOf("\n", offset);
  const restOfLine = text.slice(offset, lineEnd < 0 ? undefined : lineEnd);
  return /\\\*(.*)/.exec(restOfLine)?.[1].trim() ?? "";
}

/** Strips the comment markers at both ends. A line of markers only, like the border of a box, becomes empty. */
function withoutDelimiters(line: string): string {
  if (/^[(*)\\]*$/.test(line)) return "";
  return line
    .replace(/^(?:\(\*+|\\\*+|\*+\)?(?=\s|$))/, "")
    .replace(/\*+\)$/, "")
    .trim();
}
