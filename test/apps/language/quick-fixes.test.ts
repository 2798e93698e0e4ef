// Each quick fix repairs its diagnostic.
import { expect, test } from "vitest";
import { findingsOf, quickFixOf, viewOf } from "../../../src/apps/language/index.ts";
import { module } from "../cli/talus.ts";
import { placeOf } from "./place.ts";

/** Lines of a module, before and after the fix. */
const rows: readonly (readonly [wrong: string, right: string])[] = [
  ["A == 1 != 2", "A == 1 # 2"],
  ["A == IF 1 == 2 THEN 1 ELSE 2", "A == IF 1 = 2 THEN 1 ELSE 2"],
  ["A = 1", "A == 1"],
  ["A == TRUE and FALSE", "A == TRUE /\\ FALSE"],
  ["A == if TRUE THEN 1 ELSE 2", "A == IF TRUE THEN 1 ELSE 2"],
  ["A == true", "A == TRUE"],
  ["Counter == 1\nB == Conter + 1", "Counter == 1\nB == Counter + 1"],
  ["A == Cardinality({1})", "A == Cardinality({1})"],
  ["I == INSTANCE Sequencs", "I == INSTANCE Sequences"],
];

test.each(rows)("%j becomes %j", (wrong, right) => {
  const text = module("M", "EXTENDS Naturals", wrong);
  const environment = placeOf({ "M.tla": text });
  const [first] = findingsOf("M.tla", environment).diagnostics;
  const fix = quickFixOf(first, viewOf("M.tla", environment));
  const [{ span, text: replacement }] = fix?.edits ?? [{ span: first.span, text: "no repair" }];
  const after = text.slice(0, span.start) + replacement + text.slice(span.end);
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
  const fixes = findingsOf("M.cfg", environment).diagnostics.map((one) => quickFixOf(one, null));
  const [{ span, text: replacement }] = fixes.find((fix) => fix !== null)?.edits ?? [];
  expect(text.slice(0, span.start) + replacement + text.slice(span.end)).toContain(right);
});

test("a module without EXTENDS gets one", () => {
  const text = module("M", "A == Len(<<1>>)");
  const environment = placeOf({ "M.tla": text });
  const [first] = findingsOf("M.tla", environment).diagnostics;
  expect(quickFixOf(first, viewOf("M.tla", environment))).toEqual({
    title: "Extend Sequences",
    edits: [{ span: { file: "M.tla", start: 18, end: 18 }, text: "\nEXTENDS Sequences" }],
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
  "a mistake in an algorithm is repaired where it is",
  (text) => {
    const environment = placeOf({ "Up.tla": text });
    const [first] = findingsOf("Up.tla", environment).diagnostics;
    const [{ span, text: replacement }] = quickFixOf(first, viewOf("Up.tla", environment))?.edits ?? [];
    expect(text.slice(0, span.start) + replacement + text.slice(span.end)).toBe(algorithm("Again", "Again", "count"));
  },
);

test("an outdated translation is regenerated", () => {
  const text = algorithm("Again", "Again", "count").replace(
    "====",
    "\\* BEGIN TRANSLATION\nVARIABLES pc, count\nInit == count = 7\n\\* END TRANSLATION\n====",
  );
  const environment = placeOf({ "Up.tla": text });
  const old = findingsOf("Up.tla", environment).diagnostics.find(({ code }) => code === "W207");
  const [{ text: replacement }] =
    (old === undefined ? null : quickFixOf(old, viewOf("Up.tla", environment)))?.edits ?? [];
  expect(replacement).toContain("Init == (* Global variables *)");
  expect(findingsOf("Up.tla", placeOf({ "Up.tla": replacement })).diagnostics).toEqual([]);
});
