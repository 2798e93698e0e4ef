export interface FoundTranslation {
  /** The line with BEGIN TRANSLATION, without its line break. */
  readonly head: { readonly text: string; readonly start: number };
  /** From the line after it to the line with END TRANSLATION; null where that is missing. */
  readonly body: { readonly start: number; readonly end: number } | null;
}

/**
 * Finds the translation of the algorithm at the offset `algorithm`, in linear time. A comment that merely mentions the
 * markers does not count, and neither does a translation below the end of the algorithm's module.
 */
export function findTranslation(text: string, moduleStart: number, algorithm: number): FoundTranslation | null {
  const searched = text.slice(moduleStart, endOfModule(text, moduleStart, algorithm));
  const lines = [...searched.matchAll(/^(.*\b(?:BEGIN|END) +TRANSLATION\b.*)(?:\r\n?|\n)?/gm)];
  const candidates: FoundTranslation[] = [];
  let end: number | null = null;
  for (const { 0: withLineBreak, 1: line, index } of lines.toReversed()) {
    const start = moduleStart + index;
    if (!beginMarker.test(line)) end = start;
    else if (!/\bEND +TRANSLATION\b/.test(line) && !(end !== null && start < algorithm && algorithm < end)) {
      const body = end === null ? null : { start: start + withLineBreak.length, end };
      candidates.push({ head: { text: line, start }, body });
    }
  }
  const first = candidates.at(-1);
  const hasDefinitions = first?.body != null && text.slice(first.body.start, first.body.end).includes("==");
  return candidates.findLast(({ head }) => startsComment(head.text)) ?? (hasDefinitions ? first : null);
}

const beginMarker = /\bBEGIN +TRANSLATION\b/;

/** Whether the marker is the first word of its line or of a comment. */
function startsComment(line: string): boolean {
  const before = line.slice(0, line.search(beginMarker));
  return !/\w/.test(before.slice(Math.max(0, before.lastIndexOf("\\*"), before.lastIndexOf("(*"))));
}

/** Returns the offset of the first `====` after `offset` that ends an outermost module, or else the end of the text. */
function endOfModule(text: string, moduleStart: number, offset: number): number {
  const outside = /---- *MODULE\b/g;
  const inModule = /---- *MODULE\b|={4,}|\(\*|\\\*.*|"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"?/g;
  const inComment = /\(\*|\*\)/g;
  for (let at = moduleStart, modules = 0, comments = 0; ;) {
    const marks = comments > 0 ? inComment : modules > 0 ? inModule : outside;
    marks.lastIndex = at;
    const mark = marks.exec(text)?.[0];
    if (mark === undefined) return text.length;
    at = marks.lastIndex;
    if (mark === "(*") comments++;
    else if (mark === "*)") comments--;
    else if (mark.startsWith("-")) modules++;
    else if (mark.startsWith("=") && --modules === 0 && at > offset) return at - mark.length;
  }
}
