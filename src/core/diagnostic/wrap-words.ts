import { displayWidth } from "./display-width.ts";

/**
 * Wraps lines longer than `width` columns at spaces. Continuation lines keep the indentation of their line, or align
 * with the text after its bullet. A word longer than a line is not split, and neither is a line that ends in a command.
 */
export function wrapWords(text: string, width: number): string {
  return text
    .split("\n")
    .flatMap((line) => (columns(line) <= width || endsInCommand.test(line) ? [line] : wrapLine(line, width)))
    .join("\n");
}

/** Matches a line such as `To see why: talus explain Spec.tla`, which a line break would spoil for pasting. */
const endsInCommand = /: talus [a-z]/;

/** Matches the spaces and symbols before the first word of a line, up to the last space among them. */
const indentationAndBullet = /^[^\p{L}\p{N}"'(]*(?<=^|\s)/u;

function wrapLine(line: string, width: number): readonly string[] {
  const [prefix] = indentationAndBullet.exec(line) ?? [""];
  const indent = " ".repeat(Math.min(columns(prefix), Math.floor(width / 2)));
  const [firstWord, ...words] = line.slice(prefix.length).split(" ");
  const lines: string[] = [];
  let current = prefix + firstWord;
  for (const word of words) {
    if (columns(current) + 1 + columns(word) > width) {
      lines.push(current.trimEnd());
      current = indent + word;
    } else current += ` ${word}`;
  }
  return [...lines, current];
}

/** Returns the display width. The marks that `inTone` inserts for colours are lone surrogates, and have no width. */
function columns(text: string): number {
  return displayWidth(text.replace(/[\ud800-\udbff](?![\udc00-\udfff])/g, ""));
}
