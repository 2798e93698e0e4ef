/** The role of a piece of output, which determines its colour. */
export type Tone = keyof typeof colors;

/** The ANSI escape parameters of each tone. */
const colors = {
  error: "1;31",
  warning: "1;33",
  note: "36",
  good: "1;32",
  changed: "33",
  faint: "2",
  strong: "1",
} as const;

const tones = Object.keys(colors) as readonly Tone[]; // safe: `colors` is an object literal
const firstMark = 0xd800; // the first high surrogate: see NOTE(marks)
const markAt = (index: number): string => String.fromCharCode(firstMark + index);
const endMark = markAt(tones.length);

/**
 * Wraps `text` in marks, which `terminalText` turns into the colour of the tone.
 *
 * NOTE(marks) Strings in a spec, file names and messages of other programs may contain escape sequences, which could
 * clear the terminal and print a fake verdict. So control characters are escaped when output leaves the process, and
 * until then colours are represented by marks. A mark is a lone surrogate: text decoded from UTF-8 never contains one,
 * and `printString` escapes those that come from JSON.
 */
export function inTone(tone: Tone, text: string): string {
  return `${markAt(tones.indexOf(tone))}${text}${endMark}`;
}

/**
 * Escapes, as in `\u001b`, every character that a terminal would interpret: control characters other than line feed and
 * tab, bidirectional controls, and Unicode line separators. JSON text keeps its meaning.
 */
export function visible(text: string): string {
  return text.replace(
    /(?![\n\t])[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * Prepares `text` for a terminal or a file: escapes its control characters, and turns its marks into ANSI colours, or
 * removes them if `color` is false.
 */
export function terminalText(text: string, color: boolean): string {
  const open: Tone[] = []; // tones can nest, and the innermost is last
  return visible(text).replace(/[\ud800-\udbff]/gu, (mark) => {
    if (!color) return "";
    if (mark !== endMark) {
      const tone = tones[mark.charCodeAt(0) - firstMark] ?? "strong";
      open.push(tone);
      return `\u001b[${colors[tone]}m`;
    }
    open.pop();
    // reset all colours, then restore those of the enclosing tones
    return ["0", ...open.map((tone) => colors[tone])].map((code) => `\u001b[${code}m`).join("");
  });
}
