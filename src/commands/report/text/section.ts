/** A part of an answer's text. The text is the concatenation of its sections. */
export interface Section {
  /** It ends with the line breaks that separate it from the next section. */
  readonly text: string;
  /** A client that shortens the answer keeps an "essential" section whole, and the first line of a "titled" one. */
  readonly kind: "essential" | "titled" | "plain";
  /** A partial result has the final text of the sections before this one, but not of this one. */
  readonly isLate?: true | undefined;
  /** The lines of `text` that give the verdict of the answer and its caveats. */
  readonly headline?: string | undefined;
}

export const essential = (text: string): Section => ({ text, kind: "essential" });
export const titled = (text: string): Section => ({ text, kind: "titled" });
export const plain = (text: string): Section => ({ text, kind: "plain" });

/** Returns the section that opens an answer: its verdict, followed by `rest`. */
export const opening = (headline: string, rest = "\n"): Section => ({ ...essential(headline + rest), headline });

export const textOf = (sections: readonly Section[]): string => sections.map(({ text }) => text).join("");

/** Splits a text after its first paragraph, which says the result. */
export function withLead(text: string): readonly Section[] {
  const end = text.indexOf("\n\n");
  return end < 0 ? [titled(text)] : [essential(text.slice(0, end + 2)), plain(text.slice(end + 2))];
}

/** Splits the text of a trace before its last state. `hasLoop`: a paragraph about the loop follows that state. */
export function traceSections(text: string, hasLoop: boolean): readonly Section[] {
  const paragraphs = text.split(/(?<=\n\n)/);
  const last = hasLoop ? -2 : -1;
  return [plain(paragraphs.slice(0, last).join("")), essential(paragraphs.slice(last).join(""))];
}
