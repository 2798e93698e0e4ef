// The instances of a temporal quantifier share their atoms (state predicates and actions) where that is sound.
import { expect, test } from "vitest";
import { checkBounded } from "../../../src/engines/bmc/index.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { Translator } from "../../../src/semantics/temporal/translate.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { explicitVerdict } from "../../soundness/search-verdicts.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";

/** A spec in which x cycles through 0, 1, 2, with this temporal property. */
const problemWith = (property: string) =>
  problemOf(
    `---- MODULE Spec ----
EXTENDS Naturals, TLCExt
CONSTANT a
VARIABLE x
Next == x' = (x + 1) % 3
Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)
Often(P) == []<>P
Live == ${property}
====`,
    "SPECIFICATION Spec PROPERTY Live CONSTANT a = a",
  );

// Columns: the property, its number of distinct atoms, and the verdict. For example, `x = i ~> x = j` has one atom for
// each i and one for each j.
test.each([
  ["\\A i \\in 0..2, j \\in 0..2 : x = i ~> x = j", 6, "holds"],
  ["\\A i \\in 0..2, j \\in 0..3 : x = i ~> x = j", 7, "violated"],
  ["\\A i \\in 0..1, j \\in 0..2 : []<>(x = i + j)", 6, "violated"],
  ["\\A i \\in 0..2 : Often(x = i) /\\ Often(x = i + 1)", 6, "violated"],
  ["\\A <<i, j>> \\in {<<0, 1>>, <<0, 3>>} : x = i ~> x = j", 4, "violated"],
  ['\\A v \\in {a, "a"} : []<>(x = 0 /\\ v = a)', 2, "violated"],
  ['\\A v \\in {TLCModelValue("1"), 1} : <>[](x # v)', 2, "violated"],
  ['\\A s \\in {{TLCModelValue("1, 2")}, {1, 2}} : <>[](x \\notin s)', 2, "violated"],
])("instances share an atom only where it reads equal values: %s", async (property, atoms, verdict) => {
  const problem = problemWith(property);
  const translator = new Translator(problem.program, createEvaluator(problem.program));
  for (const { expr } of problem.liveness) translator.translate(expr, false);
  expect(translator.atoms).toHaveLength(atoms);
  expect(await explicitVerdict(problem)).toBe(verdict);
});

test("all properties share the two atoms of a fairness condition", () => {
  const { program, fairness } = problemWith("[]<>(x = 0)");
  const translator = new Translator(program, createEvaluator(program));
  expect(translator.translate(fairness[0], true)).toBe(translator.translate(fairness[0], true));
  expect(translator.atoms).toHaveLength(2);
});

// Columns: the property, and the kinds of all verdicts. `<<x>>[i]` is undefined unless i = 1, and x reaches 2 but never
// 5.
test.each([
  ["\\A i \\in {1, 5} : [](x = i => [](<<x>>[i] < 3))", ["holds"]],
  ["\\A i \\in {1, 5} : [](x = i => [](<<x>>[i] > 0))", ["violated"]],
  ["\\A i \\in {1, 2} : [](x = i => [](<<x>>[i] >= 0))", ["unknown", "holds"]],
])("the bounded search evaluates a consequent only for premises that can hold: %s", async (property, kinds) => {
  const options = { length: 4, maxErrors: 1, view: null, seed: 0, solver: "auto", encoding: "auto" };
  const problem = problemWith(property);
  const result = await checkBounded(problem, { ...options, budget: new Budget() }, silentReporter);
  expect(verdictsOf(result).map(({ kind }) => kind)).toEqual(kinds);
});
