// The diagnostics of the PlusCal translator.
import { expect, test } from "vitest";
import { findAlgorithm, translate } from "../../../src/frontend/pluscal/index.ts";

/** Returns the diagnostics of an algorithm, each as its code and the text that it points at. */
function check(algorithm: string): readonly string[] {
  const text = `---- MODULE M ----\n(* ${algorithm} *)\n====\n`;
  const found = findAlgorithm(text);
  if (found === null) throw new Error("there is an algorithm");
  const { translation, diagnostics } = translate(text, "M.tla", found);
  expect(translation === null).toBe(diagnostics.some(({ severity }) => severity === "error"));
  return diagnostics.map(({ code, span }) => `${code} ${text.slice(span.start, span.end)}`);
}

/** An algorithm with one process. `before` has its macros and procedures. */
const withProcess = (body: string, before = ""): string =>
  `--algorithm a variables x = 0, y = 0; ${before} process p \\in 1..2 variables z = 0; begin ${body} end process; end algorithm`;
/** An algorithm without processes, in C-syntax. */
const braces = (body: string): string => `--algorithm a { variables x = 0; { ${body} } }`;

test.each<[mistake: string, algorithm: string, diagnostics: readonly string[]]>([
  ["nothing wrong", withProcess("L: x := 1;"), []],
  ["no ';' before a statement", withProcess("L: x := 1 print x;"), ["E141 print"]],
  ["'do' in place of 'then'", withProcess("L: if x = 0 do x := 1; end if;"), ["E140 do"]],
  ["'end' of another statement", withProcess("L: while x = 0 do x := 1; end if;"), ["E160 while"]],
  ["no 'end if'", withProcess("L: if x = 0 then x := 1; elsif x = 1 then skip; K: y := 1;"), ["E160 if"]],
  ["no 'end if' in a branch", withProcess("L: either if x = 0 then x := 1; or skip; end either;"), ["E160 if"]],
  ["no 'end with'", withProcess("L: with i = 1, j = 2 do x := i;"), ["E160 with"]],
  ["no end", "--algorithm a variables x = 0; begin L: x := 1;", ["E140 *)"]],
  ["nothing to assign", withProcess("L: x := ;"), ["E142 ;"]],
  ["'=' in place of ':='", withProcess("L: x = 1;"), ["E158 ="]],
  ["an open bracket", withProcess("L: x := (1 + 2;"), ["E156 ("]],
  ["a label in a macro", withProcess("L: m();", "macro m() begin K: x := 1; end macro;"), ["E143 K"]],
  ["a reserved name as a label", withProcess("Done: x := 1;"), ["E144 Done"]],
  ["either without or", withProcess("L: either x := 1; end either;"), ["E145 either"]],
  ["an unknown macro", withProcess("L: increment(x);"), ["E146 increment"]],
  ["an unknown procedure", withProcess("L: call increment(x);"), ["E146 call increment(x)"]],
  ["too few arguments", withProcess("L: m();", "macro m(a) begin x := a; end macro;"), ["E147 m()"]],
  [
    "too many arguments of a procedure",
    withProcess("L: call m(1);", "procedure m() begin P: return; end procedure;"),
    ["E147 call m(1)"],
  ],
  ["no label on the first statement", withProcess("x := 1;"), ["E148 x"]],
  ["no label before a loop", withProcess("L: x := 1; while x < 3 do x := x + 1; end while;"), ["E148 while"]],
  ["no label between two assignments", withProcess("L: x := 1; x := 2;"), ["E148 x"]],
  ["no label after goto", withProcess("L: if y = 0 then goto L; end if; x := 2;"), ["E148 x"]],
  ["no label after labels in branches", withProcess("L: if y = 0 then K: skip; end if; x := 2;"), ["E148 x"]],
  ["no label in braces", braces("L: x := 1; x := 2;"), ["E148 x"]],
  ["fair before a body", "--algorithm a { variable x = 0; fair { x := 1; } }", ["E140 {"]],
  [
    "fair before a body, as in PlusCal 1.5",
    "PlusCal options (version 1.5) --algorithm a { variable x = 0; fair+ { x := 1; } }",
    [],
  ],
  ["no label at all, which a single process may omit", braces("x := 1; x := 2;"), []],
  ["a label in with", withProcess("L: with a \\in {1} do K: x := a; end with;"), ["E149 x"]],
  ["a loop in with", withProcess("L: with a \\in {1} do while x < 3 do x := 4; end while; end with;"), ["E149 while"]],
  ["two assignments in with", withProcess("L: with a \\in {1} do x := a; x := 2; end with;"), ["E149 x"]],
  ["a variable declared twice", "--algorithm a variables x = 0, x = 1; begin x := 1; end algorithm", ["E150 x"]],
  ["a label used twice", withProcess("L: x := 1; L: y := 1;"), ["E150 y"]],
  ["a process variable that shadows a global one", withProcess("L: x := 1;").replace("z = 0", "x = 0"), ["E150 x"]],
  ["return in a process", withProcess("L: return;"), ["E151 return"]],
  ["an unknown label", withProcess("Loop: goto Lop;"), ["E152 Lop"]],
  ["a variable that is not declared", withProcess("L: c := 1; d := 2;"), ["E153 c", "E153 d"]],
  ["one variable in both parts of ||", withProcess("L: x := 1 || x := 2;"), ["E154 x"]],
  [
    "an expression for an assigned parameter",
    withProcess("L: m(1);", "macro m(a) begin a := 2; end macro;"),
    ["E155 1"],
  ],
  ["no variables", "--algorithm a begin while TRUE do skip; end while; end algorithm", ["E157 a"]],
  ["an unknown option", `PlusCal options (-wf, -fast) ${withProcess("L: x := 1;")}`, ["W140 -fast"]],
])("%s", (_, algorithm, expected) => expect(check(algorithm)).toEqual(expected));

test.each([
  ["\nif x = 0 then\n  if y = 0 then\n    skip;\nend if;\n", "if y"],
  ["\nif x = 0 then\n  if y = 0 then\n    skip;\n  end if;\n", "if x"],
])("indentation tells which 'if' has no end in %j", (body, culprit) => {
  const text = `---- MODULE M ----\n(* ${withProcess(`L: ${body}`)} *)\n====\n`;
  const found = findAlgorithm(text);
  expect(found && translate(text, "M.tla", found).diagnostics[0].span.start).toBe(text.indexOf(culprit));
});

test.each([
  ["x.a := 1; x.b := 2;", "join assignments to its parts with ||"],
  ["K: x := 1;", "move the next step out of its body"],
])("the hint for %j inside 'with'", (body, hint) => {
  const text = `---- MODULE M ----\n(* ${withProcess(`L: with a \\in {1} do ${body} end with;`)} *)\n====\n`;
  const found = findAlgorithm(text);
  expect(found && translate(text, "M.tla", found).diagnostics[0].hint).toContain(hint);
});
