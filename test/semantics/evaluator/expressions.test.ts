import { describe, expect, test } from "vitest";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { Profiler } from "../../../src/core/profile/index.ts";
import { expressionRows, rowDefinitions, rowModelValues, rowModules } from "../../tables/expressions.ts";
import { lowerModule, outcomeOf } from "./evaluate-rows.ts";

const text = `---- MODULE Rows ----
EXTENDS ${rowModules}
CONSTANTS ${rowModelValues.join(", ")}
${rowDefinitions}
${expressionRows.map((row, i) => `R${i} == ${row.text}`).join("\n")}
====
`;

describe("expressions", () => {
  const lowered = lowerModule(text, rowModelValues);
  const evaluator = createEvaluator(lowered.program, { now: () => 1_700_000_000 });
  test.each(expressionRows.map((row, i) => ({ ...row, name: `R${i}` })))("$text is $expected", ({ name, expected }) =>
    expect(outcomeOf(evaluator, lowered, name)).toBe(expected),
  );

  test("what is left of more than a million elements is listed", () => {
    const found = lowerModule(
      "---- MODULE Rows ----\nEXTENDS Integers, FiniteSets\nFew == {f \\in [1..7 -> 0..7] : \\A n \\in 1..7 : f[n] = f[1]}\nMany == {n \\in 1..5000000 : n > 9}\nDifference == (1..3000000) \\ (3..3000000)\n====\n",
      [],
    );
    const values = ["Few", "Many", "Difference"].map((name) => outcomeOf(createEvaluator(found.program), found, name));
    expect(values).toEqual([
      `{${[0, 1, 2, 3, 4, 5, 6, 7].map((n) => `<<${Array(7).fill(n).join(", ")}>>`).join(", ")}}`,
      "E517",
      "{1, 2}",
    ]);
  });

  test.each([
    ["Cardinality(SUBSET (1..30))", "1073741824"],
    ["\\E v \\in SUBSET (1..30) : v = {1, 2}", "TRUE"],
    ["CHOOSE v \\in SUBSET (1..30) : Cardinality(v) = 2", "{1, 2}"],
    ["Cardinality({v \\in SUBSET (1..21) : Cardinality(v) = 1})", "21"],
    ["SUBSET (1..30) = SUBSET (1..29)", "FALSE"],
    ["[1..30 -> BOOLEAN] = [1..30 -> {TRUE, FALSE}]", "TRUE"],
    ["Cardinality(UNION {SUBSET (1..20), {}})", "1048576"],
    ["UNION {SUBSET (1..40), {}}", "E517"],
    ["Cardinality(SUBSET (1..64))", "18446744073709551616"],
    ["Cardinality({v \\in SUBSET (1..70) : Cardinality(v) = 35})", "112186277816662845432"],
    ["{v \\in SUBSET (1..70) : Cardinality(v) = 70} = {1..70}", "TRUE"],
    ["Cardinality({{v \\in SUBSET (1..70) : Cardinality(v) = k} : k \\in {1, 30, 40, 71, 72}})", "4"],
    ["{v \\in SUBSET (1..70) : Cardinality(v) = 2} = SUBSET (1..70)", "FALSE"],
    ["[a : SUBSET (1..40)] = [a : SUBSET (2..41)]", "FALSE"],
    ["[{v \\in 1..20000 : v < 0} -> {}]", "{<<>>}"],
    ["[1..9 -> {v \\in 1..20000 : v < 0}] = [1..8 -> {v \\in 1..20000 : v < 0}]", "TRUE"],
  ])("%s is %s, whatever can be listed", (row, expected) => {
    const found = lowerModule(`---- MODULE Rows ----\nEXTENDS Integers, FiniteSets\nRow == ${row}\n====\n`, []);
    expect(outcomeOf(createEvaluator(found.program), found, "Row")).toBe(expected);
  });

  test("measured, they are the same", () => {
    const measured = createEvaluator(lowered.program, { now: () => 1_700_000_000, profiler: new Profiler(() => 0) });
    expressionRows.forEach(({ text: row, expected }, i) =>
      expect(outcomeOf(measured, lowered, `R${i}`), row).toBe(expected),
    );
  });
});
