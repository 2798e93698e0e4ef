import type { Description } from "../language/index.ts";
import { escapeMarkdown, markdownBlock } from "../../base/escape.ts";

/** A description as Markdown: the text in TLA+, facts, the comment as it is written. */
export function markdown({ code, facts, comment }: Description): string {
  const shown = comment.split(/\r?\n/).map(escapeMarkdown).join("  \n");
  return [markdownBlock(code, "tlaplus"), facts.map(escapeMarkdown).join(" · "), shown]
    .filter((part) => part !== "")
    .join("\n\n");
}
