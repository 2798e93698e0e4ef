// The page on which the VS Code extension shows a result.
import { expect, test } from "vitest";
import { answerPage } from "../../editors/vscode/src/answer-page.ts";
import { sourceFiles } from "../tidy/sources.ts";

const answer = { verdict: "violated", headline: "Violated.", text: "Violated.\n\n<Go(1)>  Lock.tla:8", page: null };

test("a text result is escaped, and its locations become links", () => {
  const html = answerPage(answer);
  expect(html).toContain('&lt;Go(1)&gt;  <a href="#" data-place="Lock.tla:8">Lock.tla:8</a>');
  expect(html.match(/Violated\./g)).toHaveLength(1); // the headline is not repeated in the text
});

test("the extension overrides exactly the CSS variables that the dark theme of a trace page sets", () => {
  const cssVariablesIn = (text: string): readonly string[] => [
    ...new Set([...text.matchAll(/^ *(--[a-z-]+):/gm)].map(([, name]) => name)),
  ];
  const [style] = sourceFiles(["src/apps/web/styles/base.css"], [".css"]);
  // the other colors are derived from these, or follow `color-scheme`
  const themed = cssVariablesIn(style.text.slice(style.text.indexOf("prefers-color-scheme: dark")));
  expect(themed.length).toBeGreaterThan(5);
  expect(cssVariablesIn(answerPage({ ...answer, page: "<head></head>" }))).toEqual(themed);
});
