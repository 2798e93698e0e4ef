import { expect, test } from "vitest";
import { paintFor, terminalText, wrapWords } from "../../../src/core/diagnostic/index.ts";

test.each<readonly [what: string, text: string, width: number, wrapped: string]>([
  ["a short line", "No error.", 9, "No error."],
  ["a sentence", "No error in any reachable state.", 16, "No error in any\nreachable state."],
  ["each line by itself", "a b\nc d e", 3, "a b\nc d\ne"],
  ["under the beginning of its line", "  hint: declare it", 14, "  hint:\n  declare it"],
  ["under the text of its bullet", "  /\\ owner = Client", 12, "  /\\ owner =\n     Client"],
  ["a long word", "see docs/guide/unknown.md now", 10, "see\ndocs/guide/unknown.md\nnow"],
  ["wide characters", "漢字 漢字 漢字", 9, "漢字 漢字\n漢字"],
  ["a line of signs", "==========", 4, "=========="],
])("%s", (_, text, width, wrapped) => expect(wrapWords(text, width)).toBe(wrapped));

test("colours have no width", () => {
  const text = `${paintFor(true).error("No error")} here`;
  expect(terminalText(wrapWords(text, 13), false)).toBe("No error here");
  expect(terminalText(wrapWords(text, 12), false)).toBe("No error\nhere");
});
