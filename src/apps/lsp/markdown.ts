import type { Description } from "../language/index.ts";

/** A description as Markdown: the text in TLA+, facts, the comment as it is written. */
export function markdown({ code, facts, comment }: Description): string {
  const shown = comment.replace(/[\\`*_{}[\]<>#|]/g, "\\$&").replaceAll("\n", "  \n");
  return [`\`\`\`tlaplus\n${code}\n\`\`\``, facts.map((fact) => fact.replace(/[\\`*_<>|]/g, "\\$&")).join(" · "), shown]
    .filter((part) => part !== "")
    .join("\n\n");
}
