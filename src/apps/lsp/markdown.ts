import { type MarkupContent, MarkupKind } from "vscode-languageserver/node";
import type { Description } from "../language/index.ts";
import { escapeMarkdown, markdownBlock } from "../../base/escape.ts";

/** Returns a description in the first of the client's formats. A client that names none takes a string of Markdown. */
export function hoverContents(description: Description, [kind]: readonly MarkupKind[] = []): MarkupContent | string {
  if (kind === undefined) return markdown(description);
  if (kind === MarkupKind.Markdown) return { kind, value: markdown(description) };
  const { code, facts, comment } = description;
  const value = [code, facts.join(" · "), comment].filter((part) => part !== "").join("\n\n");
  return { kind: MarkupKind.PlainText, value };
}

/** Formats a description as Markdown: the TLA+ code, the facts, and the comment verbatim. */
export function markdown({ code, facts, comment }: Description): string {
  const shown = comment.split(/\r?\n/).map(escapeMarkdown).join("  \n"); // two spaces keep a line break
  return [markdownBlock(code, "tlaplus"), facts.map(escapeMarkdown).join(" · "), shown]
    .filter((part) => part !== "")
    .join("\n\n");
}
