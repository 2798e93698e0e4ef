import { expect, test } from "vitest";
import { sameExpression } from "../../../src/core/ir/same-expression.ts";
import { definitionOf, programOf } from "./lowered-program.ts";

test.each<[first: string, second: string, isSame: boolean]>([
  ["n + 1 = 2", "n + 1 = 2", true],
  ["(n = 1 /\\ n = 2) /\\ n = 3", "n = 1 /\\ n = 2 /\\ n = 3", true],
  ["\\E x, y \\in 1..n : x < y", "\\E x, y \\in 1..n : x < y", true],
  ["LET x == n IN x = 1", "LET x == n IN x = 1", true],
  ["(\\E x \\in 1..n : x = 1) /\\ n = 0", "(\\E x \\in 1..n : x = 2) /\\ n = 0", false],
  ["\\E x, y \\in 1..n : x < y", "\\E x, y \\in 1..n : y < x", false],
  ["\\A x \\in 1..n : \\A y \\in 1..n : x < y", "\\A x \\in 1..n : \\A y \\in 1..n : x < x", false],
  ["n = 1", "n = 2", false],
  ["n = 1", "m = 1", false],
  ["n = 1", "n' = 1", false],
  ["n = 1 /\\ m = 1", "m = 1 /\\ n = 1", false],
  ["[a |-> n, b |-> m] = n", "[a |-> n, c |-> m] = n", false],
  ["One = n", "Two = n", false], // definitions are compared by identity, although both are 1
])("%s and %s are the same: %s", (first, second, expected) => {
  const program = programOf(
    `---- MODULE Root ----\nEXTENDS Naturals\nVARIABLES n, m\nOne == 1\nTwo == 1\nA == ${first}\nB == ${second}\n====`,
  );
  const [a, b] = ["A", "B"].map((name) => definitionOf(program, name).body);
  expect(sameExpression(a, b, new Map())).toBe(expected);
});
