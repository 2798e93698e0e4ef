import { printValue } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import { type ValuePart, partsOf } from "./parts.ts";

/** The lines of `value` as TLA+ text, none wider than `width` columns where that is possible: a value that fits stays
 *  on one line; else its parts go on lines of their own, under each other, and short parts share lines. Lines after the
 *  first are indented under the first part. */
export function layoutValue(value: Value, width: number): readonly string[] {
  const flat = printValue(value);
  if (flat.length <= width) return [flat];
  const { open, close, separator, parts } = partsOf(value);
  return parts.length === 0 ? [flat] : bracketed(open, close, parts, separator.trimEnd(), width);
}

/** `head` with what `layout` makes of the columns behind it; below it where it leaves too little room. */
export function layoutBehind(
  head: string,
  layout: (width: number) => readonly string[],
  width: number,
): readonly string[] {
  const beside = layout(width - head.length);
  if (beside.length === 1 || head.length <= width / 4)
    return beside.map((line, i) => (i === 0 ? head : " ".repeat(head.length)) + line);
  return [head.trimEnd(), ...layout(width - 8).map((line) => `        ${line}`)];
}

/** Values with commas between them, over as many lines as they take. */
export function layoutList(values: readonly Value[], width: number): readonly string[] {
  return bracketed(
    "",
    "",
    values.map((value) => ({ label: "", key: null, value })),
    ",",
    width,
  );
}

/** Pieces of text with commas between them, short ones next to each other. */
export function layoutPieces(pieces: readonly (readonly string[])[], width: number): readonly string[] {
  return fill(
    pieces.map((piece, i) => closeWith(piece, i < pieces.length - 1 ? "," : "")),
    width,
  );
}

function bracketed(
  open: string,
  close: string,
  parts: readonly ValuePart[],
  separator: string,
  width: number,
): readonly string[] {
  const inner = width - open.length - separator.length;
  const pieces = parts.map((part, i) => closeWith(layoutPart(part, inner), i + 1 < parts.length ? separator : ""));
  const rows = fill(pieces, inner + separator.length);
  const lines = rows.map((line, i) => (i === 0 ? open : " ".repeat(open.length)) + line);
  return closeWith(lines, close);
}

/** A labelled part: the value behind its label when that leaves it some room, else below it. A long key has lines of its
 *  own. */
function layoutPart(part: ValuePart, width: number): readonly string[] {
  if (part.key !== null && part.label.length > width - 4) {
    const behind = ` :> ${printValue(part.value)}`;
    if (behind.length <= width / 3) return closeWith(layoutValue(part.key, width - behind.length), behind);
    const key = closeWith(layoutValue(part.key, width - " :>".length), " :>");
    return [...key, ...layoutValue(part.value, width - 4).map((line) => `    ${line}`)];
  }
  const beside = layoutValue(part.value, width - part.label.length);
  if (
    beside.length === 1 ||
    part.label.length <= 6 ||
    (part.label.length <= width / 3 && width - part.label.length >= 30)
  ) {
    return beside.map((line, i) => (i === 0 ? part.label : " ".repeat(part.label.length)) + line);
  }
  return [part.label.trimEnd(), ...layoutValue(part.value, width - 4).map((line) => `    ${line}`)];
}

/** Puts short pieces next to each other, such as the elements of a set of names; all else gets lines of its own. */
function fill(pieces: readonly (readonly string[])[], width: number): readonly string[] {
  const rows: string[] = [];
  let open = false; // may the last row take more?
  for (const piece of pieces) {
    const [text = ""] = piece;
    const short = piece.length === 1 && text.length <= width / 2;
    const last = rows[rows.length - 1] ?? "";
    if (short && open && last.length + 1 + text.length <= width) rows[rows.length - 1] = `${last} ${text}`;
    else rows.push(...piece);
    open = short;
  }
  return rows;
}

function closeWith(lines: readonly string[], end: string): readonly string[] {
  return lines.map((line, i) => (i === lines.length - 1 ? line + end : line));
}
