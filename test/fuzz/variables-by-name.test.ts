// A variable that is passed as an argument is still assigned, since TLA+ passes arguments by name.
import { expect, test } from "vitest";
import { explicitLayers } from "../../src/analysis/compare/explicit-layers.ts";
import { type Layer, symbolicLayers } from "../../encodings/unrolling/symbolic-states.ts";
import { printValue } from "../../src/core/value/print.ts";
import { problemOf } from "./problem-of.ts";

/** Actions that assign the variable v. */
const actions: readonly string[] = [
  "v = 1",
  "v \\in {1, 2}",
  "(\\A a \\in {2} : v = a)",
  "(\\A a \\in {1}, b \\in {2} : v \\in {a, b})",
  "(\\E a \\in {1, 2} : \\A b \\in {a} : v = b)",
  "(v = 1 \\/ v = 2)",
  "(TRUE => v = 1)",
  "(CASE TRUE -> v = 1)",
  "(LET w == v IN \\A a \\in {2} : w = a)",
  "(LET f[n \\in 0..2] == IF n = 0 THEN v = 1 ELSE f[n - 1] IN f[2])",
  "(LET RECURSIVE G(_) G(n) == IF n = 0 THEN v = 1 ELSE G(n - 1) IN G(2))",
  "(v = 2 /\\ v \\in {1, 2} /\\ v > 1)",
];

/** Indirect forms of applying `action` to `x`, which is x or x'. Each gives the definitions and the conjunct. */
const forms: Readonly<Record<string, (action: string, x: string) => readonly [definitions: string, conjunct: string]>> =
  {
    "a parameter": (action, x) => [`P(v) == ${action}`, `P(${x})`],
    "a parameter that is passed on": (action, x) => [`P(v) == ${action}\nQ(u) == P(u)`, `Q(${x})`],
    "a LET operator": (action, x) => ["", `(LET P(v) == ${action} IN P(${x}))`],
    "a LET name": (action, x) => ["", `(LET v == ${x} IN ${action})`],
    "a definition": (action, x) => [`P(v) == ${action}\nX == ${x}`, "P(X)"],
    "an operator as argument": (action, x) => [`P(v) == ${action}\nH(F(_), e) == F(e)`, `H(P, ${x})`],
    "a LAMBDA": (action, x) => ["H(F(_), e) == F(e)", `H(LAMBDA v : ${action}, ${x})`],
    "an action as argument": (action, x) => ["H(B) == \\A i \\in {1} : B", `H(${substitute(action, x)})`],
    "\\A": (action, x) => [`P(v) == ${action}`, `(\\A i \\in {1} : P(${x}))`],
    "\\A of an operator": (action, x) => [
      "H(F(_), S) == \\A s \\in S : F(s)",
      `H(LAMBDA i : ${substitute(action, x)}, {1})`,
    ],
    "a recursive operator": (action, x) => [
      `RECURSIVE R(_)\nR(m) == IF m = 0 THEN ${substitute(action, x)} ELSE R(m - 1)`,
      "R(2)",
    ],
    "a parameter of a recursive operator": (action, x) => [
      `RECURSIVE R(_, _)\nR(v, m) == IF m = 0 THEN ${action} ELSE R(v, m - 1)`,
      `R(${x}, 3)`,
    ],
    "a recursive LET operator": (action, x) => [
      "",
      `(LET RECURSIVE R(_, _) R(v, m) == IF m = 0 THEN ${action} ELSE R(v, m - 1) IN R(${x}, 3))`,
    ],
    "an instance": (action, x) => [
      `---- MODULE M ----\nEXTENDS Integers\nVARIABLE v\nA == ${x === "x" ? action : substitute(action, "v'")}\n====\nI == INSTANCE M WITH v <- x`,
      "I!A",
    ],
    "an instance with a parameter": (action, x) => [
      `---- MODULE M ----\nEXTENDS Integers\nVARIABLE v\nA == ${x === "x" ? action : substitute(action, "v'")}\n====\nI(v) == INSTANCE M`,
      "I(x)!A",
    ],
  };

const substitute = (action: string, x: string): string => action.replace(/\bv\b/g, x);

/** Formats the states that an evaluator finds after 0 and 1 steps. */
const formatLayers = (layers: readonly Layer[]): readonly string[] =>
  layers.map(({ states, fails }) => {
    const texts = states.map((values) => values.map((value) => printValue(value)).join(", "));
    return `${fails ? "fails: " : ""}${texts.sort().join("; ")}`;
  });

const cases = Object.keys(forms).flatMap((form) => ["Init", "Next"].map((position) => [form, position]));

test.each(cases)("assignment through %s works in %s, in both evaluators", async (form, position) => {
  for (const action of actions) {
    const isInit = position === "Init";
    const x = isInit ? "x" : "x'";
    const problem = ([definitions, conjunct]: readonly [string, string]): ReturnType<typeof problemOf> =>
      problemOf(
        [
          "---- MODULE Spec ----",
          "EXTENDS Integers",
          "VARIABLES x, y",
          definitions,
          ...(isInit
            ? [`Init == ${conjunct} /\\ y = 5`, "Next == UNCHANGED <<x, y>>"]
            : ["Init == x = 0 /\\ y = 0", `Next == ${conjunct} /\\ y' = 5`]),
          "====",
        ].join("\n"),
        "INIT Init\nNEXT Next",
      );
    // the reference is the action written directly; it must set x to 1 or 2, and y to 5
    const expected = formatLayers(explicitLayers(problem(["", substitute(action, x)]), 1, 100));
    expect(expected[1], action).toMatch(/^[12], 5/);
    const indirect = problem(forms[form](action, x));
    expect(formatLayers(explicitLayers(indirect, 1, 100)), action).toEqual(expected);
    expect(formatLayers(await symbolicLayers(indirect, 1, 100)), action).toEqual(expected);
  }
});
