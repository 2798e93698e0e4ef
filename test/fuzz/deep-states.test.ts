// Tests that the bounded search loses no deep state. Its "step window" optimization only takes effect from the third
// step on, and the random walks of its cross-check rarely meet one given state. So each spec here has an error in
// exactly one deep state, which the bounded search must find at the right depth with the cross-check turned off.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explicitLayers } from "../../src/analysis/compare/explicit-layers.ts";
import { printValue } from "../../src/core/value/print.ts";
import { checkBounded } from "../../src/engines/bmc/index.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { specOf } from "../semantics/evaluator/spec.ts";
import { mostlyDecided } from "./mostly-decided.ts";
import { isLong } from "../long-checks.ts";
import { verdictsOf } from "../../src/semantics/verdict/conclude.ts";

/** The state with the error is first reached after `minDepth` to `depth` steps. */
const depth = 6;
const minDepth = 4;
const maxStates = 20_000;

const actions = [
  "s' = s \\cup {i} /\\ UNCHANGED <<f, q, h>>",
  "i \\in s /\\ s' = s \\ {i} /\\ h' = <<i>> /\\ UNCHANGED <<f, q>>",
  "f[i] < 2 /\\ f' = [f EXCEPT ![i] = @ + 1] /\\ UNCHANGED <<s, q, h>>",
  "\\E j \\in s : f[j] < 2 /\\ f' = [f EXCEPT ![i] = f[j] + 1] /\\ UNCHANGED <<s, q, h>>",
  "Len(q) < 2 /\\ q' = Append(q, i) /\\ UNCHANGED <<s, f, h>>",
  "q # <<>> /\\ q' = Tail(q) /\\ s' = s \\cup {Head(q)} /\\ UNCHANGED <<f, h>>",
  "f[i] > 0 /\\ q' = SelectSeq(q, LAMBDA j : j # i) /\\ h' = <<>> /\\ UNCHANGED <<s, f>>",
  "h = <<>> /\\ h' = <<f[i]>> /\\ UNCHANGED <<s, f, q>>",
];

/** The first conjunct of Next, by the kind of error. */
const guards = {
  invariant: "TRUE",
  "action property": "TRUE",
  deadlock: "~Bad",
  "evaluation error": "1 \\div (IF Bad THEN 0 ELSE 1) = 1",
};

const specs = fc.record({
  steps: fc.uniqueArray(fc.constantFrom(...actions), { minLength: 3, maxLength: 5 }),
  init: fc.constantFrom("s = {} /\\ q = <<>>", "s \\in {{}, {1}} /\\ q \\in {<<>>, <<2>>}"),
  restriction: fc.constantFrom("", "CONSTRAINT Few", "ACTION_CONSTRAINT Grows"),
  error: fc.constantFrom("invariant", "action property", "deadlock", "evaluation error"),
  index: fc.nat(),
});

test("the bounded search finds an error in a single deep state at its depth", async () => {
  const runs = isLong ? 1500 : 40;
  await mostlyDecided(specs, runs, async ({ steps, init, restriction, error, index }) => {
    const problemWith = (isBad: string) =>
      specOf(
        `VARIABLES s, f, q, h
vars == <<s, f, q, h>>
Bad == ${isBad}
Init == ${init} /\\ f = [i \\in 1..3 |-> 0] /\\ h = <<>>
Step == UNCHANGED vars \\/ \\E i \\in 1..3 : ${steps.map((step) => `(${step})`).join(" \\/ ")}
Next == ${guards[error]} /\\ Step
Few == Cardinality(s) + Len(q) < 4 \\/ Bad
Grows == s \\subseteq s' \\/ Bad'
Inductive == Cardinality(s) = 3 => 1 \\in s
Inv == ${error === "invariant" ? "~Bad" : "TRUE"}
Property == [][${error === "action property" ? "~Bad'" : "\\A i \\in s' \\ s : s' = s \\cup {i}"}]_vars`,
        `INIT Init NEXT Next INVARIANTS Inductive Inv PROPERTY Property ${restriction}`,
      );
    // enumerate the states without an error, then make one of the deep ones Bad
    const layers = explicitLayers(problemWith("FALSE").problem, depth, maxStates).map(({ states }) =>
      states.map((values) => `<<${values.map((v) => printValue(v)).join(", ")}>>`),
    );
    const shallow = new Set(layers.slice(0, minDepth).flat());
    const deep = [...new Set(layers.flat())].filter((state) => !shallow.has(state));
    if (deep.length === 0) return false;
    const state = deep[index % deep.length];
    const { problem, text } = problemWith(`vars = ${state}`);
    const result = await checkBounded(
      problem,
      {
        ...plainOptions,
        solver: "auto",
        encoding: "auto",
        length: depth + 1,
        maxErrors: 1,
        view: null,
        crossCheck: false,
      },
      silentReporter,
    );
    const length = layers.findIndex((states) => states.includes(state)) + 1;
    expect(verdictsOf(result), text).toMatchObject([{ trace: { states: { length } } }]);
    return true;
  });
}, 3_600_000);
