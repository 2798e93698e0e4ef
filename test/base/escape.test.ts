// Escaped random text keeps its content in Markdown, XML, DOT and GitHub commands.
import * as fc from "fast-check";
import MarkdownIt from "markdown-it";
import { SaxesParser } from "saxes";
import { expect, test } from "vitest";
import {
  escapeDot,
  escapeGithubCommand,
  escapeGithubLog,
  escapeMarkdown,
  escapeXml,
  markdownBlock,
  markdownCode,
} from "../../src/base/escape.ts";

// Random texts are built from fragments and characters that are special in at least one of the formats.
const markup = "<a> <!-- ]]> &lt; &#65; ``` :: ##[ %0A 1. --- [a](b) \\N \\l ~~ ** http://a.example".split(" ");
const unit = fc.constantFrom(...markup, ..."\\`*_[]<>&|~$#+=-!:,%\"'a1ä😀 \t\n\r\0\uffff\u00a0", "    ", "\ud800");

/** Tests a property on random texts. */
function check(property: (text: string) => void): Promise<void> {
  return fc.assert(fc.property(fc.string({ unit, minLength: 1 }), property), { numRuns: 300 });
}

/** Returns the text that a reader should see: unprintable characters appear as `\uXXXX`. */
const shown = (text: string): string =>
  text.replace(/[\r\0\uffff\ud800]/gu, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`);

const markdown = new MarkdownIt({ html: true });
const html = markdown.utils.escapeHtml;

test.each(["TEXT", "- **Name**: TEXT", "| a | b |\n|---|---|\n| TEXT | c |"])(
  "Markdown shows the text in %j",
  async (frame) => {
    const expected = markdown.render(frame);
    await check((text) => {
      const rendered = markdown.render(frame.replace("TEXT", () => escapeMarkdown(text)));
      expect(rendered.replaceAll("<br>", "\n")).toBe(expected.replace("TEXT", () => html(shown(text))));
    });
  },
);

test("no text can end a Markdown code block or span", async () => {
  await check((text) => {
    expect(markdown.parse(markdownBlock(text), {}).map(({ type }) => type)).toEqual(["fence"]);
    const spans = markdown.parse(markdownCode(text), {})[1].children?.map((t) => [t.type, t.content.trim()]);
    expect(spans).toEqual([["code_inline", shown(text).replaceAll("\n", " ").trim()]]);
  });
});

test("an XML parser reads the text back, from an attribute and from an element", async () => {
  await check((text) => {
    const read: string[] = [];
    const parser = new SaxesParser();
    parser.on("attribute", ({ value }) => void read.push(value));
    parser.on("text", (value) => void read.push(value));
    parser.write(`<a b="${escapeXml(text)}">${escapeXml(text)}</a>`).close();
    expect(read).toEqual([shown(text), shown(text)]);
  });
});

test("a DOT label has only valid escapes, and unescapes to the text", async () => {
  await check((text) => {
    const label = escapeDot(text);
    expect(label).toMatch(/^(?:[^"\\&\n]|\\["\\l]|&amp;)*$/);
    expect(label.replace(/\\(.)/g, (_, c) => (c === "l" ? "\n" : c)).replaceAll("&amp;", "&")).toBe(shown(text));
  });
});

test("GitHub's log gets no workflow command, and JSON keeps its meaning", async () => {
  await check((text) => {
    const lines = escapeGithubLog(text).split(/[\r\n]/);
    expect(lines.filter((line) => line.trimStart().startsWith("::") || line.includes("##["))).toEqual([]);
    expect(JSON.parse(escapeGithubLog(JSON.stringify(text)))).toBe(text);
  });
});

test.each(["message", "property"] as const)(
  "the %s of a GitHub command has no separator, and decodes",
  async (part) => {
    await check((text) => {
      expect(escapeGithubCommand(text, part)).not.toMatch(part === "message" ? /[\r\n]/ : /[\r\n:,]/);
      expect(decodeURIComponent(escapeGithubCommand(text, part))).toBe(text);
    });
  },
);
