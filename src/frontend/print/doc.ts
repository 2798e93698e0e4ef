/** Text with optional line breaks (Wadler, "A prettier printer", 2003). `width` is its length on one line. */
export type Doc =
  | string
  | { readonly kind: "concat"; readonly parts: readonly Doc[]; readonly width: number }
  | { readonly kind: "line"; readonly indent: number; readonly width: number }
  | { readonly kind: "fill"; readonly doc: Doc; readonly width: number }
  | { readonly kind: "mark"; readonly note: (offset: number) => void; readonly width: number }
  | { readonly kind: "group"; readonly flat: Doc; readonly broken: Doc; readonly width: number };

export const widthOf = (doc: Doc): number => (typeof doc === "string" ? doc.length : doc.width);

export function concat(...parts: readonly Doc[]): Doc {
  return joined(parts);
}

/** Concatenates documents, with `separator` between them. */
export function joined(docs: readonly Doc[], ...separator: readonly Doc[]): Doc {
  const parts = docs.flatMap((doc, i) => (i === 0 ? [doc] : [...separator, doc]));
  return { kind: "concat", parts, width: parts.reduce((sum: number, part) => sum + widthOf(part), 0) };
}

/** Joins documents by `separator` and a space. In a broken group, each line has as many of them as fit. */
export function filled(docs: readonly Doc[], separator: string): Doc {
  const parts = docs.map((doc, i): Doc => (i === 0 ? doc : { kind: "fill", doc, width: 1 + widthOf(doc) }));
  return joined(parts, separator);
}

/** A space, or in a broken group a new line that starts `indent` columns right of the group. */
export const line = (indent = 0): Doc => ({ kind: "line", indent, width: 1 });

/** A line that breaks every group around it. */
export const hardLine = (indent = 0): Doc => ({ kind: "line", indent, width: Infinity });

/** Prints nothing; `render` calls `note` with its offset in the result. */
export const mark = (note: (offset: number) => void): Doc => ({ kind: "mark", note, width: 0 });

/** `flat` on one line if it fits; otherwise `broken`, with all of its own lines broken. */
export const group = (flat: Doc, broken: Doc = flat): Doc => ({ kind: "group", flat, broken, width: widthOf(flat) });

/** Returns the width of the string directly after `parts[index]`, plus `outer` if nothing else follows in `parts`. */
function trailingWidth(parts: readonly Doc[], index: number, outer: number): number {
  const next = parts[index + 1];
  const closing = typeof next === "string" ? next.length : 0;
  const lastCounted = closing > 0 ? index + 1 : index;
  return closing + (lastCounted === parts.length - 1 ? outer : 0);
}

/** Lays out a document after `prefix`. A line never starts left of its group, which keeps bulleted lists intact. */
export function render(doc: Doc, prefix: string, maxWidth: number): string {
  let text = prefix;
  let column = prefix.length;
  /**
   * `margin` is the column of the enclosing broken group, or null inside a flat one. `trailing` is the width of the
   * text that must follow on the same line, such as closing brackets.
   */
  const write = (part: Doc, margin: number | null, trailing: number): void => {
    if (typeof part === "string") {
      text += part;
      column += part.length;
    } else if (part.kind === "group") {
      const fits = margin === null || (part.width < Infinity && column + part.width + trailing <= maxWidth);
      write(fits ? part.flat : part.broken, fits ? null : column, trailing);
    } else if (part.kind === "concat") {
      for (const [i, inner] of part.parts.entries()) write(inner, margin, trailingWidth(part.parts, i, trailing));
    } else if (part.kind === "fill") {
      write(column + part.width + trailing <= maxWidth ? " " : line(), margin, 0);
      write(part.doc, margin, trailing);
    } else if (part.kind === "mark") {
      part.note(text.length);
    } else if (margin === null) {
      write(" ", null, 0); // a line in a flat group
    } else {
      column = margin + part.indent;
      text += `\n${" ".repeat(column)}`;
    }
  };
  write(group(doc), column, 0);
  return text;
}
