// An edit to a PlusCal algorithm is never hidden by its outdated translation.
import { describe, expect, test } from "vitest";
import { exitCodeOf, explore, memoryHost, readModel, translate } from "../../src/index.ts";
import { translated, withoutChecksums } from "../frontend/pluscal/translated.ts";

const moduleOf = (algorithm: string, property: string): string =>
  `---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n(* ${algorithm} *)\nP == ${property}\n====\n`;

/** Returns the codes of the model's diagnostics, then the exit code of the explicit search: 0 for success, 12 and 13
 *  for a violated invariant or property, and 14 for a failed assertion. */
async function check(text: string): Promise<string> {
  const host = memoryHost({ "M.tla": text, "M.cfg": "SPECIFICATION Spec PROPERTY P" });
  const model = await readModel({ spec: "M.tla" }, host);
  return [...model.diagnostics.map(({ code }) => code), exitCodeOf(await explore(model, { workers: 1 }))].join(" ");
}

/** Process 1 waits for x = 1, which process 2 keeps toggling. So it terminates only under strong fairness. */
const waiting = `M { variable x = 0;
fair+ process (w = 1) { a: await x = 1 }
fair process (t = 2) { b: while (TRUE) { x := 1 - x } } }`;
const done = '<>(pc[1] = "Done")';
/** An algorithm whose meaning depends on the indentation of a bullet list. */
const bullets = "M { variable x = FALSE; { a: x :=\n  /\\ FALSE\n  /\\ TRUE\n     \\/ TRUE } }";

describe.each([
  ["checksums", "--algorithm", (text: string) => text],
  ["a fair algorithm", "--fair algorithm", (text: string) => text],
  ["no checksums", "--algorithm", withoutChecksums],
])("an edit after translating, with %s", (form, start, prepare) => {
  // Columns: the edit, the algorithm, a property that holds before the edit, the old and the new text, and the result
  // after the edit. W207 means that the algorithm was edited, W208 that the translation was, and N262 that the
  // algorithm no longer translates.
  test.each([
    ["parentheses", "M { variable x = 5; { a: x := x - (6 - 2) } }", "[](x >= 0)", "(6 - 2)", "6 - 2", "W207 12"],
    ["a blank in a string", 'M { variable x = ""; { a: x := "a b" } }', '[](x # "ab")', "a b", "ab", "W207 12"],
    ["indentation", bullets, "[](~x)", "     \\/", " \\/", "W207 12"],
    [
      "a definition",
      "M { variable x = 0; define { F(i, j) == i } { a: x := F(0, 1) } }",
      "[](x = 0)",
      "== i",
      "== j",
      "W207 12",
    ],
    ["fair+ to fair", waiting, done, "fair+", "fair", "W207 13"],
    ["one fair of two", waiting, done, "fair+", "", "W207 13"],
    ["an unfair label", waiting, done, "a:", "a:-", "W207 13"],
    ["-nof", waiting, done, "EXTENDS", "(* PlusCal options (-nof) *) EXTENDS", "W207 13"],
    ["layout", waiting, done, "await x = 1", "await\n x=1", "0"],
    ["Next", waiting, "[](x < 2)", "Next == ", "Next == (x' = 2 /\\ pc' = pc) \\/ ", "W208 12"],
    ["Spec", waiting, "[](x < 2)", "[Next]", "[Next \\/ (x' = 2 /\\ pc' = pc)]", "W208 12"],
    ["a dialect", waiting, done, "x = 0;", "x = 0; channels c;", "E141 N262 150"],
    ["a broken expression", waiting, done, "1 - x", "1 -", "E104 N262 150"],
    ["a label inside with", waiting, done, "await", "with (i = 1) c: await", "E149 N262 150"],
    ["a lost end marker", waiting, done, "END TRANSLATION", "", "E263 150"],
  ])("%s", async (edit, algorithm, property, from, to, expected) => {
    const text = prepare(translated(moduleOf(`${start} ${algorithm}`, property)));
    expect(await check(text)).toBe("0");
    // without checksums nothing shows which text is newer, and -nof or -sf on the command line explains two edits
    const isInDoubt = form === "no checksums" || ["-nof", "one fair of two"].includes(edit);
    // only the algorithm's checksum shows that it has not changed as well
    const warned = form === "checksums" ? expected : expected.replace("W208", "W216");
    expect(await check(text.replace(from, to))).toBe(isInDoubt ? warned.replace("W207", "W216") : warned);
  });
});

test("deleting the last fair cannot be told from translating with -wf, so both texts must pass", async () => {
  const fair = moduleOf("--algorithm M { fair process (w \\in 1..2) { a: skip } }", "Termination");
  const edited = translated(fair).replace("fair ", "");
  expect(edited).toBe(translated(fair.replace("fair ", ""), { fairness: "weak" }));
  expect(await check(edited)).toBe("W210 13");
  expect(await check(translated(edited))).toBe("13");
});

test("another module of the file keeps its own definitions", async () => {
  const text = translated(moduleOf("--algorithm M { variable x = 0; { a: x := 1 } }", "LET I == INSTANCE N IN I!Init"));
  expect(await check(`${text}---- MODULE N ----\nVARIABLES x, pc\nInit == x = 7\n====`)).toBe("13");
});

const walk = (label: string): string => `procedure Leaf() { l: return }
procedure Walk(d = 0) { w: if (d = 0) { call Leaf(); ${label} return }; v: call Walk(d - 1); u: assert d = 1; return }
{ m: call Walk(1) }`;

const viaMacro = "macro Go() { call Q() } procedure Q() { q: return }";

// Algorithms on which the standard translation has known faults: a tail call in a recursive procedure (W141), an initial choice
// that depends on `self` (W142), and a call of a fair process in a macro (W144). Columns: the algorithm's body, and the expected result.
test.each([
  [walk(""), "0"],
  [walk("r:"), "0"],
  ["procedure L() { l: return } procedure W(d = 0) { w: call L(); return } { m: call W(1) }", "0"],
  ["process (p \\in 1..2) variables u = self, y \\in 1..u; { a: assert y = 1 }", "14"],
  ["process (p \\in 1..2) variables y \\in self..2; { a: assert y >= self }", "0"],
  ["process (p \\in 1..2) variables u \\in 1..2, y \\in {u}; { a: assert y = u }", "0"],
  ["process (p \\in 1..2) variables u = 2, y \\in 1..u; { a: assert y = 1 }", "14"],
  [`${viaMacro} fair process (p = 1) { a: Go(); b: Go(); c: skip }`, "0"],
  [`${viaMacro} procedure R() { r: Go(); s: return } fair+ process (p \\in 1..2) { a: call R() }`, "0"],
  [`${viaMacro} fair process (p = 1) { a: Go(); b: call Q() }`, "0"],
  [`${viaMacro} process (p = 1) { a: Go(); b: skip }`, "0"],
  ["variable x = 0; define { RECURSIVE F(_), G(_)  F(n) == G(n)  G(n) == n } { a: assert F(1) = x }", "14"],
  ["procedure Q() variable v \\in {1, 2}; { q: return } { a: call Q() }", "E159 150"],
  ["variable f = <<0, 0>>; { a: f[IF f[1] = 0 THEN 2 ELSE 1] := 1; assert f = <<0, 1>> }", "0"],
])("the algorithm %s gives %s", async (body, expected) =>
  expect(await check(moduleOf(`--algorithm M { ${body} }`, "[]TRUE"))).toBe(expected),
);

// Columns: the fault, the algorithm, a property, and the exit codes for the algorithm and for its standard translation.
test.each([
  ["W141", walk(""), "[]TRUE", 0, 14],
  ["W142", "process (p \\in 1..2) variables u = self, y \\in 1..u; { a: skip }", "[](y[2] = 1)", 12, 0],
  ["W144", `${viaMacro} fair process (p = 1) { a: Go(); b: skip }`, "Termination", 0, 13],
])("the standard translation with the fault %s is checked too", async (code, body, property, meant, standard) => {
  const text = moduleOf(`--algorithm M { ${body} }`, property);
  const old = translated(text, { standard: true });
  expect([await check(text), await check(translated(text))]).toEqual([`${meant}`, `${meant}`]);
  expect(await check(old)).toBe(`${code} ${meant || standard}`);
  const files = { "M.tla": old, "M.cfg": "SPECIFICATION Spec PROPERTY P" };
  const model = await readModel({ spec: "M.tla", pluscal: "translation" }, memoryHost(files));
  expect(exitCodeOf(await explore(model, { workers: 1 }))).toBe(standard);
  expect((await translate(model)).text).toBe(translated(text));
});
