import { describe, expect, test } from "vitest";
import { parse, parseExpression } from "../../../src/frontend/syntax/index.ts";

/** The errors of a module with this body as `line:column code message`, lines counted from the first of the body. */
function errorsOf(body: string): readonly string[] {
  const text = `---- MODULE Test ----\n${body}\nlast == 1\n====`;
  return parse(text, "test").diagnostics.map(({ code, message, span }) => {
    const before = text.slice(0, span.start).split("\n");
    return `${before.length - 1}:${(before[before.length - 1] ?? "").length + 1} ${code} ${message}`;
  });
}

describe("one error", () => {
  test.each<[string, string]>([
    ["x == (1 + 2\ny == 3", "1:6 E106 this '(' is never closed: ')' is missing"],
    ["x == {1, 2\ny == 3", "1:6 E106 this '{' is never closed: '}' is missing"],
    ["x == <<1, 2\ny == 3", "1:6 E106 this '<<' is never closed: '>>' is missing"],
    ["x == f[1\ny == 3", "1:7 E106 this '[' is never closed: ']' is missing"],
    ["x ==\n  /\\ a = (1 + 2\n  /\\ b = 3", "2:10 E106 this '(' is never closed: ')' is missing"],
    ["x == IF a THEN b\ny == 2", "1:6 E106 this 'IF' is never closed: THEN ... ELSE is missing"],
    ["x == LET y == 1\nz == 2\nVARIABLE w", "1:6 E106 this 'LET' is never closed: IN is missing"],
    ["f(x == 1", "1:2 E106 this '(' is never closed: ')' is missing"],
    ["x == (a]", "1:6 E106 this '(' is never closed: ')' is missing"],
    ["x == a)", "1:7 E107 unmatched ')'"],
    [
      "x ==\n/\\ f(a,\n/\\ b)",
      "3:1 E109 '/\\' is not indented past the bullet '/\\' of its list, so it ends the list while '(' is open",
    ],
    [
      "x ==\n  /\\ f(a,\n b)",
      "3:2 E109 'b' is not indented past the bullet '/\\' of its list, so it ends the list while '(' is open",
    ],
    ["x == 1 +\ny == 3", "2:1 E104 expected an expression after '+', found the next definition"],
    ["x == /\\ a\n     /\\\ny == 2", "3:1 E104 expected an expression after '/\\', found the next definition"],
    ["x ==\n /\\ a =\n /\\ b", "3:2 E104 expected an expression after '=', found '/\\'"],
    ["x == UNCHANGED\ny == 1", "2:1 E104 expected an expression after 'UNCHANGED', found the next definition"],
    ["x == ()", "1:7 E104 expected an expression after '(', found ')'"],
    ["x == IF a b ELSE c", "1:11 E105 expected 'THEN' after 'a', found 'b'"],
    ["x == [a |-> 1, b -> 2]", "1:18 E105 expected '|->' or ':' after 'b', found '->'"],
    ["x == [f EXCEPT ![a] == 1]", "1:21 E105 expected '=' after ']', found '=='"],
    ["x == [f EXCEPT [a] = 1]", "1:16 E105 expected '!' after 'EXCEPT', found '['"],
    ["x == [y \\in S -> T]", "1:15 E105 expected '|->' after 'S', found '->'"],
    ["x == CASE a -> b [] c", "2:1 E105 expected '->' after 'c', found the next definition"],
    ["x == {a : }", "1:11 E105 expected a bound like x \\in S after ':', found '}'"],
    ["VARIABLES x,\ny == 1", "2:1 E105 expected a name after ',', found the next definition"],
    ["INSTANCE M WITH x = 1", "1:19 E105 expected '<-' after 'x', found '='"],
    ["LOCAL VARIABLE x", "1:7 E105 expected a definition or INSTANCE after 'LOCAL', found 'VARIABLE'"],
    ["RECURSIVE f(x)", "1:13 E105 expected a name or '_' after '(', found 'x'"],
    ["x = 1\ny == 2", "1:3 E112 expected '==' in the definition of x, found '='"],
    ["y == 2\nx := 1", "2:3 E112 expected '==' in the definition of x, found ':='"],
    ["Foo(a, b) = a + b", "1:11 E112 expected '==' in the definition of Foo, found '='"],
    ["x == a b", "1:8 E118 unexpected 'b' after a complete expression or declaration"],
    ["CONSTANT c = 1", "1:12 E118 unexpected '=' after a complete expression or declaration"],
    ["x == WF_(A)", "1:6 E136 the fairness condition WF_ has no subscript"],
    ["x == WF_v", "1:6 E122 WF_ needs an action in parentheses after its subscript"],
    ["== 1", "1:1 E123 expected a declaration or a definition, found '=='"],
    ["x == a != b", "1:8 E126 '!=' is not a TLA+ operator"],
    ["x == IF a == b THEN 1 ELSE 2", "1:11 E127 '==' inside an expression"],
    ["x == a' != b", "1:9 E126 '!=' is not a TLA+ operator"],
    ["x == /\\ a[1] != b\n     /\\ c", "1:14 E126 '!=' is not a TLA+ operator"],
    ["x == \\A i \\in S : {i} != (c)", "1:23 E126 '!=' is not a TLA+ operator"],
    ["x == (a'[1] == b)", "1:13 E127 '==' inside an expression"],
    ["x == a \\in 1..2 && b = 1", "1:17 E134 '&&' binds tighter than '=', so it does not join two comparisons"],
    ["x == /\\ a == b\n     /\\ c", "1:11 E127 '==' inside an expression"],
    ["x == ~(a[1] == b)", "1:13 E127 '==' inside an expression"],
    ['x == IF "a" == b THEN 1 ELSE 2', "1:13 E127 '==' inside an expression"],
    ["x == a' == b", "1:9 E127 '==' inside an expression"],
    ["x == a = 1 && b > 2", "1:12 E134 '&&' binds tighter than '>', so it does not join two comparisons"],
    ["x == a = 1 || b = 2", "1:12 E134 '||' binds tighter than '=', so it does not join two comparisons"],
    ["x == a = 1 and b = 2", "1:12 E135 'and' is not an operator here"],
    ["x == (a or b)", "1:9 E135 'or' is not an operator here"],
    ["x == a <> b", "1:8 E135 '<>' is not an operator here"],
    ["x == a /\\ !b", "1:11 E135 '!' is not an operator here"],
    ["x == not a", "1:6 E135 'not' is not an operator here"],
    ["x == a = if b = 1 then c else d", "1:10 E129 'if' is not a keyword, and an identifier is not expected here"],
    ["EXTENDS A,\nVARIABLES x", "2:1 E105 expected a name after ',', found 'VARIABLES'"],
    ["EXTENDS\nCONSTANT x", "2:1 E105 expected a name after 'EXTENDS', found 'CONSTANT'"],
    ["x == 'a'", "1:6 E128 expected an expression, found a single quote"],
    ["x == if a then b else c", "1:6 E129 'if' is not a keyword, and an identifier is not expected here"],
    ["x == \\E y in S : P", "1:11 E129 'in' is not a keyword, and an identifier is not expected here"],
    ["x == LAMBDA y : z", "1:6 E130 LAMBDA is only allowed as an operator argument or after '<-'"],
    ["x == [1]", "1:8 E131 a single expression in '[' and ']' is not valid TLA+"],
    ["x == + 1", "1:6 E132 '+' needs a left operand"],
    ["x == f(\\X, 1)", "1:8 E121 '\\X' is not an infix operator and cannot be passed as an argument"],
    ['x == "abc', "1:6 E102 this string has no closing '\"'"],
    ['x == "a\\qb"', "1:8 E120 '\\q' is not a valid escape sequence"],
    ["x == a ; b", "1:8 E101 unexpected character ';' (U+003B)"],
  ])("%j", (body, expected) => expect(errorsOf(body)[0]).toBe(expected));
});

test("several errors in one run, one for each unit, and the good units are kept", () => {
  const body = "a == (1\nb == 2\nc == [3\nd == IF x THEN\ne == 5\nVARIABLES v w\nTHEOREM x =\nf == 6";
  expect(errorsOf(body).map((error) => error.split(" ").slice(0, 2).join(" "))).toEqual([
    "1:6 E106",
    "3:6 E106",
    "5:1 E104",
    "6:13 E118",
    "8:1 E104",
  ]);
  const { modules } = parse(`---- MODULE Test ----\n${body}\n====`, "test");
  expect(modules[0]?.units.flatMap((unit) => (unit.kind === "operator" ? [unit.name.text] : []))).toEqual([
    "b",
    "e",
    "f",
  ]);
});

test("an '==' that compares is one error, whatever follows it in its definition", () => {
  const body = "a == /\\ (b == 1)\n     /\\ (c == 2)\nd == 3\ne == (f == 4)";
  expect(errorsOf(body).map((error) => error.split(" ").slice(0, 2).join(" "))).toEqual(["1:12 E127", "4:9 E127"]);
});

test("an error names the other place too", () => {
  const { diagnostics } = parse("---- MODULE M ----\nx == a => b => c\ny == (1\nz == 2\n====", "test");
  expect(diagnostics.map(({ related }) => related?.map(({ message }) => message))).toEqual([
    ["'=>' is here"],
    ["it should be closed before the next definition"],
  ]);
});

test("an open comment is the only thing reported", () => {
  expect(
    parse("---- MODULE M ----\nx == 1\n(* open (* *)\ny == (\n====\n", "test").diagnostics.map(({ code }) => code),
  ).toEqual(["E103"]);
});

test("an expression ends with its text", () => {
  expect(parseExpression("a b", "test").diagnostics.map(({ code }) => code)).toEqual(["E118"]);
  expect(parseExpression("", "test").diagnostics.map(({ code }) => code)).toEqual(["E123"]);
  expect(parseExpression("x = 1 /\\ y", "test").diagnostics).toEqual([]);
});

describe("signs that look like those of TLA+", () => {
  test.each([
    ["x == a \u2212 b", "write - in its place"],
    ["x == a\u2032", "write ' in its place"],
    ["x == \u201ca\u201d", 'write " in its place'],
    ["x == a \u2a7d b", "write =< in its place"],
    ["x ==\u00a0a", "write a plain space in its place"],
    ["x == \uff08a\uff09", "write ( in its place"],
    ["x == a\u00b2", "text that is not TLA+ belongs in a comment, (* ... *) or \\* ..."],
    ['x == "Z\uFFFDrich"', "save the file in UTF-8"],
  ])("%j", (body, hint) => expect(parse(`---- MODULE M ----\n${body}\n====`, "M.tla").diagnostics[0]?.hint).toBe(hint));
});
