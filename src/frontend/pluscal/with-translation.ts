import { checksumOf } from "../../base/checksum.ts";
import type { Found } from "./find-algorithm.ts";
import { linesOf } from "./print.ts";
import type { Translation } from "./translate.ts";

/**
 * Returns the file's text with the translation between the lines BEGIN TRANSLATION and END TRANSLATION, which are added
 * after the algorithm if they are missing. Nothing else changes. The BEGIN line records the checksums by which other
 * tools detect changes, unless it says `\in STRING`. If the translation in the file `isCurrent`, it keeps its layout.
 */
export function withTranslation(text: string, found: Found, translation: Translation, isCurrent = false): string {
  const lineBreak = lineBreaks.exec(text)?.[0] ?? "\n";
  const { translation: old, end } = found;
  const written = old?.body == null ? [] : text.slice(old.body.start, old.body.end).split(lineBreaks).slice(0, -1);
  const current = [...translation.report, ...linesOf(translation.definitions).map((line) => line.trimEnd()), ""];
  const lines = isCurrent && withoutBlanks(written) === withoutBlanks(current) ? written : current;
  const sums = { pcal: translation.checksums()[0], tla: checksumOf(lines.join("")) };
  const body = lines.map((line) => `${line}${lineBreak}`).join("");
  const endLine = `\\* END TRANSLATION${lineBreak}`;
  if (old === null) {
    const beginLine = `\\* BEGIN TRANSLATION ${checksumText(sums)}${lineBreak}`;
    const [before, after] = splitAfterComment(text, end, lineBreak);
    return before + beginLine + body + endLine + after;
  }
  const { head } = old;
  const afterHead = text.slice(head.start + head.text.length).replace(lineBreaks, "");
  const rest = old.body === null ? endLine + afterHead : text.slice(old.body.end);
  return text.slice(0, head.start) + withSums(head.text, sums) + lineBreak + body + rest;
}

/** A file may mix them. */
const lineBreaks = /\r\n?|\n/;

/** Splits the text below the line on which a comment ends. If something on that line may continue on the next, it moves
 *  to the second part and keeps its column, which matters in a list of conjuncts. */
function splitAfterComment(text: string, end: number, lineBreak: string): readonly [string, string] {
  const restOfLine = /^[ \t]*(?:\\\*.*)?(?:\r\n?|\n)/.exec(text.slice(end))?.[0];
  if (restOfLine !== undefined) return [text.slice(0, end) + restOfLine, text.slice(end + restOfLine.length)];
  const lineStart = Math.max(text.lastIndexOf("\n", end - 1), text.lastIndexOf("\r", end - 1)) + 1;
  return [text.slice(0, end) + lineBreak, text.slice(lineStart, end).replace(/[^\t]/gu, " ") + text.slice(end)];
}

function withoutBlanks(lines: readonly string[]): string {
  return lines.join("").replace(/\s+/g, "");
}

interface Sums {
  readonly pcal: string;
  readonly tla: string;
}

function checksumText({ pcal, tla }: Sums): string {
  return `(chksum(pcal) = "${pcal}" /\\ chksum(tla) = "${tla}")`;
}

/** Updates the checksums that a BEGIN TRANSLATION line has, or appends both if it mentions none. */
function withSums(head: string, sums: Sums): string {
  if (!/ch(?:ec)?ksum\(/i.test(head)) return `${head.trimEnd()} ${checksumText(sums)}`;
  return head
    .replace(/(ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*)"[0-9a-f]*"/i, `$1"${sums.pcal}"`)
    .replace(/(ch(?:ec)?ksum\(tla\+?\)\s*=\s*)"[0-9a-f]*"/i, `$1"${sums.tla}"`);
}
