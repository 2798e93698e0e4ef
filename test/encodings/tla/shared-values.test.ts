// An operator is evaluated once for the same arguments; see NOTE(shared). Some results also depend on the path
// condition of the call, or on a parameter under ENABLED.
import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { checkBounded } from "../../../src/engines/bmc/index.ts";
import { explore } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { createMachine, initialStep, nextStep, predicate } from "../../../encodings/tla/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";

/** x counts up from -1, and s collects its values. `Down` and `Sum` do not end for a negative argument, and `Free`
 *  cannot be evaluated unless its argument is 0, so each is safe only under the guard of its call. */
const spec = (invariant: string): string => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
VARIABLES x, s
RECURSIVE Down(_), Sum(_), Above(_, _)
Down(n) == IF n = 0 THEN TRUE ELSE Down(n - 1)
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
Above(n, m) == n = m \\/ (n < 12 /\\ Above(n + 1, m))
Free(n) == n = 0 \\/ \\A t : t = n
Four(n) == 4
Limit == Four(x)
Grows(v) == ENABLED (s' = s /\\ v' = v + 1)
Init == x = -1 /\\ s = {}
Next == x < 12 /\\ x' = x + 1 /\\ s' = s \\cup {x'}
Inv == ${invariant}
====`;

/** Each invariant with the number of steps to its violation; null if there is none. */
const invariants: readonly (readonly [invariant: string, steps: number | null])[] = [
  ["x >= 0 => Down(x)", null],
  ["x >= 0 => Sum(x) < 60", 12],
  ["x >= 0 => Sum(x) < 80", null],
  ["\\A n \\in s : Sum(n) < 30", 9],
  ["\\A n \\in s, m \\in s : Above(n, m) \\/ Above(m, n)", null],
  ["\\A n \\in s, m \\in s : Above(n, m) => m < n + 7", 8],
  ["x = 0 => Free(x)", null],
  ["x < Limit", 5],
  ["Grows(x)", null],
  ["\\A n \\in s : n > 0 \\/ Free(n)", null],
];

test.each(invariants)("the bounded and the explicit search agree on %s: %s", async (invariant, steps) => {
  const problem = problemOf(spec(invariant), "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n");
  const limits = { budget: new Budget(), seed: 1 };
  const bounded = await checkBounded(
    problem,
    { ...limits, length: 14, maxErrors: 1, view: null, solver: "auto", encoding: "auto" },
    silentReporter,
  );
  const explored = await explore(
    problem,
    { ...limits, depth: null, workers: 1, compile: "never", now: () => 0 },
    silentReporter,
  );
  for (const verdicts of [bounded, explored].map(verdictsOf))
    expect(verdicts.map((v) => ("trace" in v ? v.trace.states.length - 1 : v.kind))).toEqual([steps ?? "holds"]);
});

test("pairs of records with equal arguments share one formula", () => {
  const { program, init, next, checks } = problemOf(
    `---- MODULE Spec ----
EXTENDS Integers
VARIABLES up, s
RECURSIVE Above(_, _)
Above(n, m) == n = m \\/ (m > 0 /\\ Above(n, up[m]))
Init == up = [n \\in 1..4 |-> 0] /\\ s = {}
Next == \\E n \\in 1..4, k \\in 1..4 : \\E m \\in 0..(n - 1) :
          up' = [up EXCEPT ![n] = m] /\\ s' = s \\cup {[n |-> n, k |-> k]}
Inv == \\A r \\in s, t \\in s : Above(r.n, t.n) \\/ Above(t.n, r.n)
====`,
    "INIT Init\nNEXT Next\nINVARIANT Inv\n",
  );
  if (init === null || next === null) throw new Error("the spec has both");
  const machine = createMachine(program, "bits");
  let { state } = initialStep(machine, init);
  for (let i = 0; i < 3; i++) ({ state } = nextStep(machine, next, state));
  const before = machine.m.terms.size;
  predicate(machine, checks[0].expr, state, null);
  // the 16 possible records give 256 pairs, but only 16 different pairs of arguments
  expect(machine.m.terms.size - before).toBeLessThan(1500);
});
