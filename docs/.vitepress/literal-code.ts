import type { MarkdownIt } from "markdown-it";

/** Keeps Vue from reading `{{` in inline code, as in the set `{{1}, {2}}`, as an interpolation. VitePress does this
 *  only for code blocks. */
export function literalInlineCode(markdown: MarkdownIt): void {
  markdown.renderer.rules["code_inline"] = (tokens, i) =>
    `<code v-pre>${markdown.utils.escapeHtml(tokens[i].content)}</code>`;
}
