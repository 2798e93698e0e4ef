// Recognizes a fairness condition whose action covers every step that changes the state.
import { expect, test } from "vitest";
import { Translator } from "../../../src/semantics/temporal/translate.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

const spec = (next: string, fairness: string): string =>
  [
    "---- MODULE Spec ----",
    "EXTENDS Naturals",
    "VARIABLES x, y",
    "vars == <<x, y>>",
    "more == <<y, <<x>>>>",
    "Step(n) == x' = (x + n) % 5 /\\ y' = 1 - y",
    "Up == Step(1)",
    "Stay == UNCHANGED x /\\ y' = 1 - y",
    "Both == Up \\/ Stay",
    "All == Both",
    "Init == x = 0 /\\ y = 0",
    `Spec == Init /\\ [][${next}]_vars /\\ ${fairness}`,
    "====",
  ].join("\n");

// Columns: Next, the fairness condition, and whether "every" change of the state is recognized as a step of its action,
// or only "some".
test.each([
  ["Both", "WF_vars(Both)", "every"],
  ["All", "WF_vars(Both)", "every"],
  ["Both", "SF_more(All)", "every"],
  ["Both", "WF_<<x, y>>(Both)", "every"],
  ["Both", "WF_x(Both)", "some"],
  ["Both", "WF_vars(Up)", "some"],
  ["Stay", "WF_vars(Stay)", "every"],
  ["Up", "WF_vars(Step(2))", "some"],
  ["Up", "WF_vars(Up)", "some"], // not recognized, because the definition goes through a parameter
  ["Both", "WF_vars(Both /\\ x = 1)", "some"],
])("[][%s]_vars with %s: %s change is a step of the action", (next, fairness, expected) => {
  const { program, next: relation, fairness: conditions } = problemOf(spec(next, fairness), "SPECIFICATION Spec\n");
  const translator = new Translator(program, createEvaluator(program), relation);
  conditions.forEach((condition) => translator.translate(condition, true));
  // the atoms are `ENABLED <<A>>_v` and `<<A>>_v`
  expect(translator.atoms.map((atom) => atom.change)).toEqual([expected === "every" ? "every" : null, expected]);
});
