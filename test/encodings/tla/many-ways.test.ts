// Actions with many branches do not blow up the symbolic encoding.
import { expect, test } from "vitest";
import { createMachine, initialStep, nextStep, type Step } from "../../../encodings/tla/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

/** Encodes the first step of a spec with the variables a, b and c. Returns it with the number of terms. */
function firstStep(init: string, next: string): { readonly step: Step; readonly terms: number } {
  const lines = ["EXTENDS Integers, FiniteSets", "VARIABLES a, b, c", `Init == ${init}`, `Next == ${next}`];
  const text = `---- MODULE Spec ----\n${lines.join("\n")}\n====\n`;
  const problem = problemOf(text, "INIT Init\nNEXT Next\n");
  if (problem.init === null || problem.next === null) throw new Error("there is something to unroll");
  const machine = createMachine(problem.program, "bits");
  const step = nextStep(machine, problem.next, initialStep(machine, problem.init).state);
  return { step, terms: machine.m.terms.size };
}

test("repeatedly merged branches keep one label per action", () => {
  const choices = ["a", "b", "c"].map((v) => `(\\E i \\in 1..40 : ${v}' = i)`).join(" /\\ ");
  const { step } = firstStep("a = 0 /\\ b = 0 /\\ c = 0", `(${choices}) \\/ UNCHANGED <<a, b, c>>`);
  // without merging, there would be a label for each of the 40^3 combinations
  expect(step.labels.length).toBeLessThan(100);
});

test("conditions in Init do not branch once all variables have values", () => {
  const disjunction = (i: number): string => `(${i + 1} \\notin a \\/ ${i + 2} \\in b \\/ Cardinality(a) > ${i})`;
  const disjunctions = Array.from({ length: 12 }, (_, i) => disjunction(i));
  const init = ["a \\in SUBSET (1..13)", "b \\in SUBSET (1..13)", "c = 0", ...disjunctions].join(" /\\ ");
  // branching on the 12 disjunctions would give 3^12 branches
  expect(firstStep(init, "UNCHANGED <<a, b, c>>").terms).toBeLessThan(2000);
});
