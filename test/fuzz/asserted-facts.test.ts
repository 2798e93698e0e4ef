// A law of the symbolic evaluator: no fact that it asserts removes a state. Each real behaviour must extend to a model of
// the unrolling, also after the invariant and the next step have been encoded in its last state. In the random specs,
// x is sometimes "closed", and then the expressions in the untaken branches have no value.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { lostPath, pathsIn, Probe, sampleWith, Walker } from "../../src/engines/shared/cross-check/index.ts";
import { hashable } from "../../src/engines/shared/cross-check/walker.ts";
import { printValue } from "../../src/core/value/print.ts";
import { withTotals } from "../../src/semantics/evaluator/runtime/totals.ts";
import { mentionedStrings } from "../../src/semantics/problem/mentioned-strings.ts";
import { initialStep, isUnsupported, nextStep, predicate, stepFails } from "../../encodings/tla/index.ts";
import { Assertions } from "../../encodings/unrolling/assertions.ts";
import { createMachine } from "../../encodings/unrolling/create-machine.ts";
import { createSolver } from "../../src/solver/index.ts";
import { FALSE, not } from "../../src/solver/term/term-table.ts";
import { isLong, seed } from "../long-checks.ts";
import { problemOf } from "./problem-of.ts";

const oneOf = (text: string) => fc.constantFrom(...text.trim().split("\n"));

/** Integers that are defined where `X` is in 1..3. */
const partial = oneOf(String.raw`
X
(X + y)
<<2, 9, 4>>[X]
(CASE X = 1 -> 5 [] X = 2 -> y [] X = 3 -> 0)
(IF y > 1 THEN X ELSE 2)
(6 \div X)
(CHOOSE n \in 1..3 : n = X)`);

/** Integers whose encoding asserts facts. Each `E` is one of `partial`. */
const chosen = oneOf(String.raw`
CHOOSE a \in E..2^20 : a % 8 = 0
CHOOSE a \in E..2^20 : a % 2 = 1 /\ a > y
CHOOSE a \in E..2^20 : a > y
CHOOSE a \in 0..2^20 : a > E
CHOOSE a \in 0..2^20 : a >= E /\ a % 4 = 0
CHOOSE a \in 0..(2^20 + E) : a % 3 = 2
CHOOSE a \in (CHOOSE b \in E..2^20 : b % 2 = 0)..2^21 : a % 3 = 0`);

/** Actions that use such an integer `C` only where x is open. */
const uses = oneOf(String.raw`
Open /\ y' = C /\ x' = x
y' = (IF Open THEN C ELSE 0) /\ x' \in {x, 2}
LET c == C IN x' = x /\ ((Open /\ y' = c) \/ (~Open /\ y' = 1))
(Open => C >= y) /\ y' = y + 1 /\ x' = x
x' \in {1, Closed} /\ y' = 0 /\ (Open' => (C)' >= 0)
y' = (CASE Open -> C [] OTHER -> y) /\ x' = 3`);

/** The third variable, for the encodings that cannot be combined. Its actions may use `E` where x is open. */
const families = [
  {
    name: "numbered strings",
    limits: { numbered: true },
    init: "{}",
    action: oneOf(String.raw`
Open /\ z' = z \cup {"k" \o ToString(E)}
\E j \in 1..100000 : z' = {"k" \o ToString(j)} \/ (j > y /\ z' = z \cup {"k" \o ToString(j - 1)})
z' = IF Open THEN z \ {"k" \o ToString(E)} ELSE z \cup {"k2"}`),
  },
  {
    name: "STRING",
    limits: {},
    init: "{}",
    action: oneOf(String.raw`
\E s \in STRING : z' = z \cup {s}
Open /\ \E s, t \in STRING : s \notin z /\ z' = IF E > 2 THEN {s, t} ELSE {t, "a"}
\E S \in SUBSET STRING : Cardinality(S) <= 2 /\ z' = S`),
  },
  {
    name: "total functions",
    limits: { totals: true },
    init: "[k \\in Nat |-> 0]",
    action: oneOf(String.raw`
Open /\ z' = [z EXCEPT ![E] = @ + 1]
\E k \in Nat : z' = IF Open THEN [z EXCEPT ![k] = E] ELSE z`),
  },
  {
    name: "choices from wide sets",
    limits: {},
    init: "{}",
    action: oneOf(String.raw`
Open /\ \E j \in E..100000 : z' = z \cup {j}
Open /\ \E S \in SUBSET (Nat \ {E}) : Cardinality(S) <= 2 /\ z' = S
Open /\ \E s \in Seq(E..1000) : Len(s) <= 2 /\ z' = {s[i] : i \in DOMAIN s}`),
  },
];

const specsOf = ({ init, action }: (typeof families)[number]) =>
  fc
    .record({
      closed: fc.constantFrom("None", "None", "0"),
      // a definition without parameters and one with plain arguments are each encoded once for all their uses
      call: fc.constantFrom("Shared", "Op(x)", "inline"),
      partial,
      chosen,
      use: uses,
      action,
    })
    .map(({ closed, call, partial, chosen, use, action }) => {
      const filled = (text: string, x: string): string => text.replace(/(?<!\\)\bE\b/g, partial.replace(/\bX\b/g, x));
      const choice = call === "inline" ? `(${filled(chosen, "x")})` : call;
      return String.raw`---- MODULE Spec ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT None
VARIABLES x, y, z
Closed == ${closed}
Open == x # Closed
Shared == ${filled(chosen, "x")}
Op(v) == ${filled(chosen, "v")}
Init == x \in {1, Closed} /\ y \in 0..2 /\ z = ${init}
Next == \/ x' \in {2, 3, Closed} /\ UNCHANGED <<y, z>>
        \/ z' = z /\ ${use.replace(/\bC\b/g, choice)}
        \/ UNCHANGED <<x, y>> /\ ${filled(action, "x")}
Inv == Open => ${choice} >= 0
====`;
    });

const length = 2;

/** Returns the number of states that the unrolling has admitted. Throws if it excludes one. */
async function admittedStates(text: string, limits: (typeof families)[number]["limits"]): Promise<number> {
  const problem = problemOf(text, "CONSTANT None = None INIT Init NEXT Next INVARIANT Inv");
  const { program, init, next, checks } = problem;
  if (init === null || next === null) throw new Error("the spec has behaviours");
  const mentioned = mentionedStrings(problem);
  const probe = new Probe(problem);
  probe.sampler.strings = () => [...mentioned, "p", "q", "r"];
  const sample = withTotals(() => sampleWith(new Walker(problem, probe).walks(length)));
  expect(sample.walks.map(({ end }) => end)).toEqual(sample.walks.map(() => "open"));

  const machine = createMachine(program, "mixed", { unwinding: 4, skolems: true, ...limits });
  const solver = await createSolver("auto", machine.m.terms);
  const assertions = new Assertions(machine, solver);
  machine.skolems = { define: (t) => assertions.assert(t), latest: FALSE, made: [], approximated: null };
  machine.strings = {
    mentioned: () => mentioned,
    fresh: new Set(),
    numbered: new Map(),
    chosenAt: null,
    areInspected: false,
  };
  const states = [];
  let admitted = 0;
  try {
    let step = initialStep(machine, init);
    assertions.assert(...step.inputs);
    while (states.length <= length) {
      assertions.assert(not(stepFails(machine, step)));
      const { state } = assertions.take(step);
      states.push(state);
      predicate(machine, checks[0].expr, state, null);
      step = nextStep(machine, next, state);
      assertions.assert(...step.inputs);
      const all = pathsIn(sample, states.length, "initial");
      const byLastState = withTotals(
        () =>
          new Map(
            all.map((path) => [
              hashable(path.states[states.length - 1])
                .map((v) => printValue(v))
                .join(),
              path,
            ]),
          ),
      );
      const encoding = { machine, states, hasIntegers: true, check: solver.check.bind(solver) };
      const found = await lostPath(encoding, [...byLastState.values()].slice(0, 10));
      if (found.disagreement !== null) throw found.disagreement;
      admitted += found.states;
    }
  } catch (error) {
    if (!isUnsupported(error)) throw error;
  } finally {
    solver.dispose();
  }
  return admitted;
}

const numRuns = isLong ? 100 : 4;

test.each(families)("real behaviours satisfy all asserted facts: $name", async (family) => {
  let admitted = 0;
  const law = fc.property(specsOf(family), async (text) => {
    admitted += await admittedStates(text, family.limits);
  });
  // each family draws other specs from one seed
  await fc.assert(law, { numRuns, seed: seed + 1000 * families.indexOf(family), endOnFailure: true });
  expect(admitted).toBeGreaterThan(10 * numRuns);
});
