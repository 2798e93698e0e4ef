import { expect, test } from "vitest";
import { children } from "../../../src/core/ir/children.ts";
import { reachable } from "../../../src/core/ir/reachable.ts";
import { printExpr } from "../../frontend/lower/print-expr.ts";
import { bodyOfE } from "./lowered-program.ts";

/** An expression, and its direct subexpressions. */
const rows: readonly (readonly [expression: string, children: readonly string[]])[] = [
  ["1", []],
  ["x", []],
  ["x /\\ (y \\/ z)", ["x", "(y \\/ z)"]],
  ["x + y", ["x", "y"]],
  ["Two(x, LAMBDA a : a = y)", ["x", "LAMBDA a : (a = y)"]],
  ["\\A a \\in x, b \\in y : a = b", ["x", "y", "(a = b)"]],
  ["\\E <<a, b>> \\in x, c \\in y : a = c", ["x", "<<a, b>>[1]", "<<a, b>>[2]", "y", "(a = c)"]],
  ["\\A a : a = x", ["(a = x)"]],
  ["CHOOSE a \\in x : a = y", ["x", "(a = y)"]],
  ["CHOOSE a : a = y", ["(a = y)"]],
  ["{x, y}", ["x", "y"]],
  ["{a \\in x : a = y}", ["x", "(a = y)"]],
  ["{a + 1 : a \\in x}", ["x", "(a + 1)"]],
  ["[a \\in x |-> y]", ["x", "y"]],
  ["[f |-> x, g |-> y]", ["x", "y"]],
  ["[f : x, g : y]", ["x", "y"]],
  ["<<x, y>>", ["x", "y"]],
  ["x \\X y \\X z", ["x", "y", "z"]],
  ["x[y]", ["x", "y"]],
  ["[x EXCEPT ![y] = z, ![1][2] = @]", ["x", "y", "z", "1", "2", "@"]],
  ["IF x THEN y ELSE z", ["x", "y", "z"]],
  ["CASE x -> 1 [] y -> 2 [] OTHER -> 3", ["x", "1", "y", "2", "3"]],
  ["CASE x -> 1 [] y -> 2", ["x", "1", "y", "2"]],
  ["LET d == x o(a) == a IN o(d)", ["x", "a", "o(d)"]],
  ["x'", ["x"]],
  ["UNCHANGED x", ["x"]],
  ["ENABLED (x' = y)", ["(x' = y)"]],
  ["[x' = y]_z", ["(x' = y)", "z"]],
  ["<<x' = y>>_z", ["(x' = y)", "z"]],
  ["[]x", ["x"]],
  ["x ~> y", ["x", "y"]],
];

const head = "EXTENDS Naturals\nVARIABLES x, y, z\nTwo(a, o(_)) == o(a)\n";

test.each(rows)("the children of %s", (text, expected) => {
  const { program, body } = bodyOfE(`${head}E == ${text}`);
  expect(children(body).map((part) => printExpr(program, part))).toEqual(expected);
});

test("`reachable` visits each subexpression once, in preorder", () => {
  const { program, body } = bodyOfE(`${head}E == x = 1 /\\ \\A a \\in y : Two(a, LAMBDA b : b)`);
  // the first result is the body itself; `printExpr` marks the call of a definition with `$`
  expect([...reachable(body)].slice(1).map((part) => printExpr(program, part))).toEqual([
    "(x = 1)",
    "x",
    "1",
    "(\\A a \\in y : $Two(a, LAMBDA b : b))",
    "y",
    "$Two(a, LAMBDA b : b)",
    "a",
    "LAMBDA b : b",
    "b",
  ]);
});
