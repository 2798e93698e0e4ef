import { checksumOf } from "./checksum.ts";
import type { Found } from "./find-algorithm.ts";
import { linesOf } from "./print.ts";
import type { Translation } from "./translate.ts";

/** The text of a file with the translation of its algorithm between the lines BEGIN TRANSLATION and END TRANSLATION, which
 *  are added after the algorithm where they are missing. Nothing else changes. The first line notes the checksums by which
 *  other tools see changes, unless it says `\in STRING`. */
export function withTranslation(text: string, found: Found, translation: Translation): string {
  const lineBreak = /\r?\n/.exec(text)?.[0] ?? "\n";
  const { translation: old, end } = found;
  const written = old?.body == null ? [] : text.slice(old.body.start, old.body.end).split(/\r?\n/).slice(0, -1);
  const now = [...translation.report, ...linesOf(translation.definitions).map((line) => line.trimEnd()), ""];
  // a translation that differs in its layout only is as good
  const lines = withoutBlanks(written) === withoutBlanks(now) ? written : now;
  const sums = { pcal: translation.checksum(), tla: checksumOf(lines.join("")) };
  const body = lines.map((line) => `${line}${lineBreak}`).join("");
  if (old === null) {
    const after = text.slice(end).search(/\r?\n/);
    const at = after < 0 ? text.length : end + after + lineBreak.length;
    const head = `\\* BEGIN TRANSLATION ${noted(sums)}${lineBreak}`;
    return `${text.slice(0, at)}${head}${body}\\* END TRANSLATION${lineBreak}${text.slice(at)}`;
  }
  const { head } = old;
  const next = old.body ?? { start: head.start + head.text.length + lineBreak.length, end: 0 };
  const rest = old.body === null ? `\\* END TRANSLATION${lineBreak}${text.slice(next.start)}` : text.slice(next.end);
  return `${text.slice(0, head.start)}${withSums(head.text, sums)}${lineBreak}${body}${rest}`;
}

function withoutBlanks(lines: readonly string[]): string {
  return lines.join("").replace(/\s+/g, "");
}

interface Sums {
  readonly pcal: string;
  readonly tla: string;
}

function noted({ pcal, tla }: Sums): string {
  return `(chksum(pcal) = "${pcal}" /\\ chksum(tla) = "${tla}")`;
}

function withSums(head: string, sums: Sums): string {
  if (!/ch(?:ec)?ksum\(/i.test(head)) return `${head.trimEnd()} ${noted(sums)}`;
  return head
    .replace(/(ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*)"[0-9a-f]*"/i, `$1"${sums.pcal}"`)
    .replace(/(ch(?:ec)?ksum\(tla\+?\)\s*=\s*)"[0-9a-f]*"/i, `$1"${sums.tla}"`);
}
