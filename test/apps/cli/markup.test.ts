// Text from a spec is escaped in Markdown, DOT, JUnit and GitHub output.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import { SaxesParser } from "saxes";
import { expect, test } from "vitest";
import { explain, explore, memoryHost, pageFiles, readModel, toText } from "../../../src/index.ts";
import { module, talus } from "./talus.ts";

const files = {
  "Note.tla": module(
    "Note",
    "EXTENDS TLC",
    "VARIABLE s",
    'Init == s = "a &lt; b \uffff"',
    `Next == s' = "end"`,
    'Safe == Assert(s # "end", "expected <ack> <!-- got\\n::warning::canary")',
  ),
  "Note.cfg": "INIT Init NEXT Next INVARIANT Safe",
};

/** Asserts that the tags in the spec's message are rendered as text, not as HTML. */
function expectEscaped(markdown: string): void {
  const html = new MarkdownIt({ html: true }).render(markdown);
  expect(html).toContain("&lt;ack&gt; &lt;!--");
  expect(html).not.toMatch(/<ack>|<!--/);
}

test("markup in a spec is escaped in a Markdown explanation and in a DOT graph", async () => {
  const model = await readModel({ spec: "Note.tla" }, memoryHost(files));
  const explained = await explain(model, { engines: ["bounded"] });
  expectEscaped(toText(explained, { color: false, width: 100, markdown: { date: new Date() } }));
  const graph = pageFiles(await explore(model, { graph: true, workers: 1 })).find(({ name }) => name.endsWith(".dot"));
  expect(graph?.text).toContain("a &amp;lt; b");
});

// The time limit of 35 days also exceeds the longest delay of a timer, about 24 days.
test("markup in a spec is escaped in GitHub's annotations and summary, and in JUnit XML", async () => {
  const environment = { GITHUB_ACTIONS: "true", GITHUB_STEP_SUMMARY: "summary.md" };
  const words = ["test", "--junit", "junit.xml", "--timeout", `${35 * 86_400}`];
  const { stdout, stderr, directory } = await talus.run(words, files, { environment });
  expect((stdout + stderr).match(/^\s*::\w+/gm)).toEqual(["::error"]);
  expect(stderr).not.toContain("TimeoutOverflowWarning");
  expectEscaped(readFileSync(join(directory, "summary.md"), "utf8"));
  expect(() => new SaxesParser().write(readFileSync(join(directory, "junit.xml"), "utf8")).close()).not.toThrow();
});
