// Comparing expressions of two programs, up to the names of definitions and bound variables.
import { expect, test } from "vitest";
import { ProgramComparison } from "../../../src/core/ir/program-comparison.ts";
import { bodyOfE } from "./lowered-program.ts";

/** Compares the definitions E of two texts. Returns "same", or the definition of the first text in which they
 *  differ. */
function check(first: string, second: string): string {
  const lower = (variables: string, text: string) =>
    bodyOfE(`---- MODULE Root ----\nEXTENDS Naturals\nVARIABLES ${variables}\n${text}\n====`);
  // the variables have different ids in the two programs, and must be matched by name
  const a = lower("x, y", first);
  const b = lower("z, y, x", second);
  const comparison = new ProgramComparison(a.program, b.program);
  const difference = comparison.difference(a.body, b.body);
  // a second comparison must not be affected by what the first has cached
  expect(comparison.difference(a.body, b.body)).toEqual(difference);
  return difference === null ? "same" : (difference.definition ?? "E");
}

const sum = (name: string, base: number): string =>
  `RECURSIVE ${name}(_) ${name}(n) == IF n = 0 THEN ${base} ELSE n + ${name}(n - 1) E == ${name}(x)`;

test.each<[first: string, second: string, differsIn: string]>([
  ["E == x' = y", "E == x' = y", "same"],
  ["E == x' = y", "E == x' = z", "E"],
  ["E == \\E a, b \\in x : a < b", "E == \\E c, a \\in x : c < a", "same"],
  ["E == \\E a, b \\in x : a < b", "E == \\E b, a \\in x : a < b", "E"],
  ["E == \\E <<a, b>> \\in x : a", "E == \\E <<a, b, c>> \\in x : a", "E"],
  ["F(a) == a + 1 E == F(x)", "Other == 0 G(b) == b + 1 E == G(x)", "same"],
  ["F(a, b) == a - b E == F(x, y)", "F(b, a) == a - b E == F(x, y)", "F"],
  ["F(a) == a E == F(x)", "F(a) == a E == F(y)", "E"],
  ["C == FALSE F(a) == a /\\ C E == F(x)", "C == TRUE F(a) == a /\\ C E == F(x)", "C"],
  ["A == x + 1 B == A E == B = 2", "E == x + 1 = 2", "same"],
  ["F(a) == a E == F(1) = x", "F(a) == a A == F(1) E == A = x", "same"],
  ["A == 1 E == <<A, A>>", "A == 1 B == 2 E == <<A, B>>", "A"],
  ["RECURSIVE A A == A E == A", "E == 1", "E"],
  [sum("Sum", 0), sum("Total", 0), "same"],
  [sum("Sum", 0), sum("Sum", 1), "Sum"],
  ["E == LET f[n \\in x] == f[n] IN f", "E == LET g[m \\in x] == g[m] IN g", "same"],
  ["F(G(_)) == G(1) E == F(LAMBDA a : a + x)", "F(H(_)) == H(1) E == F(LAMBDA b : b + x)", "same"],
  ["E == [x EXCEPT ![1][2] = 3, ![4] = 5]", "E == [x EXCEPT ![1] = 2, ![3][4] = 5]", "E"],
  ["E == (x /\\ y) /\\ x", "E == x /\\ (y /\\ x)", "same"],
  ["E == (x \\/ y) \\/ x", "E == x \\/ (y \\/ x)", "same"],
  ["E == [a |-> x]", "E == [b |-> x]", "E"],
  ["E == WF_x(x' = 1)", "E == SF_x(x' = 1)", "E"],
  ["E == x \\/ y", "E == x \\/ y \\/ z", "E"],
])("%s and %s: %s", (first, second, expected) => {
  expect(check(first, second)).toBe(expected);
});
