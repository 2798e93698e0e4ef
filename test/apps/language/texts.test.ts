// Hover, completion, signature help, outline, folding and semantic tokens. `¦` marks the cursor.
import { expect, test } from "vitest";
import {
  callAt,
  describe,
  foldsOf,
  highlightsOf,
  modelOf,
  type OutlineEntry,
  outlineOf,
  suggestionsAt,
  wordAt,
} from "../../../src/apps/language/index.ts";
import { module } from "../cli/talus.ts";
import { type Files, withCursor } from "./place.ts";

const lock = module(
  "Lock",
  "EXTENDS Naturals, Sequences",
  "CONSTANT Size \\* how many fit",
  "VARIABLE queue",
  "",
  "(***************)",
  "(* Nobody waits *)",
  "(***************)",
  "Free == Len(queue) < Size",
  "\\* Adds someone",
  "\\* at the end.",
  "Put(who) == /\\ Free",
  "            /\\ queue' = Append(queue, [name |-> who])",
  "Double == 2 * Size",
  "Spec == Free /\\ [][Put(1)]_queue",
);
/** Puts the cursor after the first letter of the first occurrence of `word`. */
const at = (word: string, text = lock): string => text.replace(word, `${word.slice(0, 1)}¦${word.slice(1)}`);

function hover(files: Files): ReturnType<typeof describe> {
  const { place, view, offset } = withCursor(files);
  const found = wordAt(view, offset);
  return found === null ? null : describe(found.meaning, view, modelOf(view.path, place));
}

test.each<[word: string, description: object]>([
  ["Free", { code: "Free == Len(queue) < Size", facts: ["a state function"], comment: "Nobody waits" }],
  ["Put(who)", { facts: ["an action"], comment: "Adds someone\nat the end." }],
  ["Double", { code: "Double == 2 * Size", facts: ["a constant", "value: 6"], comment: "" }],
  ["Size \\*", { code: "CONSTANT Size", facts: ["a constant", "value: 3"], comment: "how many fit" }],
  ["Len", { code: "Len(s)", comment: "The length of a sequence." }],
  ["Spec", { facts: ["a temporal formula"] }],
  ["queue)", { code: "VARIABLE queue" }],
])("hover over %s", (word, expected) => {
  expect(hover({ "Lock.tla": at(word), "Lock.cfg": "CONSTANT Size = 3\nINVARIANT Free\n" })).toMatchObject(expected);
});

test("hover omits the value of a constant expression that takes too long", () => {
  const text = module("M", "EXTENDS Naturals", "B¦ig == {x \\in 1..100000000 : x = 1}");
  expect(hover({ "M.tla": text })?.facts).toEqual(["a constant"]);
});

/** Returns the completions at the cursor, as `text|detail`. */
function suggested(files: Files): readonly string[] {
  const { place, view, offset } = withCursor(files);
  return suggestionsAt(view, offset, place).items.map(({ text, detail }) => `${text}|${detail}`);
}

test("completions depend on the context", () => {
  const here = (line: string): Files => ({ "Lock.tla": lock.replace("====", `${line}\n====`), "Other.tla": "" });
  expect(suggested(here("A == Fr¦"))).toEqual(expect.arrayContaining(["Free|Free == Len(queue) < Size", "CHOOSE|"]));
  expect(suggested(here("A == \\E some \\in Nat : so¦"))).toContain("some|");
  expect(suggested(here("A == Card¦"))).toContain("Cardinality|Cardinality(S), EXTENDS FiniteSets");
  expect(suggested(here("A == \\su¦"))).toContain("\\subseteq|S \\subseteq T");
  expect(suggested(here('A == "Fr¦"'))).toEqual([]);
  expect(suggested(here("A == queue[1].¦"))).toEqual(["name|"]);
  expect(suggested(here("I == INSTANCE ¦"))).toEqual(expect.arrayContaining(["Other|", "FiniteSetsExt|"]));
  const instance = {
    "Lock.tla": lock,
    "M.tla": module("M", "VARIABLE queue", "L == INSTANCE Lock WITH Size <- 1", "A == L!¦"),
  };
  expect(suggested(instance)).toEqual(expect.arrayContaining(["Free|Free == Len(queue) < Size"]));
  expect(suggested({ "Lock.tla": lock, "Lock.cfg": "INVARIANT F¦" })).toEqual(
    expect.arrayContaining(["PROPERTY|", "Free|Free == Len(queue) < Size"]),
  );
});

test("a call shows its parameters", () => {
  const { view, offset } = withCursor({ "Lock.tla": lock.replace("====", "A == Append(<<1, 2>>, ¦\n====") });
  expect(callAt(view, offset)).toMatchObject({ usage: "Append(s, e)", parameters: ["s", "e"], active: 1 });
});

const outline = (entries: readonly OutlineEntry[]): string =>
  entries
    .map(({ name, kind, children }) => `${kind} ${name}${children.length === 0 ? "" : ` (${outline(children)})`}`)
    .join(", ");

test("the outline has definitions, and an algorithm with its parts", () => {
  expect(outline(outlineOf(withCursor({ "Lock.tla": at("Free") }).view))).toBe(
    "module Lock (constant Size, variable queue, operator Free, operator Put, operator Double, operator Spec)",
  );
  const algorithm = module(
    "Up¦",
    "EXTENDS Naturals",
    "(* --algorithm Up",
    "variable n = 0;",
    "process P \\in 1..2",
    "begin",
    "  Go: n := n + 1;",
    "end process",
    "end algorithm *)",
    "Fine == n < 9",
  );
  expect(outline(outlineOf(withCursor({ "Up.tla": algorithm }).view))).toBe(
    "module Up (algorithm Up (variable n, process P (label Go)), operator Fine)",
  );
});

test("definitions and comments can be folded", () => {
  expect(foldsOf(withCursor({ "Lock.tla": at("Free") }).view)).toEqual([
    { start: 0, end: 15, kind: "region" },
    { start: 9, end: 10, kind: "comment" },
    { start: 11, end: 12, kind: "region" },
  ]);
});

test("each token has its semantic kind", () => {
  const { view } = withCursor({ "Lock.tla": at("Free") });
  const found = highlightsOf(view).map(({ span, kind }) => `${view.text.slice(span.start, span.end)}|${kind}`);
  expect(found.slice(0, 9)).toEqual([
    "MODULE|keyword",
    "Lock|namespace",
    "EXTENDS|keyword",
    "Naturals|namespace",
    "Sequences|namespace",
    "CONSTANT|keyword",
    "Size|variable",
    "\\* how many fit|comment",
    "VARIABLE|keyword",
  ]);
  expect(found).toEqual(
    expect.arrayContaining(["(* Nobody waits *)|comment", "Len|function", "who|parameter", "name|property"]),
  );
});
