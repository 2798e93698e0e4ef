import { findTranslation, type FoundTranslation } from "./find-translation.ts";
import { scan } from "./scan.ts";

/** The offsets of a PlusCal algorithm in a file, and of its existing translation. */
export interface Found {
  /** Whether it is written `--fair algorithm`. */
  readonly fair: boolean;
  /** The offset after `--algorithm`. */
  readonly start: number;
  /** The offset after the comment that holds the algorithm. */
  readonly end: number;
  readonly translation: FoundTranslation | null;
  /** The offsets after `--algorithm` of the other algorithms above the module or inside it. */
  readonly others: readonly number[];
}

/** The tokens that may follow the name of an algorithm. */
const afterName: ReadonlySet<string> = new Set(
  "{ variable variables define macro procedure process fair begin".split(" "),
);

/** The maximum number of `--algorithm` mentions to examine. A text about PlusCal may have a few before the real one. */
const maxMentions = 100;

/**
 * Finds the algorithm of a file: the first one inside a module, or else the first one; null if there is none. A mere
 * mention of `--algorithm` does not count.
 */
export function findAlgorithm(text: string): Found | null {
  const all = algorithmsIn(text);
  if (all.length === 0) return null;
  const moduleStart = Math.max(0, text.search(/---- *MODULE\b/));
  const footer = text.lastIndexOf("====");
  const beforeFooter = all.filter(({ start }) => footer < moduleStart || start < footer);
  const { fair, start } = beforeFooter.find((one) => one.start > moduleStart) ?? all[0];
  const others = beforeFooter.map((one) => one.start).filter((offset) => offset !== start);
  const translation = findTranslation(text, moduleStart, start);
  return { fair, start, end: endOfComment(text, start), translation, others };
}

function algorithmsIn(text: string): readonly Pick<Found, "fair" | "start">[] {
  const mentions = /--(fair\s+)?algorithm(?=[\s(])/g;
  const algorithms: Pick<Found, "fair" | "start">[] = [];
  for (let i = 0; i < maxMentions; i++) {
    const found = mentions.exec(text);
    if (found === null) break;
    const start = mentions.lastIndex;
    const [, tokenAfterName] = scan(text, "", start, 2);
    if (afterName.has(tokenAfterName?.text ?? "")) algorithms.push({ fair: found[1] !== undefined, start });
  }
  return algorithms;
}

/** Whether there is anything but comments between BEGIN TRANSLATION and END TRANSLATION. */
export function hasTranslation(text: string, { translation }: Found): boolean {
  const body = translation?.body ?? null;
  if (body === null) return false;
  const withoutComments = text.slice(body.start, body.end).replace(/\\\*.*/g, "");
  return withoutComments.trim() !== "";
}

/** Returns the offset after the comment that is open at `start`, or the end of the text if it is never closed. */
function endOfComment(text: string, start: number): number {
  const marks = /\(\*|\*\)/g;
  marks.lastIndex = start;
  for (let depth = 1, mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    depth += mark[0] === "(*" ? 1 : -1;
    if (depth === 0) return marks.lastIndex;
  }
  return text.length;
}
