// Whether a module is loaded from its PlusCal algorithm or from the translation in its file. The source text of the
// definition Go shows which was used. The warnings are W206 and W209 (the algorithm is ignored), W207 (the translation
// is stale), W208 (it was edited) and W216 (either may be current).
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { load } from "../../../src/frontend/module/load.ts";

const lines = (...text: readonly string[]): string => text.join("\n");
const module = (name: string, ...body: readonly string[]): string =>
  lines(`---- MODULE ${name} ----`, "EXTENDS Integers, Sequences, TLC", ...body, "====", "");

/** Loads the module Root. Returns its diagnostic codes, and the source text at the location of the definition
 *  `name`. */
function check(text: string, name = "Go"): readonly string[] {
  const { loaded, diagnostics } = load("Root.tla", { read: (path) => (path === "Root.tla" ? text : null) });
  const unit = loaded?.root.units.find((candidate) => candidate.kind === "operator" && candidate.name.text === name);
  const source = unit === undefined ? [] : [text.slice(unit.span.start, unit.span.end).replace(/\s+/g, " ")];
  return [...diagnostics.map(({ code }) => code), ...source];
}

const algorithm = lines(
  "(* --algorithm count",
  "variables x = 0;",
  "begin",
  "  Go: x := x + 1;",
  "  Stop: skip;",
  "end algorithm; *)",
);
const goInAlgorithm = "Go: x := x + 1";
const translation = lines(
  "VARIABLES x, pc",
  "vars == << x, pc >>",
  "Init == /\\ x = 0",
  '        /\\ pc = "Go"',
  'Go == /\\ pc = "Go"',
  "      /\\ x' = x + 1",
  '      /\\ pc\' = "Stop"',
  'Stop == /\\ pc = "Stop"',
  "        /\\ TRUE",
  '        /\\ pc\' = "Done"',
  "        /\\ UNCHANGED x",
  'Next == Go \\/ Stop \\/ (pc = "Done" /\\ UNCHANGED vars)',
  "Spec == Init /\\ [][Next]_vars",
);
const withMarkers = (text: string, head = ""): string => `\\* BEGIN TRANSLATION${head}\n${text}\n\\* END TRANSLATION`;
const goInTranslation = 'Go == /\\ pc = "Go" /\\ x\' = x + 1 /\\ pc\' = "Stop"';

test.each<[title: string, body: readonly string[], expected: readonly string[]]>([
  ["without a translation", [algorithm], [goInAlgorithm]],
  ["with an empty translation", [algorithm, withMarkers("")], [goInAlgorithm]],
  ["with the translation of an older translator", [algorithm, withMarkers(translation)], [goInAlgorithm]],
  [
    "that differs from a translation without checksums",
    [algorithm.replace("x + 1", "x + 2"), withMarkers(translation)],
    ["W216", "Go: x := x + 2"],
  ],
  [
    "whose translation has other parentheses, and does not print",
    [algorithm.replace("x + 1", "(x + 1)").replace("Go:", "Go: print x;"), withMarkers(translation)],
    [goInTranslation],
  ],
  [
    "that is newer, with the checksums turned off",
    [
      algorithm.replace("x + 1", "x + 2"),
      withMarkers(translation, " (chksum(pcal) \\in STRING /\\ chksum(tla) \\in STRING)"),
    ],
    ["W216", "Go: x := x + 2"],
  ],
  ["beside variables of the module", [algorithm, "VARIABLE y", "Go == y = 1"], ["W206", "Go == y = 1"]],
  ["beside variables, with translation markers", [algorithm, withMarkers(""), "VARIABLE y"], [goInAlgorithm]],
  ["with a mistake", [algorithm.replace(":=", "=")], ["E158"]],
  ["with a mistake in an expression", [algorithm.replace("x + 1", "x + ")], ["E104"]],
  ["that a comment only mentions", ["(* Put --algorithm before its name. *)", "Go == 1"], ["Go == 1"]],
])("an algorithm %s", (_, body, expected) => expect(check(module("Root", ...body))).toEqual(expected));

test("an algorithm outside of the module", () =>
  expect(check(`${module("Root", "Go == 1")}\n${algorithm}`)).toEqual(["W209", "Go == 1"]));

test("checksums tell whether the algorithm or the translation was edited", () => {
  const sample = new URL("../pluscal/samples/Transfers.tla", import.meta.url);
  const text = readFileSync(fileURLToPath(sample), "utf8").replaceAll("Transfers", "Root");
  // the first 12 characters of the step Look show where it comes from
  const found = (changed: string): readonly string[] => check(changed, "Look").map((part) => part.slice(0, 12));
  expect(found(text)).toEqual(["Look: seen :"]);
  expect(found(text.replaceAll("\n", "\r\n"))).toEqual(["Look: seen :"]);
  expect(found(text.replace("seen := seen + 1", "seen := seen + 2"))).toEqual(["W207", "Look: seen :"]);
  expect(found(text.replace("seen' = seen + 1", "seen' = seen + 2"))).toEqual(["W208", "Look == /\\ p"]);
});

test("definitions after an algorithm may use its variables", () => {
  const text = module("Root", "Before == 1", algorithm, "After == x + Before");
  const { loaded } = load("Root.tla", { read: (path) => (path === "Root.tla" ? text : null) });
  expect(loaded?.root.units.flatMap((unit) => (unit.kind === "operator" ? [unit.name.text] : [unit.kind]))).toEqual([
    "Before",
    "variables",
    "vars",
    "Init",
    "Go",
    "Stop",
    "Terminating",
    "Next",
    "Spec",
    "Termination",
    "After",
  ]);
});
