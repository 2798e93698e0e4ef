// Each quick fix repairs its diagnostic.
import { expect, test } from "vitest";
import { findingsOf, quickFixOf, type TextEdit, viewOf } from "../../../src/apps/language/index.ts";
import { module } from "../cli/talus.ts";
import { placeOf } from "./place.ts";
import { translated } from "../../frontend/pluscal/translated.ts";

/** Returns the text after the first of these edits. Throws if there is none. */
function applyFirst(text: string, edits: readonly TextEdit[] = []): string {
  const [{ span, text: replacement }] = edits;
  return text.slice(0, span.start) + replacement + text.slice(span.end);
}

/** Lines of a module, before and after the fix. */
const rows: readonly (readonly [wrong: string, right: string])[] = [
  ["A == 1 != 2", "A == 1 # 2"],
  ["A == IF 1 == 2 THEN 1 ELSE 2", "A == IF 1 = 2 THEN 1 ELSE 2"],
  ["A = 1", "A == 1"],
  ["A == TRUE and FALSE", "A == TRUE /\\ FALSE"],
  ["A == if TRUE THEN 1 ELSE 2", "A == IF TRUE THEN 1 ELSE 2"],
  ["A == true", "A == TRUE"],
  ["Counter == 1\nB == Conter + 1", "Counter == 1\nB == Counter + 1"],
  ["A == Cardinality({1})", "A == Cardinality({1})"], // the fix is in the EXTENDS line
  ["I == INSTANCE Sequencs", "I == INSTANCE Sequences"],
];

test.each(rows)("%j becomes %j", (wrong, right) => {
  const text = module("M", "EXTENDS Naturals", wrong);
  const environment = placeOf({ "M.tla": text });
  const [first] = findingsOf("M.tla", environment).diagnostics;
  const fix = quickFixOf(first, viewOf("M.tla", environment));
  const after = applyFirst(text, fix?.edits);
  expect(after).toContain(right);
  expect(findingsOf("M.tla", placeOf({ "M.tla": after })).diagnostics).toEqual([]);
});

test.each([
  ["INVARIANT Smal", "INVARIANT Small"],
  ["INVARIANT Small, Small", "INVARIANT Small  Small"],
  ["INVARINT Small", "INVARIANT Small"],
  ["CONSTANT Siz = 3\nINVARIANT Small", "CONSTANT Size = 3\nINVARIANT Small"],
  ["CONSTANT Size <- Smll\nINVARIANT Small", "CONSTANT Size <- Small\nINVARIANT Small"],
])("the configuration %j becomes %j", (wrong, right) => {
  const spec = module("M", "CONSTANT Size", "VARIABLE x", "Init == x = Size", "Next == x' = x", "Small == x # 7");
  const text = `INIT Init\nNEXT Next\n${wrong}\n`;
  const environment = placeOf({ "M.tla": spec, "M.cfg": text });
  const fixes = findingsOf("M.cfg", environment).diagnostics.map((diagnostic) => quickFixOf(diagnostic, null));
  expect(applyFirst(text, fixes.find((fix) => fix !== null)?.edits)).toContain(right);
});

test("a module without EXTENDS gets one", () => {
  const text = module("M", "A == Len(<<1>>)");
  const environment = placeOf({ "M.tla": text });
  const [first] = findingsOf("M.tla", environment).diagnostics;
  const headerEnd = "---- MODULE M ----".length;
  expect(quickFixOf(first, viewOf("M.tla", environment))).toEqual({
    title: "Extend Sequences",
    edits: [{ span: { file: "M.tla", start: headerEnd, end: headerEnd }, text: "\nEXTENDS Sequences" }],
  });
});

const algorithm = (label: string, target: string, variable: string): string =>
  module(
    "Up",
    "EXTENDS Naturals",
    "(* --algorithm Up",
    "variable count = 0;",
    "begin",
    `  ${label}: ${variable} := count + 1;`,
    `  goto ${target};`,
    "end algorithm *)",
  );

test.each([algorithm("Again", "Agan", "count"), algorithm("Again", "Again", "cuont")])(
  "a misspelled label or variable is repaired in the PlusCal algorithm itself",
  (text) => {
    const environment = placeOf({ "Up.tla": text });
    const [first] = findingsOf("Up.tla", environment).diagnostics;
    const fix = quickFixOf(first, viewOf("Up.tla", environment));
    expect(applyFirst(text, fix?.edits)).toBe(algorithm("Again", "Again", "count"));
  },
);

test("an outdated translation is regenerated", () => {
  const text = translated(algorithm("Again", "Again", "count")).replace("Again:", "Start: skip; Again:");
  const environment = placeOf({ "Up.tla": text });
  const outdated = findingsOf("Up.tla", environment).diagnostics.find(({ code }) => code === "W207");
  const fix = outdated === undefined ? null : quickFixOf(outdated, viewOf("Up.tla", environment));
  const [{ text: replacement }] = fix?.edits ?? []; // it replaces the whole file
  expect(replacement).toContain("Init == (* Global variables *)");
  expect(findingsOf("Up.tla", placeOf({ "Up.tla": replacement })).diagnostics).toEqual([]);
});
