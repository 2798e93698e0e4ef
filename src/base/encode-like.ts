import { isUtf8 } from "node:buffer";

/** Encodes `text`, an edited version of the file `old`, as that file is encoded. Lines before and after the edit keep
 *  their bytes, so the name of a legacy encoding need not be known. New lines end as the file's first line does.
 *  Throws if a new line has a character whose bytes cannot be determined. */
export function encodeLike(old: Buffer, text: string): Buffer {
  const bytes = old.toString("latin1"); // one character for each byte
  const byteOrderMark = /^(?:\xff\xfe|\xfe\xff|\xef\xbb\xbf)/.exec(bytes)?.[0] ?? "";
  const isUtf16 = byteOrderMark.length === 2;
  if (isUtf16) {
    const isBigEndian = byteOrderMark === "\xfe\xff";
    const before = new TextDecoder(isBigEndian ? "utf-16be" : "utf-16le").decode(old);
    const encoded = Buffer.from(`\ufeff${splice(before, text, unchanged, unchanged)}`, "utf16le");
    return isBigEndian ? encoded.swap16() : encoded;
  }
  const body = bytes.slice(byteOrderMark.length);
  return Buffer.from(byteOrderMark + splice(body, text, fromUtf8, isUtf8(old) ? toUtf8 : toUtf8IfIntact), "latin1");
}

/** Converts between text and bytes, where the bytes are held in a string with one character for each. */
type Convert = (text: string) => string;

const unchanged: Convert = (text) => text;
const fromUtf8: Convert = (bytes) => Buffer.from(bytes, "latin1").toString("utf8");
const toUtf8: Convert = (text) => Buffer.from(text, "utf8").toString("latin1");

/** Replaces the lines of `old` from the first to the last one that differs from `text`. */
function splice(old: string, text: string, decode: Convert, encode: Convert): string {
  const linesOf = (whole: string): readonly string[] => whole.split(/(?<=\n)/); // each keeps its line end
  const before = linesOf(old);
  const after = linesOf(text.replaceAll("\r\n", "\n"));
  const isSame = (at: number): boolean => decode(before.at(at) ?? "").replace("\r\n", "\n") === after.at(at);
  const common = Math.min(before.length, after.length);
  // Count the lines that are unchanged at the start and at the end.
  let head = 0;
  let tail = 0;
  while (head < common && isSame(head)) head++;
  while (head + tail < common && isSame(-1 - tail)) tail++;
  const lineEnd = /\r?\n/.exec(old)?.[0] ?? "\n";
  const changed = after.slice(head, after.length - tail).map((line) => encode(line.replace("\n", lineEnd)));
  return [...before.slice(0, head), ...changed, ...before.slice(before.length - tail)].join("");
}

/** Bytes that are not UTF-8 were read as U+FFFD, and cannot be written again. */
function toUtf8IfIntact(line: string): string {
  if (!line.includes("\ufffd")) return toUtf8(line);
  throw new Error(`it is not in UTF-8, and the line '${line.trim()}' cannot be written exactly; convert it to UTF-8`);
}
