import { paintFor } from "../../../core/diagnostic/paint.ts";
import { wrapWords } from "../../../core/diagnostic/wrap-words.ts";
import type { CodePage } from "./code-page.ts";

/** Renders the page of a code for a terminal of `width` columns. The text ends with a line break. */
export function codeText(
  { code, severity, message, about, hint, example }: CodePage,
  color: boolean,
  width: number,
): string {
  const paint = paintFor(color);
  const mark = { error: paint.error, warning: paint.warning, note: paint.note }[severity];
  const indented = (text: string): string => text.replaceAll(/^(?=.)/gm, "    ");
  const parts = [
    `${mark(`${severity} ${code}`)}: ${paint.strong(message)}`,
    about,
    ...(hint === null ? [] : [`${paint.note("hint")}: ${hint}`]),
  ].map((part) => wrapWords(part, width));
  const examples =
    example === null
      ? []
      : [paint.strong("Wrong"), indented(example.wrong), paint.strong("Right"), indented(example.right)];
  return `${[...parts, ...examples].join("\n\n")}\n`;
}
