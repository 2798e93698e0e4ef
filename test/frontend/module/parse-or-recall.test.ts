import { expect, test } from "vitest";
import { libraryModules } from "../../../src/frontend/module/library/index.ts";
import type { ParseFile } from "../../../src/frontend/module/loaded.ts";
import { parseFile } from "../../../src/frontend/module/parse-file.ts";
import { parseOrRecall } from "../../../src/frontend/module/parse-or-recall.ts";
import { workwatch } from "../../../src/runtime/index.ts";

const text = libraryModules.get("Functions") ?? expect.unreachable();

function read(parse: ParseFile) {
  const worked = workwatch();
  return { parsed: parse(text, "<Functions>"), work: worked() };
}

test("a library module is parsed once, and costs the same work each time", () => {
  const [plain, first, second] = [parseFile, parseOrRecall, parseOrRecall].map(read);
  expect([first, second]).toEqual([plain, plain]);
  expect(second.parsed).toBe(first.parsed);
});

test("another text under its name is not mistaken for it", () => {
  parseOrRecall(text, "<Functions>");
  const other = "---- MODULE Functions ----\nOne == 1\n====";
  expect(parseOrRecall(other, "<Functions>")).toEqual(parseFile(other, "<Functions>"));
});
