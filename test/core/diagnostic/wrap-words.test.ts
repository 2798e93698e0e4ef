import { expect, test } from "vitest";
import { paintFor, terminalText, wrapWords } from "../../../src/core/diagnostic/index.ts";

test.each<readonly [what: string, text: string, width: number, wrapped: string]>([
  ["a short line is unchanged", "No error.", 9, "No error."],
  ["a sentence is wrapped at a space", "No error in any reachable state.", 16, "No error in any\nreachable state."],
  ["each line is wrapped separately", "a b\nc d e", 3, "a b\nc d\ne"],
  ["a continuation keeps the indentation", "  hint: declare it", 14, "  hint:\n  declare it"],
  ["a continuation aligns after a bullet", "  /\\ owner = Client", 12, "  /\\ owner =\n     Client"],
  ["a long word is not split", "see docs/guide/unknown.md now", 10, "see\ndocs/guide/unknown.md\nnow"],
  ["wide characters take two columns", "漢字 漢字 漢字", 9, "漢字 漢字\n漢字"],
  ["a rule without spaces is unchanged", "==========", 4, "=========="],
])("%s", (_, text, width, wrapped) => expect(wrapWords(text, width)).toBe(wrapped));

test("colours have no width", () => {
  const text = `${paintFor(true).error("No error")} here`;
  expect(terminalText(wrapWords(text, 13), false)).toBe("No error here");
  expect(terminalText(wrapWords(text, 12), false)).toBe("No error\nhere");
});
