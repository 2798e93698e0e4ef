import { scan } from "./scan.ts";

/** Where a file has its algorithm, and the TLA+ that some translator made of it. Offsets are those of the text. */
export interface Found {
  readonly fair: boolean;
  /** After `--algorithm`. */
  readonly start: number;
  /** After the comment that holds the algorithm. */
  readonly end: number;
  readonly translation: FoundTranslation | null;
}

export interface FoundTranslation {
  /** The line with BEGIN TRANSLATION, without its line break. */
  readonly head: { readonly text: string; readonly start: number };
  /** From the line after it to the line with END TRANSLATION; null where that is missing. */
  readonly body: { readonly start: number; readonly end: number } | null;
}

/** What may follow the name of an algorithm. */
const afterName: ReadonlySet<string> = new Set(
  "{ variable variables define macro procedure process fair begin".split(" "),
);

/** A file has one algorithm. Texts about PlusCal mention the word before it comes, but not forever. */
const mostMentions = 100;

/** The algorithm of a file; null where there is none. A text that only mentions one is not taken for one. */
export function findAlgorithm(text: string): Found | null {
  const mentions = /--(fair\s+)?algorithm(?=[\s(])/g;
  for (let i = 0; i < mostMentions; i++) {
    const found = mentions.exec(text);
    if (found === null) return null;
    const start = mentions.lastIndex;
    if (!afterName.has(scan(text, "", start, 2)[1]?.text ?? "")) continue;
    return { fair: found[1] !== undefined, start, end: endOfComment(text, start), translation: findTranslation(text) };
  }
  return null;
}

/** Whether there is a translation between the lines that are for it. */
export function hasTranslation(text: string, { translation }: Found): boolean {
  const body = translation?.body ?? null;
  return (
    body !== null &&
    text
      .slice(body.start, body.end)
      .replace(/\\\*.*/g, "")
      .trim() !== ""
  );
}

/** The offset after the comment that is open at `start`; the end of the text where it is never closed. */
function endOfComment(text: string, start: number): number {
  const marks = /\(\*|\*\)/g;
  marks.lastIndex = start;
  for (let depth = 1, mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    depth += mark[0] === "(*" ? 1 : -1;
    if (depth === 0) return marks.lastIndex;
  }
  return text.length;
}

function findTranslation(text: string): FoundTranslation | null {
  const begin = /^.*\bBEGIN +TRANSLATION\b.*$/m.exec(text);
  if (begin === null) return null;
  const after = begin.index + begin[0].length;
  const lineBreak = /^\r?\n?/.exec(text.slice(after, after + 2))?.[0].length ?? 0;
  const end = /^.*\bEND +TRANSLATION\b/m.exec(text.slice(after));
  return {
    head: { text: begin[0], start: begin.index },
    body: end === null ? null : { start: after + lineBreak, end: after + end.index },
  };
}
