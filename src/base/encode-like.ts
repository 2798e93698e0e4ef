/** Encodes `text`, an edited version of the file `old`, as that file is encoded. Lines before and after the edit keep
 *  their bytes, so the name of a legacy encoding need not be known. New lines end as the file's first line does.
 *  Throws if a new line has a character whose bytes cannot be determined. */
export function encodeLike(old: Buffer, text: string): Buffer {
  const bytes = old.toString("latin1"); // one character for each byte
  const mark = /^(?:\xff\xfe|\xfe\xff|\xef\xbb\xbf)/.exec(bytes)?.[0] ?? "";
  if (mark.length === 2) {
    const isBigEndian = mark === "\xfe\xff";
    const before = new TextDecoder(isBigEndian ? "utf-16be" : "utf-16le").decode(old);
    const encoded = Buffer.from(`\ufeff${splice(before, text, String, String)}`, "utf16le");
    return isBigEndian ? encoded.swap16() : encoded;
  }
  const body = bytes.slice(mark.length);
  return Buffer.from(mark + splice(body, text, fromUtf8, encoderOf(body)), "latin1");
}

type Convert = (text: string) => string;

const fromUtf8: Convert = (bytes) => Buffer.from(bytes, "latin1").toString("utf8");
const toUtf8: Convert = (text) => Buffer.from(text, "utf8").toString("latin1");

/** Replaces the lines of `old` from the first to the last one that differs from `text`. */
function splice(old: string, text: string, decode: Convert, encode: Convert): string {
  const [before, after] = [old.split(/(?<=\n)/), text.replaceAll("\r\n", "\n").split(/(?<=\n)/)];
  const isSame = (at: number): boolean => decode(before.at(at) ?? "").replace("\r\n", "\n") === after.at(at);
  const common = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < common && isSame(head)) head++;
  while (head + tail < common && isSame(-1 - tail)) tail++;
  const lineEnd = /\r?\n/.exec(old)?.[0] ?? "\n";
  const changed = after.slice(head, after.length - tail).map((line) => encode(line.replace("\n", lineEnd)));
  return [...before.slice(0, head), ...changed, ...before.slice(before.length - tail)].join("");
}

/**
 * Returns the encoder for new lines. Bytes that are not UTF-8 were read as U+FFFD, so a word that contains U+FFFD gets
 * the bytes of the word that it was copied from.
 */
function encoderOf(bytes: string): Convert {
  const words = /[\w\x80-\uffff]+/g;
  const originals = [...new Set(bytes.match(words))];
  return (line) =>
    line.replace(words, (word) => {
      if (!word.includes("\ufffd")) return toUtf8(word);
      const spellings = originals.filter((original) => fromUtf8(original) === word);
      if (spellings.length === 1) return spellings[0];
      throw new Error(`it is not in UTF-8, and the word '${word}' cannot be copied exactly; convert the file to UTF-8`);
    });
}
