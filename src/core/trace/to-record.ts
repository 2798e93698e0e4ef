import { escapeMarkdown, markdownBlock, markdownCode } from "../../base/escape.ts";

/** What a record says of a counterexample; all text is plain. */
export interface CounterexampleRecord {
  readonly number: number;
  readonly date: string; // 2026-01-31
  readonly file: string; // of the spec
  /** The sentence that says what was found. */
  readonly finding: string;
  /** The property that is violated, or "N/A (deadlock)". */
  readonly property: string;
  /** Each state with what leads to it and what that changes; of the first all variables. */
  readonly path: readonly { readonly title: string; readonly changes: readonly string[] }[];
  /** What fails, and what that follows from. */
  readonly explanation: readonly { readonly title: string; readonly lines: readonly string[] }[];
  /** The command that shows it again. */
  readonly command: string;
}

/** The counterexample as a section of a log in Markdown: what the checker found is filled in, what only a person can
 *  say is left open. */
export function toRecord(record: CounterexampleRecord): string {
  const lines = [
    `## Record #${record.number} - ${record.date}`,
    "",
    "### Counterexample Summary",
    escapeMarkdown(record.finding),
    "",
    "Execution path (what each step changes):",
    ...record.path.flatMap(({ title, changes }, i) => [
      `${i + 1}. State ${i + 1}: ${i === 0 ? escapeMarkdown(title) : markdownCode(title)}`,
      ...changes.map((c) => `   - ${markdownCode(c)}`),
    ]),
    "",
    "### Analysis Conclusion",
    "- **Type**: A: Invariant Too Strong / B: Spec Modeling Issue",
    `- **Violated Property**: ${escapeMarkdown(record.property)}`,
    "- **Root Cause**: ",
    "",
    ...record.explanation.flatMap(({ title, lines }) => [
      `${escapeMarkdown(title)}:`,
      markdownBlock(lines.join("\n")),
      "",
    ]),
    "### Evidence from Implementation",
    "- ",
    "",
    "### Modifications Made",
    `- **File**: ${escapeMarkdown(record.file)}`,
    "- **Before**:",
    markdownBlock("", "tla"),
    "- **After**:",
    markdownBlock("", "tla"),
    "",
    "### How to Reproduce",
    markdownBlock(record.command),
    "",
    "### User Confirmation",
    "- Confirmation Time: ",
    "- User Feedback: ",
    "",
  ];
  return lines.join("\n");
}
