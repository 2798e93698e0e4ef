/** What a piece of output is, which decides its colour. */
export type Tone = keyof typeof colors;

/** Parameters of the escape sequence that switches a tone on. */
const colors = {
  error: "1;31",
  warning: "1;33",
  note: "36",
  good: "1;32",
  changed: "33",
  faint: "2",
  strong: "1",
} as const;

const tones = Object.keys(colors) as readonly Tone[]; // the keys of a literal
const firstMark = 0xd800;
const markAt = (index: number): string => String.fromCharCode(firstMark + index);
const endMark = markAt(tones.length);

/** `text` in a tone, which `terminalText` makes a colour of.
 *
 *  NOTE(marks) A string of a spec, the name of a file and the message of a program may hold escape sequences, which
 *  could clear the terminal and write a verdict of their own. So all that is printed has its control characters listed
 *  where it leaves the process, and colours are marks until then. A mark is half a surrogate pair: no text that was
 *  read as UTF-8 holds one, and `printString` lists those that JSON can make. */
export function inTone(tone: Tone, text: string): string {
  return `${markAt(tones.indexOf(tone))}${text}${endMark}`;
}

/** `text` with every character that a terminal obeys instead of showing it listed as `\u001b`: control characters other
 *  than line feeds and tabs, those that turn the direction of writing, and the line breaks of Unicode. A JSON text
 *  keeps its meaning. */
export function visible(text: string): string {
  return text.replace(
    /(?![\n\t])[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** `text` as it is written to a terminal or a file: visible, with its marks as escape sequences where `color` is true,
 *  else without them. */
export function terminalText(text: string, color: boolean): string {
  const open: Tone[] = [];
  return visible(text).replace(/[\ud800-\udbff]/gu, (half) => {
    if (!color) return "";
    if (half !== endMark) {
      const tone = tones[half.charCodeAt(0) - firstMark] ?? "strong";
      open.push(tone);
      return `\u001b[${colors[tone]}m`;
    }
    open.pop();
    return ["0", ...open.map((tone) => colors[tone])].map((code) => `\u001b[${code}m`).join("");
  });
}
