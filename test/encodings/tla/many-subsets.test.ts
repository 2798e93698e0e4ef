// Symbolic choices from sets with too many subsets to enumerate.
import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { checkBounded, explore } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { createMachine, initialStep, nextStep } from "../../../encodings/tla/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

/** Invariants about the subsets of `s`, which gains an element of 1..9 in each step. Each has the number of steps to
 *  its violation or evaluation error; null if there is none. */
const invariants: readonly (readonly [invariant: string, steps: number | null])[] = [
  ["~\\E T \\in {T \\in SUBSET s : 2 \\in T} : Cardinality(T) = 2", 2],
  ["\\A T \\in {T \\in SUBSET s : Cardinality(T) = 3} : 1 \\in T", 3],
  ["\\A T \\in {T \\in SUBSET s : T # {}} : \\E e \\in T : \\A d \\in T : d <= e", null],
  ["\\A T \\in {T \\in SUBSET s : 3 \\in T} : (CHOOSE e \\in T \\ {3} : TRUE) > 0", 1],
  ["\\E T \\in {T \\in SUBSET s : TRUE} : T = s /\\ (T # {} => 1 \\in T)", 1],
  ["~ENABLED (s' \\in SUBSET s /\\ Cardinality(s') = 2)", 2],
  ["~ENABLED (\\E T \\in SUBSET s : 4 \\notin T /\\ Cardinality(T) > 1 /\\ s' = T)", 2],
  // an error in the set occurs whichever element is chosen
  ["~\\E T \\in {T \\in SUBSET s : (CHOOSE e \\in {1} \\ s : TRUE) = 2} : TRUE", 1],
  ["~\\E T \\in {T \\in SUBSET s : Cardinality(T) > 7}, e \\in {CHOOSE e \\in {1} \\ s : TRUE} : e \\in T", 1],
  [
    "~ENABLED (\\E T \\in {T \\in SUBSET s : Cardinality(T) > 7}, U \\in {U \\in SUBSET s : (CHOOSE e \\in {1} \\ s : TRUE) = 2} : s' = T \\cup U)",
    1,
  ],
];

/** The options of both engines, for three steps. */
const options = {
  length: 3,
  maxErrors: 1,
  view: null,
  seed: 0,
  solver: "sat",
  encoding: "auto",
  depth: 3,
  workers: 1,
  compile: "never" as const,
  budget: new Budget(),
  now: () => 0,
};

test.each(invariants)("the explicit and the bounded search agree on %s", async (invariant, steps) => {
  const lines = [
    "EXTENDS Integers, FiniteSets",
    "VARIABLE s",
    "Init == s = {}",
    "Next == \\E e \\in 1..9 : s' = s \\cup {e}",
    `Inv == ${invariant}`,
  ];
  const problem = problemOf(
    `---- MODULE Spec ----\n${lines.join("\n")}\n====\n`,
    "INIT Init\nNEXT Next\nINVARIANT Inv\n",
  );
  const reports = [
    await explore(problem, options, silentReporter),
    await checkBounded(problem, options, silentReporter),
  ];
  const found = reports.map(({ verdict }) => ("trace" in verdict ? verdict.trace.states.length - 1 : null));
  expect(found).toEqual([steps, steps]);
});

test("the choices on different branches of a step are merged into one value", () => {
  const lines = [
    "EXTENDS Integers",
    "VARIABLES a, b",
    "Init == a = {} /\\ b = [k \\in 1..3 |-> 0]",
    "Next == \\E i \\in {1, 2, 3}, S \\in SUBSET {1, 2, 3, 4, 5, 6} : a' = a \\cup {S} /\\ b' = [b EXCEPT ![i] = 1]",
  ];
  const problem = problemOf(`---- MODULE Spec ----\n${lines.join("\n")}\n====\n`, "INIT Init\nNEXT Next\n");
  const { init, next } = problem;
  if (init === null || next === null) throw new Error("there is something to unroll");
  const machine = createMachine(problem.program, "bits", { composites: 16 });
  const [a] = nextStep(machine, next, initialStep(machine, init).state).state;
  // `a` has one symbolic element, not one for each i or for each of the 64 subsets
  expect(a).toMatchObject({ kind: "set", cells: [{ value: { kind: "set" } }] });
});
