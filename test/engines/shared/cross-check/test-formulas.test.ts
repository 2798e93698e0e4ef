// The cross-check on random states, given formulas that are wrong in one respect.
import { expect, test } from "vitest";
import { noSpan } from "../../../../src/base/span.ts";
import { decodability, Probe, testFormulas } from "../../../../src/engines/shared/cross-check/index.ts";
import { EvaluationError } from "../../../../src/semantics/evaluator/index.ts";
import { type FailureKind, initialStep, nextStep } from "../../../../encodings/tla/index.ts";
import { createMachine } from "../../../../encodings/unrolling/create-machine.ts";
import { pose } from "../../../../src/frontend/model/index.ts";
import { FALSE, type Term, TRUE } from "../../../../src/solver/term/term-table.ts";
import { definitionOf } from "../../../core/ir/lowered-program.ts";
import { modelOfLines } from "../../../soundness/model-of-lines.ts";
import { rows } from "../../../tables/rows-of.ts";

const r = String.raw;

function encode(change: Partial<Record<"Init" | "Next" | "Encoded" | "P", string>>) {
  const bodies = { Init: r`x \in 0..3`, Next: "x' = x + 1", Encoded: "Next", P: "x >= 0", ...change };
  const lines = ["VARIABLE x", ...Object.entries(bodies).map(([name, body]) => `${name} == ${body}`)];
  const problem = pose(modelOfLines(lines, "INIT Init NEXT Next")).problem ?? expect.unreachable("the model is valid");
  const [init, encoded, expr] = ["Init", "Encoded", "P"].map((name) => definitionOf(problem.program, name).body);
  const machine = createMachine(problem.program, "mixed");
  const first = initialStep(machine, init);
  const steps = [first, nextStep(machine, encoded, first.state)];
  const formulas = { machine, steps, predicates: [], hypothesis: [], named: [], usesEnabled: false };
  const refutation = (wrong: Partial<Parameters<typeof testFormulas>[1]> = {}): string =>
    testFormulas(problem, { ...formulas, ...wrong }, new Probe(problem)).disagreement?.message ?? "none";
  return { problem, machine, steps, p: { name: "P", expr, span: noSpan }, refutation };
}

const definite = ["apply", "field", "head", "tail", "subseq", "choose", "case", "divide", "assert"] as const;

test.each<
  [P: string, role: "hypothesis" | "named", states: number[], holds: Term, readonly FailureKind[], expected: string]
>([
  ["x >= 0", "named", [0], TRUE, [], "none"],
  ["x >= 0", "named", [0], FALSE, [], "P is TRUE, but is encoded as FALSE"],
  ["x > 0", "named", [1], TRUE, [], "none"],
  ["x < 4", "hypothesis", [1], TRUE, [], "P is FALSE, but is encoded as TRUE"],
  ["x' > x", "named", [0, 1], TRUE, [], "none"],
  ["x' > x", "named", [0, 1], FALSE, [], "P is TRUE, but is encoded as FALSE"],
  [r`1 \div x >= 0`, "named", [0], TRUE, [], "omits an error"],
  [r`\A v \in Nat : v >= x`, "named", [0], TRUE, [], "none"],
  ["x >= 0", "hypothesis", [0], TRUE, definite, "is encoded as an error"],
  ["x >= 0", "hypothesis", [0], TRUE, ["divide", "compare"], "none"],
  ["x >= 0", "hypothesis", [1], FALSE, definite, "none"],
  ["x >= 0", "named", [0], FALSE, definite, "none"],
  ["x < 0", "hypothesis", [0], TRUE, definite, "none"],
])("the predicate %s among the %s ones, in the states %j (%#)", (P, role, states, holds, kinds, expected) => {
  const { steps, p, refutation } = encode({ P });
  const [state, next = null] = states.map((i) => steps[i].state);
  const failures = kinds.map((kind) => ({ kind, guard: TRUE, span: noSpan }));
  expect(refutation({ [role]: [p], predicates: [{ expr: p.expr, state, next, holds, failures }] })).toContain(expected);
});

test.each([
  [r`x' \in 0..1`, "x' = 0", "excludes a step"],
  [r`x' \in 0..2`, r`x' = 0 \/ x' = 1`, "excludes a step"],
  [r`x' \in 0..1`, r`x' = 0 \/ (x > 0 /\ x' = 1)`, "excludes a step"],
  ["x' = 0", r`x' \in 0..1`, "allows a step"],
  [r`x' \in 0..999`, "x' = -1", "allows a step"],
  [r`x' \in 0..999`, "Next", "none"],
  [r`x' = 1 \div x`, "x' = IF x = 1 THEN 1 ELSE 0", "Next omits an error"],
  [r`\E v \in 0..1 : x' = 1 \div v`, "Next", "none"],
  [r`x' = x /\ \A v \in Nat : v >= 0`, "x' = x", "none"],
])("%s encoded as %s: %s", (Next, Encoded, expected) => {
  expect(encode({ Next, Encoded }).refutation()).toContain(expected);
});

test.each([
  [TRUE, "a deadlock is encoded as a state with a successor"],
  [FALSE, "a state with a successor is encoded as a deadlock"],
])("a wrong condition for deadlock is refuted, if it is used (%#)", (enabled, reason) => {
  const { steps, refutation } = encode({ Next: r`x < 2 /\ x' = x` });
  const wrong = [steps[0], { ...steps[1], enabled }];
  expect(refutation({ steps: wrong, usesEnabled: true })).toContain(reason);
  expect([refutation({ steps: wrong }), refutation({ usesEnabled: true })]).toEqual(["none", "none"]);
});

test.each(rows`0..v ;; {{1}, 0..v} ;; <<1, 0..v>> ;; IF v = 0 THEN 1 ELSE 0..v`)(
  "the state %s is decoded only if it is small",
  (value) => {
    for (const bound of [3, 10 ** 9]) {
      const { machine, steps, refutation } = encode({ Init: r`\E v \in 0..${bound} : x = ${value}`, Next: "x' = x" });
      expect([decodability(machine)(steps[0].state[0]), refutation()]).toEqual([bound === 3, "none"]);
    }
  },
);

test.each(
  rows`<<1>>[x] ;; [a |-> x].b ;; Head(<<>>) ;; SubSeq(<<1>>, x, 1) ;; CHOOSE v \in {x} : FALSE ;; CASE x > 0 -> 1`,
)("%s is an error that the encoding must have too", (text) => {
  const { problem, p } = encode({ P: `(${text}) = x` });
  expect(new Probe(problem).truth(p, 1, [0])).toBeInstanceOf(EvaluationError);
});
