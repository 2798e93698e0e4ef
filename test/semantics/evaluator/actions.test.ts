import { describe, expect, test } from "vitest";
import { failureOf, initialStates, initOf, nextOf, specOf, successors } from "./spec.ts";

/** A spec of the variables x and y, both 0 at first. */
const xy = (next: string): string => `VARIABLES x, y\nInit == x = 0 /\\ y = 0\n${next}`;

interface Case {
  readonly next: string;
  readonly expected: readonly string[];
}

const cases: readonly Case[] = [
  { next: "Next == x' = 1 /\\ y' = 2", expected: ["Next: x = 1, y = 2"] },
  { next: "Next == x' = 1 /\\ UNCHANGED y", expected: ["Next: x = 1, y = 0"] },
  { next: "Next == UNCHANGED <<x, y>>", expected: ["Next: x = 0, y = 0"] },
  { next: "vars == <<x, <<y>>>>\nNext == UNCHANGED vars", expected: ["Next: x = 0, y = 0"] },
  { next: "Next == x' \\in {1, 2} /\\ y' = x' + 1", expected: ["Next: x = 1, y = 2", "Next: x = 2, y = 3"] },
  {
    next: "Next == x' \\in 1..2 /\\ y' \\in {x', 5}",
    expected: ["Next: x = 1, y = 1", "Next: x = 1, y = 5", "Next: x = 2, y = 2", "Next: x = 2, y = 5"],
  },
  { next: "Next == x' \\subseteq {1} /\\ y' = 0", expected: ["Next: x = {}, y = 0", "Next: x = {1}, y = 0"] },
  { next: "Next == x' = 1 /\\ x' = 2 /\\ y' = 0", expected: [] },
  { next: "Next == x' = 1 /\\ x' \\in {1, 2} /\\ y' = 0", expected: ["Next: x = 1, y = 0"] },
  { next: "Next == x' = 1 /\\ y' = 0 /\\ x' > 3", expected: [] },
  {
    next: "A == x' = 1 /\\ y' = 1\nB == x' = 2 /\\ y' = 2\nNext == A \\/ B",
    expected: ["A: x = 1, y = 1", "B: x = 2, y = 2"],
  },
  {
    next: "A(n) == x' = n /\\ UNCHANGED y\nNext == \\E n \\in {1, 2} : A(n)",
    expected: ["A(1): x = 1, y = 0", "A(2): x = 2, y = 0"],
  },
  {
    next: "A(n, m) == x' = n /\\ y' = m\nNext == \\E n \\in {1}, m \\in {2, 3} : A(n, m)",
    expected: ["A(1, 2): x = 1, y = 2", "A(1, 3): x = 1, y = 3"],
  },
  {
    next: "Next == \\E n \\in {1, 2} : x' = n /\\ UNCHANGED y",
    expected: ["Next(1): x = 1, y = 0", "Next(2): x = 2, y = 0"],
  },
  {
    next: "A(n) == \\E m \\in {5} : x' = n /\\ y' = m\nNext == \\E n \\in {1} : A(n)",
    expected: ["A(1): x = 1, y = 5"],
  },
  { next: "Next == \\E <<a, b>> \\in {<<1, 2>>} : x' = a /\\ y' = b", expected: ["Next(<<1, 2>>): x = 1, y = 2"] },
  { next: "Set(v, e) == v' = e\nNext == Set(x, 3) /\\ Set(y, x' + 1)", expected: ["Next: x = 3, y = 4"] },
  { next: "Set(vp, e) == vp = e\nNext == Set(x', 3) /\\ Set(y', 4)", expected: ["Next: x = 3, y = 4"] },
  {
    next: "Both(F(_), G(_)) == F(1) /\\ G(2)\nSx(n) == x' = n\nSy(n) == y' = n\nNext == Both(Sx, Sy)",
    expected: ["Both: x = 1, y = 2"],
  },
  {
    next: "Do(A) == A /\\ UNCHANGED y\nNext == Do(x' = 7) \\/ Do(x' \\in {8})",
    expected: ["Do: x = 7, y = 0", "Do: x = 8, y = 0"],
  },
  { next: "Next == LET n == x + 1 IN x' = n /\\ y' = n", expected: ["Next: x = 1, y = 1"] },
  { next: "Next == LET A == x' = 1 IN A /\\ y' = 2", expected: ["Next: x = 1, y = 2"] },
  { next: "Next == LET A(n) == x' = n IN A(4) /\\ y' = 2", expected: ["Next: x = 4, y = 2"] },
  {
    next: "Next == LET n == x' + 1 IN x' \\in {1, 2} /\\ y' = n",
    expected: ["Next: x = 1, y = 2", "Next: x = 2, y = 3"],
  },
  {
    next: "Next == LET n == x + 1 IN x' \\in {1, 2} /\\ y' = n'",
    expected: ["Next: x = 1, y = 2", "Next: x = 2, y = 3"],
  },
  {
    next: "Next == LET n(k) == x + k IN x' \\in {1, 2} /\\ y' = n(5)'",
    expected: ["Next: x = 1, y = 6", "Next: x = 2, y = 7"],
  },
  {
    next: "Eq(a, b) == a' = b\nNext == x' \\in {1, 2} /\\ Eq(y, x + 1)",
    expected: ["Next: x = 1, y = 1", "Next: x = 2, y = 1"],
  },
  { next: "Is(e) == e' = 5\nNext == x' \\in {4, 5, 6} /\\ y' = 1 /\\ Is(x + y)", expected: ["Next: x = 4, y = 1"] },
  { next: "Next == IF x = 0 THEN x' = 1 /\\ y' = 1 ELSE x' = 2 /\\ y' = 2", expected: ["Next: x = 1, y = 1"] },
  { next: "Next == /\\ IF x = 1 THEN x' = 1 ELSE UNCHANGED x\n        /\\ y' = 3", expected: ["Next: x = 0, y = 3"] },
  {
    next: "Next == CASE x = 1 -> x' = 1 /\\ y' = 1 [] x = 0 -> x' = 5 /\\ y' = 6 [] OTHER -> FALSE",
    expected: ["Next: x = 5, y = 6"],
  },
  {
    next: "Next == /\\ (x' = 1 \\/ x' = 2)\n        /\\ y' = x'",
    expected: ["Next: x = 1, y = 1", "Next: x = 2, y = 2"],
  },
  {
    next: "Next == /\\ \\/ x' = 1\n           \\/ y' = 1\n        /\\ UNCHANGED <<x, y>> \\/ x' = 2 \\/ y' = 2",
    expected: ["Next: x = 1, y = 2", "Next: x = 2, y = 1"],
  },
  {
    next: "Next == /\\ (x' = 1 /\\ y' = 1) \\/ (y' = 2 /\\ x' = 2)\n        /\\ x' + y' = 4",
    expected: ["Next: x = 2, y = 2"],
  },
  { next: "Next == x' = 1 /\\ y' = 0 /\\ (x = 0 \\/ y = 0)", expected: ["Next: x = 1, y = 0"] },
  // TLC counts both ways
  { next: "Next == (x = 0 \\/ y = 0) /\\ x' = 1 /\\ y' = 0", expected: ["Next: x = 1, y = 0", "Next: x = 1, y = 0"] },
  {
    next: "Next == (\\E k \\in {1, 2} : k > x) /\\ x' = 1 /\\ y' = 0",
    expected: ["Next: x = 1, y = 0", "Next: x = 1, y = 0"],
  },
  {
    next: "Next == (\\A k \\in {1, 2} : k > x \\/ k > y) /\\ x' = 1 /\\ y' = 0",
    expected: Array(4).fill("Next: x = 1, y = 0"),
  },
  { next: "Next == (\\A k \\in {1, 2} : (k = 1 => x' = 3) /\\ (k = 2 => y' = 4))", expected: ["Next: x = 3, y = 4"] },
  { next: "Next == \\A k \\in {} : x' = 1", expected: [] },
  { next: "Next == [x' = 1 /\\ y' = 1]_<<x, y>>", expected: ["Next: x = 1, y = 1", "Next: x = 0, y = 0"] },
  { next: "Next == <<x' \\in {0, 1} /\\ y' = 0>>_x", expected: ["Next: x = 1, y = 0"] },
  { next: "Next == (x = 0 => x' = 4) /\\ y' = 0", expected: ["Next: x = 4, y = 0"] },
  {
    next: "RECURSIVE Fill(_)\nFill(S) == IF S = {} THEN TRUE ELSE LET k == CHOOSE k \\in S : TRUE IN (IF k = 1 THEN x' = 9 ELSE y' = 8) /\\ Fill(S \\ {k})\nNext == Fill({1, 2})",
    expected: ["Fill: x = 9, y = 8"],
  },
  {
    next: "P(n) == n = 0 \\/ n < 5\nNext == P(x) /\\ x' = 1 /\\ y' = 1",
    expected: ["Next: x = 1, y = 1", "Next: x = 1, y = 1"],
  },
  { next: "Next == ENABLED (x' = 1 /\\ x = 0) /\\ x' = 2 /\\ y' = 2", expected: ["Next: x = 2, y = 2"] },
  { next: "Next == ENABLED (x' = 1 /\\ x = 1) /\\ x' = 2 /\\ y' = 2", expected: [] },
  { next: "Next == x' = 2 /\\ ENABLED (x' = 1) /\\ y' = x'", expected: ["Next: x = 2, y = 2"] },
  { next: "Next == x' = 2 /\\ y' = 1 /\\ (ENABLED (x' = 1 /\\ x = 2))'", expected: ["Next: x = 2, y = 1"] },
  { next: "Next == x' = 2 /\\ y' = 1 /\\ (ENABLED (x' = 1 /\\ x = 0))'", expected: [] },
  { next: "Next == x' = 2 /\\ (ENABLED (y' = x /\\ y' = 2))' /\\ y' = 1", expected: ["Next: x = 2, y = 1"] },
  {
    next: "E(n) == ENABLED (x' = 1 /\\ x = n)\nNext == \\E n \\in {2, 3} : x' = 2 /\\ y' = 1 /\\ E(n)'",
    expected: ["Next(2): x = 2, y = 1"],
  },
  {
    next: "Next == \\E n \\in {2, 3} : LET k == n + x IN x' = 3 /\\ y' = 1 /\\ (ENABLED (y' = k /\\ y' > 5))'",
    expected: ["Next(3): x = 3, y = 1"],
  },
  { next: "Next == x' = [i \\in 1..2 |-> i] /\\ y' = x'[2]", expected: ["Next: x = <<1, 2>>, y = 2"] },
  { next: "N == x + 1\nNext == x' = N /\\ y' = N'", expected: ["Next: x = 1, y = 2"] },
  {
    next: "A[n \\in {1, 2}] == x' = n + x /\\ y' = 0\nNext == \\E n \\in {1, 2} : A[n]",
    expected: ["Next(1): x = 1, y = 0", "Next(2): x = 2, y = 0"],
  },
  { next: "Next == (LET v == x' IN v) = 4 /\\ y' = 0", expected: ["Next: x = 4, y = 0"] },
  { next: "Next == [n, m \\in {1, 2} |-> x' = n /\\ y' = m + x][1, 2]", expected: ["Next: x = 1, y = 2"] },
  {
    next: "f[n \\in 0..2] == n = 0 \\/ (n > 0 /\\ f[n - 1])\nNext == f[2] /\\ x' = 1 /\\ y' = 1",
    expected: ["Next: x = 1, y = 1"],
  },
  { next: "Next == (x' = x + 1 /\\ y' = 7) \\cdot (x' = x * 10 /\\ y' = y + x)", expected: ["Next: x = 10, y = 8"] },
  {
    next: "A == x' \\in {1, 2} /\\ y' = x\nB == x > 1 /\\ x' = y /\\ y' = x\nNext == A \\cdot B",
    expected: ["Next: x = 0, y = 2"],
  },
  {
    next: "A(n) == x' = n /\\ y' = y\nB(n) == x' = x + n /\\ y' = y + n\nNext == \\E n \\in {1, 2} : A(n) \\cdot B(n)",
    expected: ["Next(1): x = 2, y = 1", "Next(2): x = 4, y = 2"],
  },
  {
    next: "A(n) == x' = n /\\ y' = y\nC(n) == A(n) \\cdot (x' = x + n /\\ y' = n)\nNext == \\E n \\in {1, 2} : C(n)",
    expected: ["C(1): x = 2, y = 1", "C(2): x = 4, y = 2"],
  },
  {
    next: "A(S) == \\E n \\in S : x' = x + n /\\ y' = y\nNext == A({1, 2}) \\cdot A({30}) \\cdot A({500})",
    expected: ["Next: x = 531, y = 0", "Next: x = 532, y = 0"],
  },
  {
    next: "A(S) == \\E n \\in S : x' = 2 * x + n /\\ y' = y\nNext == A({1}) \\cdot (A({3}) \\cdot A({5, 6}))",
    expected: ["Next: x = 15, y = 0", "Next: x = 16, y = 0"],
  },
  { next: "Next == (x' = 5) \\cdot (x' = x + 1) /\\ y' = x' + x", expected: ["Next: x = 6, y = 6"] },
  {
    next: "Next == y' = 3 /\\ (x' = 5 /\\ y' = 9) \\cdot (y' \\in {3, 4} /\\ x' = x + y)",
    expected: ["Next: x = 14, y = 3"],
  },
  {
    next: "Next == LET e == x + 1 IN (x' = 5 /\\ y' = e) \\cdot (x' = e /\\ y' = y)",
    expected: ["Next: x = 6, y = 1"],
  },
  {
    next: "Next == LET e(k) == x + k IN (x' = e(5) /\\ y' = 0) \\cdot (x' = e(1) /\\ y' = e(2)')",
    expected: ["Next: x = 6, y = 8"],
  },
  {
    next: "Do(e) == (x' = 5 /\\ y' = e) \\cdot (x' = e /\\ y' = y)\nNext == Do(x + 1)",
    expected: ["Do: x = 6, y = 1"],
  },
  {
    next: "Do(A, B) == A \\cdot B\nNext == Do(x' = 5 /\\ y' = 1, x' = x + y /\\ y' = x)",
    expected: ["Do: x = 6, y = 5"],
  },
  {
    next: "Do(F(_)) == F(1) \\cdot F(2)\nA(n) == x' = x + n /\\ y' = 10 * y + n\nNext == Do(A)",
    expected: ["Do: x = 3, y = 12"],
  },
  {
    next: "Set(v, e) == v' = e\nNext == (Set(x, 5) /\\ Set(y, 2)) \\cdot (Set(y, x + 1) /\\ Set(x, y'))",
    expected: ["Next: x = 6, y = 6"],
  },
  {
    next: "N == x + y\nNext == (x' = 5 /\\ y' = N + 1) \\cdot (y' = 1 /\\ x' = N /\\ y' = 1)",
    expected: ["Next: x = 6, y = 1"],
  },
  {
    next: "Next == ENABLED ((x' = 1 /\\ y' = 2) \\cdot (x = 1 /\\ x' = 3)) /\\ ~ENABLED ((x' = 1) \\cdot (x = 0 /\\ x' = 3)) /\\ x' = 2 /\\ y' = 2",
    expected: ["Next: x = 2, y = 2"],
  },
  {
    next: "Next == x' \\in 1..4 /\\ y' = 0 /\\ (x' = 3 /\\ y' = 1) \\cdot (y = 1 /\\ x' < x)",
    expected: ["Next: x = 1, y = 0", "Next: x = 2, y = 0"],
  },
  {
    next: "Next == x' \\in 1..4 /\\ y' = 0 /\\ ~((x' = 3 /\\ y' = 1) \\cdot (y = 1 /\\ x' < x))",
    expected: ["Next: x = 3, y = 0", "Next: x = 4, y = 0"],
  },
  {
    next: "Next == (ENABLED (x' = 1 /\\ x = 0) /\\ x' = 1 /\\ y' = 0) \\cdot (ENABLED (x' = 2 /\\ x = 1) /\\ x' = 7 /\\ UNCHANGED y)",
    expected: ["Next: x = 7, y = 0"],
  },
  {
    next: "Next == [(x' = 1 /\\ y' = 0) \\cdot (x' = x + 1 /\\ y' = x)]_<<x, y>>",
    expected: ["Next: x = 2, y = 1", "Next: x = 0, y = 0"],
  },
  {
    next: "f[n \\in 0..2] == IF n = 0 THEN x' = x + 1 /\\ y' = y ELSE f[n - 1]\nNext == f[2] \\cdot f[1]",
    expected: ["Next: x = 2, y = 0"],
  },
  { next: "Keep(v) == UNCHANGED v\nvars == <<x, <<y>>>>\nNext == Keep(vars)", expected: ["Keep: x = 0, y = 0"] },
  {
    next: "To(v, e) == v' = e\nNext == \\A p \\in {<<1, 2>>} : To(x, p[1]) /\\ To(y, p[2])",
    expected: ["Next: x = 1, y = 2"],
  },
  { next: "Two(F(_, _)) == F(x, 1) /\\ F(y, 2)\nTo(v, e) == v' = e\nNext == Two(To)", expected: ["Two: x = 1, y = 2"] },
  {
    next: "Two(F(_, _)) == F(x', {1}) /\\ F(y', {2, 3})\nNext == Two(\\in)",
    expected: ["Two: x = 1, y = 2", "Two: x = 1, y = 3"],
  },
  {
    next: "Do(g) == \\A i \\in {1} : g[2]\nNext == Do([n \\in {1, 2} |-> x' = n]) /\\ y' = 1",
    expected: ["Next: x = 2, y = 1"],
  },
  {
    next: "RECURSIVE R(_, _, _)\nR(v, w, n) == IF n = 0 THEN v = 1 ELSE R(w, v, n - 1)\nNext == R(x', y', 1) /\\ R(x', y', 2)",
    expected: ["Next: x = 1, y = 1"],
  },
  {
    next: "RECURSIVE R(_, _)\nR(A, n) == IF n = 0 THEN A ELSE R(A, n - 1)\nNext == R(x' \\in {3, 5}, 2) /\\ y' = 4",
    expected: ["Next: x = 3, y = 4", "Next: x = 5, y = 4"],
  },
  {
    next: "RECURSIVE R(_, _, _)\nR(F(_), v, n) == IF n = 0 THEN F(v) ELSE R(F, v, n - 1)\nNext == R(LAMBDA a : a = 3, x', 2) /\\ R(LAMBDA a : a = 4, y', 1)",
    expected: ["Next: x = 3, y = 4"],
  },
  {
    next: "RECURSIVE R(_, _)\nR(e, n) == IF n = 0 THEN x' \\in {1, 2} /\\ y' = e ELSE R(e + 1, n - 1)\nNext == \\E k \\in {1} : R(x' + k, 2)",
    expected: ["R: x = 1, y = 4", "R: x = 2, y = 5"],
  },
  {
    next: "Next == \\E m \\in {1, 2} : LET RECURSIVE R(_, _) R(v, n) == IF n = 0 THEN v = m ELSE R(v, n - 1) IN R(x', 2) /\\ R(y', 1)",
    expected: ["Next(1): x = 1, y = 1", "Next(2): x = 2, y = 2"],
  },
];

describe("successors", () => {
  test.each(cases.map((c) => ({ ...c, title: c.next.replace(/\s+/g, " ") })))("$title", ({ next, expected }) => {
    // An action without a way to make it true leaves nothing unassigned.
    if (next.includes("\\A k \\in {} :"))
      return void expect(failureOf(specOf(xy(next)), () => successors(specOf(xy(next))))).toContain("E520");
    expect(successors(specOf(xy(next)))).toEqual(expected);
  });
  const withSteps = cases.filter((c) => !c.next.includes("{} :") && c.expected.length > 0);
  test.each(withSteps.map((c) => ({ ...c, title: c.next.replace(/\s+/g, " ") })))(
    "Next is true of every step found: $title",
    ({ next }) => {
      const spec = specOf(xy(next));
      const [{ values }] = spec.evaluator.initialStates(initOf(spec));
      for (const found of spec.evaluator.successors(nextOf(spec), values)) {
        expect(spec.evaluator.step(nextOf(spec), values, found.values)).toBe(true);
        const other = found.values.map((v) => (typeof v === "number" ? v + 100 : v));
        if (typeof found.values[0] === "number") expect(spec.evaluator.step(nextOf(spec), values, other)).toBe(false);
      }
    },
  );
});

test.each([
  ["x = 1 /\\ y = 2", ["x = 1, y = 2"]],
  ["x \\in {1, 2} /\\ y = x", ["x = 1, y = 1", "x = 2, y = 2"]],
  ["x \\in {1, 2} /\\ y \\in 0..x /\\ x # y", ["x = 1, y = 0", "x = 2, y = 0", "x = 2, y = 1"]],
  ["(x = 1 \\/ x = 2) /\\ y = 0", ["x = 1, y = 0", "x = 2, y = 0"]],
  ["\\E k \\in {3} : x = k /\\ y = k + 1", ["x = 3, y = 4"]],
  ["x = 1 /\\ LET k == x + 1 IN y = k", ["x = 1, y = 2"]],
  ["LET k == x + 1 IN x \\in {1, 2} /\\ y = k", ["x = 1, y = 2", "x = 2, y = 3"]],
  ["y = 2 /\\ IF y = 2 THEN x = 1 ELSE x = 3", ["x = 1, y = 2"]],
  ["x \\subseteq {1} /\\ y = Cardinality(x)", ["x = {}, y = 0", "x = {1}, y = 1"]],
  ["x = 1 /\\ y = 1 /\\ x > y", []],
  ["LET Is(v, e) == v = e IN x \\in {1, 2} /\\ Is(y, x + 1)", ["x = 1, y = 2", "x = 2, y = 3"]],
  [
    "LET RECURSIVE R(_, _) R(e, n) == IF n = 0 THEN x \\in {1, 2} /\\ y = e ELSE R(e + n, n - 1) IN R(x, 2)",
    ["x = 1, y = 4", "x = 2, y = 5"],
  ],
] as const)("initial states of %s", (init, expected) => {
  expect(initialStates(specOf(`VARIABLES x, y\nInit == ${init}\nNext == UNCHANGED <<x, y>>`))).toEqual(expected);
});

test.each([
  "\\E f \\in {[i \\in Nat |-> D]} : (x' = 0) \\cdot (x' = f[0])",
  "\\E t \\in {<<{i \\in Nat : i = D}>>} : (x' = 0) \\cdot (x' \\in 0..4 /\\ x' \\in t[1])",
  "\\E f \\in {[i \\in Nat |-> D]} : x' \\in 0..4 /\\ (ENABLED (x = f[0]))'",
  "x' \\in 0..4 /\\ \\E f \\in {[i \\in Nat |-> x']} : ENABLED (x' = 0 /\\ f[0] = 3)",
])("a lazy value keeps the states in which it was made: %s", (next) => {
  expect(successors(specOf(`VARIABLE x\nD == x + 1\nInit == x = 2\nNext == ${next}`))).toEqual([
    expect.stringMatching(/: x = 3$/),
  ]);
});

const r = String.raw;

test.each([
  "(LET z == x IN z)' = 1",
  r`(LET z == x IN z)' \in {1}`,
  "Current' = 1",
  "Primed = 1",
  "I(x)!SetSame",
  "I(x)!SetAfter",
  r`UNCHANGED (LET z == y IN z) /\ x' = y' + 1`,
])("%s assigns through its names, as in TLC", (action) => {
  const spec = specOf(
    xy(r`Current == LET z == x IN z
Primed == LET z == x IN z'
---- MODULE Inner ----
VARIABLE v
Same == v
After == v'
SetSame == Same' = 1
SetAfter == After = 1
====
I(w) == INSTANCE Inner WITH v <- w
Next == ${action} /\ y' = 0`),
  );
  expect(successors(spec)).toEqual(["Next: x = 1, y = 0"]);
});

describe("an action or an operator that is passed to a recursive action", () => {
  const recursive = r`RECURSIVE Pass(_, _), All(_, _), Last(_, _), Grow(_, _)
Pass(n, A) == IF n = 0 THEN A ELSE Pass(n - 1, A)
All(Test(_), s) == s = <<>> \/ (s # <<>> /\ Test(Head(s)) /\ All(Test, Tail(s)))
Last(n, A) == IF n = 0 THEN A ELSE Last(n - 1, x' = n + 1)
Grow(n, A) == IF n = 0 THEN A ELSE Grow(n - 1, A /\ x' > 0)
Set(v, e) == v' = e`;
  const specWith = (action: string) => specOf(xy(`${recursive}\nNext == \\E k \\in {1, 2} : (${action}) /\\ y' = k`));

  test.each([
    ["Pass(2, x' = k)", "1 1, 2 2"],
    ["Pass(2, Set(x, k + 1))", "2 1, 3 2"],
    ["LET m == 2 * k Twice(i) == m * i IN Pass(1, x' = Twice(2))", "4 1, 8 2"],
    ["LET A == x' = k IN Pass(1, Pass(1, A))", "1 1, 2 2"],
    [r`All(LAMBDA e : e > k, <<2, 3>>) /\ x' = 0`, "0 1"],
    [r`LET Above(e) == e > k IN All(Above, <<2, 3>>) /\ x' = 0`, "0 1"],
    [r`x' \in 1..2 /\ ENABLED Pass(1, k = 2 /\ x' = k)`, "1 2, 2 2"],
    ["Last(k, x' = 0)", "2 1, 2 2"],
  ])("may use the scope of the call: %s", (action, expected) => {
    const states = successors(specWith(action)).map((step) => step.replace(/.*x = (\d+), y =/, "$1"));
    expect(states.join(", ")).toBe(expected);
  });

  test("is a limit if it grows with each call", () => {
    const spec = specWith("Grow(3, x' = k)");
    expect(failureOf(spec, () => successors(spec))).toMatch(/^E532: .* an action argument that grows/);
  });
});

test.each([r`{i : i \in 1..(x + 1) * 10^9}`, r`UNION {{} : i \in 1..10^5, j \in x..10^5}`])(
  "%s fails before it fills the memory",
  (set) => {
    const spec = specOf(xy(r`Next == x' = ${set} /\ y' = 0`));
    expect(failureOf(spec, () => successors(spec))).toMatch(/^E517: .* has too many elements/);
  },
);
