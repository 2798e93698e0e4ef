// Renaming a symbol. `¦` marks the cursor.
import { expect, test } from "vitest";
import { occurrenceAt, rename } from "../../../src/apps/language/index.ts";
import { module } from "../cli/talus.ts";
import { type Files, withCursor } from "./place.ts";
import { translated, withoutChecksums } from "../../frontend/pluscal/translated.ts";

const count = module(
  "Count",
  "EXTENDS Naturals",
  "VARIABLE n",
  "Init == n = 0",
  "Next == n' = n + 1",
  "Small == n < 3",
);

/** Returns the changed files after a rename, or the reason why it is rejected. */
function renamed(files: Files, to: string): Files | string {
  const { place, view, offset, viewOf } = withCursor(files);
  const occurrence = occurrenceAt(view, offset);
  if (occurrence === null) return "there is no name";
  const edits = rename(view, occurrence, to, place, viewOf);
  if ("refusal" in edits) return edits.refusal;
  const texts: Record<string, string> = {};
  for (const { span, text } of [...edits].sort((a, b) => b.span.start - a.span.start)) {
    const before = texts[span.file] ?? place.host.read(span.file) ?? "";
    texts[span.file] = before.slice(0, span.start) + text + before.slice(span.end);
  }
  return texts;
}

test("a definition is renamed in modules and configurations", () => {
  const files = {
    "Count.tla": count.replace("Small", "Sm¦all"),
    "Count.cfg": "INVARIANT Small\n",
    "User.tla": module("User", "EXTENDS Count", "Both == Small /\\ Init"),
  };
  expect(renamed(files, "Few")).toEqual({
    "Count.tla": count.replace("Small", "Few"),
    "Count.cfg": "INVARIANT Few\n",
    "User.tla": files["User.tla"].replace("Small", "Few"),
  });
});

test.each<[newName: string, reason: RegExp]>([
  ["Next", /would cause an error: 'Next' is defined or declared twice/],
  ["IF", /^'IF' is not a valid identifier/],
  ["a b", /^'a b' is not a valid identifier/],
])("the name %s is rejected", (to, reason) => {
  expect(renamed({ "Count.tla": count.replace("Small", "Sm¦all") }, to)).toMatch(reason);
});

test("a rename that would break the implicit substitution of an INSTANCE is rejected", () => {
  const user = module("User", "VARIABLE n¦", "C == INSTANCE Count", "Stop == C!Small");
  expect(renamed({ "Count.tla": count, "User.tla": user }, "m")).toMatch(/INSTANCE Count has no substitution for 'n'/);
});

const algorithm = module(
  "Up",
  "EXTENDS Naturals",
  "(* --algorithm Up",
  "variable n = 0;",
  "begin",
  "  Go: n := n + 1;",
  "end algorithm *)",
  "Fine == n < 9",
);
const renamedVariable = (text: string) => renamed({ "Up.tla": text.replace("variable n", "variable n¦") }, "m");

test("the translation of an algorithm is updated too", () => {
  const after = renamedVariable(translated(algorithm));
  const text = typeof after === "string" ? after : after["Up.tla"];
  expect(text).toContain("variable m = 0;\nbegin\n  Go: m := m + 1;");
  expect(text).toContain("vars == << ");
  expect(text).toContain("Fine == m < 9");
  expect(text).not.toMatch(/\bn\b/);
});

test.each([
  ["an edit", translated(algorithm).replace("n' = n + 1", "n' = 7")],
  ["an edit and no checksums", withoutChecksums(translated(algorithm)).replace("n' = n + 1", "n' = 7")],
  ["a comment", translated(algorithm).replace("Next ==", "\\* mine\nNext ==")],
  ["the fairness of an option", translated(algorithm, { fairness: "weak" })],
])("a translation with %s is not overwritten", (_, text) => expect(renamedVariable(text)).toMatch(/may contain edits/));
