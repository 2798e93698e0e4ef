// One escaping function for each output format: text from a spec must never be read as markup.

const unicodeEscape = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
const reference = (character: string): string => `&#${character.charCodeAt(0)};`;

/**
 * Escapes, as in `\u001b`, the characters that XML and HTML forbid, and all control characters but tab and line feed.
 */
function printable(text: string): string {
  return text.replace(/(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, unicodeEscape);
}

/** Matches the characters that Markdown would read as markup. */
const markdownSyntax = new RegExp(
  [
    /[\\`*[\]<>&|~$]/, // special anywhere
    /(?<![a-z0-9])_|_(?![a-z0-9])/, // an underscore, except inside a word
    /^[#+=-]|(?<=^\d+)[.)]/, // the start of a heading or a list
    /:(?=\/\/)|(?<=www)\./, // a part of an automatic link
  ]
    .map(({ source }) => source)
    .join("|"),
  "gi",
);

/** Returns one line of GitHub-flavoured Markdown that renders as `text` in a paragraph, list item or table cell. */
export function escapeMarkdown(text: string): string {
  return printable(text)
    .replace(markdownSyntax, "\\$&")
    .replace(/^\s|\s$/g, reference)
    .replaceAll("\n", "<br>");
}

/** Returns `text` as a Markdown code span. Line breaks become spaces. */
export function markdownCode(text: string): string {
  const fence = "`".repeat(longestBacktickRun(text) + 1);
  const line = printable(text).replaceAll("\n", " ");
  const pad = /^[` ]|[` ]$|^$/.test(line) ? " " : "";
  return `${fence}${pad}${line}${pad}${fence}`;
}

/** Returns `text` as a fenced Markdown code block. */
export function markdownBlock(text: string, language = ""): string {
  const fence = "`".repeat(Math.max(3, longestBacktickRun(text) + 1));
  return `${fence}${language}\n${text}\n${fence}`;
}

function longestBacktickRun(text: string): number {
  return [...text.matchAll(/`+/g)].reduce((longest, [run]) => Math.max(longest, run.length), 0);
}

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Returns `text` for an element or a double-quoted attribute of XML 1.0. */
export function escapeXml(text: string): string {
  return printable(text).replace(/[&<>"\t\n]/g, (character) => entities[character] ?? reference(character));
}

/** Returns `text` for a double-quoted Graphviz label, with left-aligned lines. Graphviz expands entities there. */
export function escapeDot(text: string): string {
  return printable(text).replace(/["\\]/g, "\\$&").replaceAll("&", "&amp;").replaceAll("\n", "\\l");
}

/** Returns `text` for the log of GitHub Actions, which runs `::command` at the start of a line and `##[command]`
 *  anywhere. A JSON text keeps its meaning. */
export function escapeGithubLog(text: string): string {
  return text.replace(/:(?=:)(?<=^[\s\x85]*:)|\[(?<=##\[)/gm, unicodeEscape);
}

/** Returns `text` for the message or a property of a GitHub workflow command. */
export function escapeGithubCommand(text: string, part: "message" | "property"): string {
  return text.replace(part === "message" ? /[%\r\n]/g : /[%\r\n:,]/g, encodeURIComponent);
}
