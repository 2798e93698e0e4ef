/** Returns the comment directly above the line of `offset` and the one at the end of that line, without comment
 *  delimiters. Empty if there is neither. */
export function commentAt(text: string, offset: number): string {
  const above: string[] = [];
  let inBlock = false;
  for (let end = text.lastIndexOf("\n", offset - 1); end >= 0; ) {
    const start = text.lastIndexOf("\n", end - 1) + 1;
    const line = text.slice(start, end).trim();
    const closes = line.endsWith("*)") && (line.startsWith("(*") || !line.includes("(*"));
    if (!inBlock && !line.startsWith("\\*") && !closes) break;
    above.unshift(withoutDelimiters(line));
    inBlock = (inBlock || closes) && !line.startsWith("(*");
    end = start - 1;
  }
  const lineEnd = text.indexOf("\n", offset);
  const trailing = /\\\*(.*)/.exec(text.slice(offset, lineEnd < 0 ? undefined : lineEnd))?.[1] ?? "";
  return [above.join("\n").trim(), trailing.trim()].filter((part) => part !== "").join("\n");
}

function withoutDelimiters(line: string): string {
  if (/^[(*)\\]*$/.test(line)) return "";
  return line
    .replace(/^(?:\(\*+|\\\*+|\*+\)?(?=\s|$))/, "")
    .replace(/\*+\)$/, "")
    .trim();
}
