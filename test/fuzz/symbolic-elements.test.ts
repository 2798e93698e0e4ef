// Differential test of the symbolic encoding of sets, bags and functions whose elements are symbolic integers. After
// three random steps, it must reach exactly the states that the explicit evaluator reaches.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { printValue, type Value } from "../../src/core/value/index.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { symbolicLayers } from "../../encodings/unrolling/symbolic-states.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const lines = (text: string): string[] => text.trim().split("\n");

const setUpdates = lines(String.raw`
s \cup {[a |-> n]}
s \cup {[a |-> n + 1], [a |-> 2]}
s \cup {[a |-> 3 - n, b |-> n = 1]}
s \cup {[a |-> k, c |-> <<f[k]>>] : k \in DOMAIN f}
s \ {[a |-> n]}
{[r EXCEPT !.a = @ + n] : r \in s}
IF s = {} THEN {[a |-> n]} ELSE s \ {CHOOSE r \in s : TRUE}
`);

const functionUpdates = lines(String.raw`
(n :> 1) @@ f
f @@ ((n + 1) :> n) @@ (2 :> 5)
f (+) SetToBag({n, 3 - n})
f (-) SetToBag({n})
[f EXCEPT ![n] = @ + 1, ![2] = 7]
[k \in DOMAIN f \ {n} |-> f[k]]
[k \in DOMAIN f \cup {n} |-> Cardinality(s) + 1]
IF DOMAIN f = 1..Cardinality(DOMAIN f) THEN Append(f, n) ELSE f
`);

const steps = 3;
const numRuns = isLong ? 40 : 5;
const textsOf = (states: readonly (readonly Value[])[]): Set<string> =>
  new Set(states.map((state) => state.map((v) => printValue(v)).join()));

test("sets, bags and functions of symbolic integers reach the right states", {
  timeout: numRuns * 20_000,
}, async () => {
  const action = fc.tuple(fc.constantFrom(...setUpdates), fc.constantFrom(...functionUpdates));
  for (const actions of await fc.sample(fc.tuple(action, action), { numRuns })) {
    const body = actions.map(([s, f]) => `(s' = (${s}) /\\ f' = (${f}))`).join(" \\/ ");
    // Both specs only allow n = 1 and n = 2, but the wide range makes the encoding keep n symbolic.
    const [narrow, wide] = [2, 20_000].map((high) =>
      problemOf(
        `---- MODULE Spec ----\nEXTENDS Integers, Sequences, FiniteSets, Bags, TLC\nVARIABLES s, f
Init == s = {} /\\ f = <<>>\nNext == \\E n \\in 1..${high} : n <= 2 /\\ (${body})\n====`,
        "INIT Init NEXT Next",
      ),
    );
    const { program, init, next } = narrow;
    if (init === null || next === null) return expect.unreachable();
    const evaluator = createEvaluator(program);
    let states = evaluator.initialStates(init).map(({ values }) => values);
    for (let k = 0; k < steps; k++)
      states = states.flatMap((state) => evaluator.successors(next, state).map(({ values }) => values));
    const layers = await symbolicLayers(wide, steps, states.length);
    expect(layers[steps], body).toMatchObject({ truncated: false });
    expect(textsOf(layers[steps].states), body).toEqual(textsOf(states));
  }
});
