import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { syntaxDiagnostic } from "./catalogue.ts";
import { OpenComment, OpenString, Quoted, type scan } from "./scan.ts";

/** What is wrong with a text before its tokens are put together: characters that begin no token, open strings and
 *  comments. */
export function scanFindings(text: string, file: string, scanned: ReturnType<typeof scan>): readonly Diagnostic[] {
  const findings: Diagnostic[] = scanned.errors.map(({ offset }) => {
    const character = String.fromCodePoint(text.codePointAt(offset) ?? 0);
    const finding = syntaxDiagnostic(
      "E101",
      { character: printable(character) },
      { file, start: offset, end: offset + character.length },
    );
    if (character === ";")
      return { ...finding, hint: "TLA+ needs no ';': a definition ends where the next one begins" };
    const plain = plainForm(character);
    return plain === null
      ? finding
      : { ...finding, hint: `write ${plain === " " ? "a plain space" : plain} in its place` };
  });
  for (const token of scanned.tokens) {
    const span = { file, start: token.startOffset, end: (token.endOffset ?? -1) + 1 };
    // all bytes that are not UTF-8 were read as U+FFFD, which would make different strings equal
    if (token.tokenType === Quoted && token.image.includes("\uFFFD"))
      findings.push(syntaxDiagnostic("E137", undefined, span));
    if (token.tokenType === OpenComment)
      findings.push(syntaxDiagnostic("E103", undefined, { ...span, end: span.start + 2 }));
    if (token.tokenType === OpenString) findings.push(stringFinding(token.image, file, token.startOffset));
  }
  return findings;
}

/** What word processors and web pages put in the place of signs, besides the characters that Unicode itself calls forms
 *  of one. */
const lookalikes: ReadonlyMap<string, string> = new Map([
  ["\u2032", "'"],
  ["\u2019", "'"],
  ["\u2018", "'"],
  ["\u201c", '"'],
  ["\u201d", '"'],
  ["\u2212", "-"],
  ["\u2013", "-"],
  ["\u2014", "--"],
  ["\u2a7d", "=<"],
  ["\u2a7e", ">="],
  ["\u200b", " "],
]);

function plainForm(character: string): string | null {
  const plain = lookalikes.get(character) ?? character.normalize("NFKC");
  return plain !== character && /^[ -/:-~]+$/.test(plain) ? plain : null;
}

function stringFinding(written: string, file: string, start: number): Diagnostic {
  for (const match of written.matchAll(/\\(.)/g)) {
    if (!/[ntrf\\"]/.test(match[1] ?? "")) {
      const offset = start + match.index;
      return syntaxDiagnostic("E120", { escape: match[0] }, { file, start: offset, end: offset + match[0].length });
    }
  }
  return syntaxDiagnostic("E102", undefined, { file, start, end: start + written.length });
}

function printable(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const number = `U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
  return code <= 32 || (code >= 127 && code <= 160) ? number : `'${character}' (${number})`;
}
