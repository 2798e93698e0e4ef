import { paintFor, type Paint } from "../../../core/diagnostic/index.ts";
import type { Style } from "./style.ts";

/** The marks in front of a result. Words always follow them, so they need neither colour nor a legend. */
const marks = {
  proved: { unicode: "✓", ascii: "+", tone: "good" },
  bounded: { unicode: "≤", ascii: "~", tone: "warning" },
  failed: { unicode: "✗", ascii: "x", tone: "error" },
  weak: { unicode: "!", ascii: "!", tone: "warning" },
  open: { unicode: "?", ascii: "?", tone: "warning" },
  skipped: { unicode: "-", ascii: "-", tone: "faint" },
} as const satisfies Record<string, { unicode: string; ascii: string; tone: keyof Paint }>;

export type Mark = keyof typeof marks;

/** Returns an indented row that begins with a mark. */
export function markedRow(mark: Mark, text: string, style: Style): string {
  const { unicode, ascii, tone } = marks[mark];
  return `  ${paintFor(style.color)[tone](style.ascii === true ? ascii : unicode)} ${text}`;
}
