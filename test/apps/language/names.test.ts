// Go to definition and find references. `¦` marks the cursor.
import { expect, test } from "vitest";
import { declarationOf, mentionsOf, wordAt } from "../../../src/apps/language/index.ts";
import { module } from "../cli/talus.ts";
import { type Files, shown, withCursor } from "./place.ts";

const queue = module(
  "Queue",
  "EXTENDS Naturals, Sequences",
  "CONSTANT Size",
  "VARIABLE q",
  "Full == Len(q) = Size",
  "Put(e) == ~Full /\\ q' = Append(q, e)",
);

/** Returns the declaration of the name at the cursor and then all its occurrences, as `file:line:column name`. */
function occurrencesAt(files: Files): readonly string[] {
  const { place, view, offset, viewOf } = withCursor(files);
  const found = wordAt(view, offset);
  if (found === null) return [];
  const declaration = declarationOf(found.meaning);
  const mentions = mentionsOf(view, found, place, viewOf);
  return [declaration === null ? "nowhere" : shown(declaration, place), ...mentions.map((one) => shown(one, place))];
}

test.each<[name: string, files: Files, declarationThenOccurrences: readonly string[]]>([
  [
    "a variable, through an instance and in the configuration",
    {
      "Queue.tla": queue.replace("VARIABLE q", "VARIABLE ¦q"),
      "Two.tla": module("Two", "VARIABLES a, b", "A == INSTANCE Queue WITH q <- a, Size <- 3", "Stop == A!Full"),
    },
    [
      "Queue.tla:4:10 q",
      "Queue.tla:4:10 q",
      "Queue.tla:5:13 q",
      "Queue.tla:6:20 q",
      "Queue.tla:6:32 q",
      "Two.tla:3:26 q",
    ],
  ],
  [
    "an operator of a named instance",
    {
      "Queue.tla": queue,
      "Two.tla": module("Two", "VARIABLE q", "A == INSTANCE Queue WITH Size <- 3", "Stop == A!F¦ull"),
    },
    ["Queue.tla:5:1 Full", "Queue.tla:5:1 Full", "Queue.tla:6:12 Full", "Two.tla:4:11 Full"],
  ],
  [
    "a constant that a configuration names",
    { "Queue.tla": queue, "Queue.cfg": "CONSTANT ¦Size = 3\nINVARIANT Full\n" },
    ["Queue.tla:3:10 Size", "Queue.tla:3:10 Size", "Queue.tla:5:18 Size", "Queue.cfg:1:10 Size"],
  ],
  [
    "a bound variable, apart from another one of the same name",
    { "M.tla": module("M", "A == {x \\in {1} : x = ¦x}", "B == {x \\in {2} : x = 2}") },
    ["M.tla:2:7 x", "M.tla:2:7 x", "M.tla:2:19 x", "M.tla:2:23 x"],
  ],
  [
    "a local definition that is declared RECURSIVE",
    { "M.tla": module("M", "A == LET RECURSIVE F(_)", "         F(n) == ¦F(n)", "     IN F(1)") },
    ["M.tla:3:10 F", "M.tla:2:20 F", "M.tla:3:10 F", "M.tla:3:18 F", "M.tla:4:9 F"],
  ],
  [
    "a module",
    { "Queue.tla": queue, "User.tla": module("User", "EXTENDS ¦Queue") },
    ["Queue.tla:1:13 Queue", "Queue.tla:1:13 Queue", "User.tla:2:9 Queue"],
  ],
  ["a standard operator", { "Queue.tla": queue.replace("Len", "¦Len") }, ["nowhere", "Queue.tla:5:9 Len"]],
  [
    "a name in a definition that does not parse",
    { "Queue.tla": queue.replace("====", "Half == IF Fu¦ll THEN\n====") },
    ["Queue.tla:5:1 Full", "Queue.tla:5:1 Full", "Queue.tla:6:12 Full"],
  ],
  [
    "a step of a proof",
    { "M.tla": module("M", "THEOREM TRUE", "<1>1. TRUE", "  OBVIOUS", "<1> QED", "  BY <1>¦1") },
    ["M.tla:3:1 <1>1.", "M.tla:3:1 <1>1.", "M.tla:6:6 <1>1"],
  ],
  [
    "a variable of PlusCal, not in its translation",
    {
      "M.tla": module(
        "M",
        "EXTENDS Naturals",
        "(* --algorithm M",
        "variable n = 0;",
        "begin",
        "  Up: ¦n := n + 1;",
        "end algorithm *)",
        "Fine == n < 9",
      ),
    },
    ["M.tla:4:10 n", "M.tla:4:10 n", "M.tla:6:7 n", "M.tla:6:12 n", "M.tla:8:9 n"],
  ],
])("%s", (_, files, expected) => {
  expect(occurrencesAt(files)).toEqual(expected);
});
