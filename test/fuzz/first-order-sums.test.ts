// The axioms that compare sums admit the evaluator's values. Each case has several sums, so that they are compared.
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { call, literal } from "../../src/core/ir/build.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { isLong } from "../long-checks.ts";
import { pinnedState } from "./pinned-state.ts";

const r = String.raw;
const z3 = await quantifiedSolver(new AbortController().signal);
afterAll(z3.dispose);

/** Instantiation finds the points at which two sums differ, and so the contradictions, much sooner than Z3. */
const solver = {
  ...z3,
  refutes: async (lines: readonly string[], seconds = 1) =>
    (await z3.instantiate(lines, [], seconds, 0)).kind === "refuted",
};

const recursion = (step: string): string =>
  r`LET h[T \in SUBSET $S] == IF T = {} THEN k ELSE LET x == CHOOSE z \in T : TRUE IN ${step} IN h[$S]`;

/** Expressions over a set `$S` and a function `$F`. */
const forms = [
  "FoldSet(LAMBDA x, a : a + $F[x], k, $S)",
  "FoldSet(LAMBDA x, a : a - $F[x] + 1, 0, $S)",
  "FoldSet(LAMBDA x, a : IF $F[x] > 1 THEN 2 + a ELSE a, 0, $S)",
  "Total($F, $S)",
  recursion(r`h[T \ {x}] + $F[x]`),
  r`Cardinality({x \in $S : $F[x] > 1})`,
  r`\E w \in $S : FoldSet(LAMBDA x, a : IF x = w THEN a ELSE a + $F[x], 0, $S) > 2`,
];

const ofNodes = r`[v \in Node |-> IF v \in s THEN n ELSE -1]`;

// Columns: the encoding, sets, and functions on most of their elements.
test.each([
  [
    "parameterized",
    ["Node", "s", r`Node \ s`, r`s \ {p}`, r`{v \in Node : g[v] = C}`, r`{g[v] : v \in s}`, "IF b THEN {p, C} ELSE s"],
    [
      ofNodes,
      r`[${ofNodes} EXCEPT ![p] = @ + 1, ![C] = @ - 2]`,
      r`[v \in Node |-> IF v \in s THEN 3 ELSE k]`,
      r`[v \in s |-> 2]`,
    ],
  ],
  [
    "arithmetic",
    [
      "DOMAIN q",
      "k..n",
      "n..k",
      "(n + 1)..Len(q)",
      r`(1..n) \ {k}`,
      r`{v \in DOMAIN q : q[v] > 1}`,
      r`(0..n) \union {3}`,
    ],
    ["q", "[q EXCEPT ![k] = 0, ![n] = 4]", "[v \\in 0..Len(q) |-> IF v = 0 THEN -n ELSE q[v]]"],
  ],
] as const)("the %s encoding of sums admits the evaluator's values, and its errors", async (mode, sets, functions) => {
  const sum = fc
    .tuple(fc.constantFrom(...forms), fc.constantFrom(...sets), fc.constantFrom(...functions))
    .map(([form, set, f]) => form.replaceAll("$S", `(${set})`).replaceAll("$F", `(${f})`));
  let exact = 0;
  const property = fc.property(fc.array(sum, { minLength: 3, maxLength: 3 }), async (texts) => {
    const { formulas, evaluate, proves } = pinnedState(mode, texts, solver);
    const values = formulas.map(evaluate);
    for (const e of formulas.filter((_, i) => values[i] === null))
      expect(await proves(call("=", e, e), 0.1)).toBe(false);
    const facts = formulas.flatMap((e, i) => (values[i] === null ? [] : [call("=", e, literal(values[i]))]));
    if (facts.length === 0) return;
    const areTrue = { kind: "and", items: facts, span: facts[0].span } as const;
    expect(await proves(call("~", areTrue), 0.3)).toBe(false);
    if ((await proves(facts[0], 0.3)) === true) exact++;
  });
  await fc.assert(property, { numRuns: isLong ? 300 : 15 });
  expect(exact).toBeGreaterThan(0);
});

test("the true values are refuted if the axiom for the difference of two sums is off by one", async () => {
  const [text, faulty] = ["(+ 0 (- (let", "(+ 1 (- (let"];
  const sums = ["Total(q, DOMAIN q)", "Total([q EXCEPT ![k] = 0, ![n] = 5], DOMAIN q)"];
  const isRefuted = (change: (line: string) => string) => {
    const refutes = (lines: readonly string[]): Promise<boolean> => solver.refutes(lines.map(change));
    const { formulas, proves } = pinnedState("arithmetic", [`~(${sums[0]} = 6 /\\ ${sums[1]} = 7)`], {
      ...z3,
      refutes,
    });
    return proves(formulas[0], 1);
  };
  expect([await isRefuted((line) => line), await isRefuted((line) => line.replaceAll(text, faulty))]).toEqual([
    false,
    true,
  ]);
});
