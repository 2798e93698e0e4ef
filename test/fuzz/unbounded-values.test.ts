// Tests the bounded search on values that the explicit evaluator cannot enumerate: functions on Nat, STRING, CHOOSE
// from a huge set, and random operators. Each random spec has a finite "twin" with the same shortest counterexample,
// which the explicit evaluator searches instead.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { printValue } from "../../src/core/value/print.ts";
import { checkBounded } from "../with-verdict.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { Budget } from "../../src/runtime/index.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const lines = (text: string): string[] => text.trim().split("\n");

/** `S` is one of `sets` in the spec, and `twin` in its twin. An action that differs in the twin is `own | twin`. */
const families = [
  {
    name: "total functions",
    sets: ["Nat", "0..2^32"],
    twin: "0..5",
    init: String.raw`x = [k \in S |-> 0] /\ y = x`,
    actions: lines(String.raw`
\E k \in 0..2 : x' = [x EXCEPT ![k] = @ + 1] /\ y' = y
\E k \in 0..1 : x' = [x EXCEPT ![k] = y[k + 1] + 1, ![k + 1] = 0] /\ y' = y
x' = y /\ y' = x
y' = [y EXCEPT ![x[0] - 1] = 2] /\ x' = x
x' = [k \in S |-> y[k] + x[1]] /\ y' = y
x # y /\ y' = [y EXCEPT ![1] = x[1]] /\ x' = x
y' = (IF x[2] > 0 THEN [k \in S |-> 1] ELSE x) /\ x' = x`),
    invariants: lines(String.raw`
x[0] + y[1] < 3
x[1] >= y[1]
\A k \in S : x[k] + y[k] < 3
y \in [S -> 0..1]
x = y \/ x[0] # y[0] \/ x[1] # y[1]`),
  },
  {
    name: "strings",
    sets: ["STRING"],
    twin: '{"a", "b", "t1", "t2", "t3", "t4"}',
    init: String.raw`x = {} /\ y = "a"`,
    actions: lines(String.raw`
\E s \in S : x' = x \cup {s} /\ y' = y
y' \in S \ x /\ x' = x
\E s \in S : s # y /\ s # "b" /\ x' = x \cup {y} /\ y' = s
x' = x \ {y} /\ y' = "b"`),
    invariants: lines(String.raw`
Cardinality(x \ {"a", "b"}) < 3
Cardinality(x \cup {y}) < 4
y \in x => y \in {"a", "b"}
\E s \in S : s \notin x /\ s # y`),
  },
  {
    name: "numbered strings",
    sets: ["Nat"],
    twin: "0..12",
    init: String.raw`x \in S /\ y = {}`,
    actions: lines(String.raw`
y' = y \cup {"k" \o ToString(x)} /\ x' = x + 1
y' = y \ {"k" \o ToString(x - 2)} /\ x' = x + 2
y' = y \cup {"k" \o ToString(3), ToString(x - 1)} /\ x' = x - 1`),
    invariants: lines(String.raw`
"k" \o ToString(x) \notin y
Cardinality(y) < 4
"k4" \notin y \/ "k5" \notin y
"-1" \notin y \/ "k0" \notin y`),
  },
  {
    name: "CHOOSE",
    sets: ["0..2^32"],
    twin: "0..200",
    init: String.raw`x \in 0..3 /\ y = 0`,
    actions: lines(String.raw`
x' = (CHOOSE s \in S : s > x + y) /\ y' = y
y' = (CHOOSE s \in S : s \notin {0, x, y}) /\ x' = x
y' = (CHOOSE s \in S : s >= x /\ s # y + 1) /\ x' = x + 1
(CHOOSE s \in S : s > y) = x /\ x' = 0 /\ y' = y + 2`),
    invariants: lines(String.raw`
x + y < 8
x + y < 30
y # 2
(CHOOSE s \in S : s > x \/ s > y) < 3`),
  },
  {
    name: "random operators",
    sets: ["1..2"],
    twin: "1..2",
    init: String.raw`x = 0 /\ y = <<0, 0>>`,
    actions: lines(String.raw`
x' = RandomElement(S) - RandomElement(0..1) + x /\ y' = y | \E a \in S, b \in 0..1 : x' = a - b + x /\ y' = y
y' = [i \in S |-> RandomElement({x, i})] /\ x' = x | y' \in {x, 1} \X {x, 2} /\ x' = x
x' = Cardinality({i \in S : RandomElement(BOOLEAN)}) /\ y' = y | x' \in 0..2 /\ y' = y
y' = y /\ IF RandomElement(S) = y[1] THEN x' = x + 3 ELSE x' = x | y' = y /\ (x' = x \/ (y[1] \in S /\ x' = x + 3))
x' \in RandomSubset(1, {y[1], y[2] + 1}) /\ y' = y | x' \in {y[1], y[2] + 1} /\ y' = y
x' = Cardinality(RandomSubset(2, 0..x) \cap S) /\ y' = y | y' = y /\ IF x < 2 THEN x' = x ELSE x' \in (IF x = 2 THEN 1 ELSE 0)..2`),
    invariants: lines(String.raw`
x < 5
x # 3 \/ y[1] = 0
y[1] + y[2] < 6
y[1] <= y[2]`),
  },
];

const length = 3;

const problemFor = (set: string, init: string, actions: readonly string[], invariant: string) =>
  problemOf(
    String.raw`---- MODULE Spec ----
EXTENDS Integers, FiniteSets, Sequences, TLC, Randomization
VARIABLES x, y
S == ${set}
Init == ${init}
Next == ${actions.map((action) => `(${action})`).join(" \\/ ")}
Inv == ${invariant}
====`,
    "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
  );

/** Searches breadth-first to `length` steps. Returns "holds", or "violated" with the depth. */
function explicitVerdict({ program, init, next, checks }: ReturnType<typeof problemFor>): string {
  if (init === null || next === null) throw new Error("the spec has behaviours");
  const evaluator = createEvaluator(program);
  let states = evaluator.initialStates(init).map(({ values }) => values);
  for (let depth = 0; depth <= length; depth++) {
    if (states.some((state) => evaluator.state(checks[0].expr, state) !== true)) return `violated ${depth}`;
    const found = depth === length ? [] : states.flatMap((state) => evaluator.successors(next, state));
    states = [...new Map(found.map(({ values }) => [values.map((v) => printValue(v)).join(), values])).values()];
  }
  return "holds";
}

const numRuns = isLong ? 40 : 4;

test.each(families)("$name", async ({ sets, twin, init, actions, invariants }) => {
  const specs = fc.tuple(
    fc.constantFrom(...sets),
    fc.subarray(actions, { minLength: 2 }),
    fc.constantFrom(...invariants),
  );
  let decided = 0;
  for (const [set, chosen, invariant] of await fc.sample(specs, { numRuns })) {
    const versions = chosen.map((action) => action.split(" | "));
    const own = versions.map(([action]) => action);
    const finite = versions.map(([action, inTwin = action]) => inTwin);
    const options = {
      length,
      maxErrors: 1,
      view: null,
      seed: 1,
      solver: "auto",
      encoding: "auto",
      budget: new Budget(),
    };
    const { verdict } = await checkBounded(problemFor(set, init, own, invariant), options, silentReporter);
    if (verdict.kind === "unknown") continue;
    decided++;
    const found = "trace" in verdict ? `${verdict.kind} ${verdict.trace.states.length - 1}` : verdict.kind;
    expect(found, [set, ...own, invariant].join("\n")).toBe(explicitVerdict(problemFor(twin, init, finite, invariant)));
  }
  expect(decided).toBeGreaterThan(0);
});
