// The parts of an integer proof: detecting wide integers, mining candidates, and reading Spacer's solutions.
import { call, literal } from "../../../src/core/ir/build.ts";
import { expect, test } from "vitest";
import { sampleOf } from "../../../src/engines/shared/cross-check/index.ts";
import { solutionConjuncts } from "../../../src/proofs/inference/sources/spacer/solution-conjuncts.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { hasWideIntegers } from "../../../src/proofs/has-wide-integers.ts";
import { type ProofModule, proofModule } from "../../../src/proofs/inference/proof-module.ts";
import { cellsOf } from "../../../src/proofs/inference/sources/spacer/cells.ts";
import { mineCandidates } from "../../../src/proofs/inference/sources/templates/mine-candidates.ts";
import { type Row, scopesOf } from "../../../src/proofs/inference/sources/templates/scopes.ts";
import { typeOf } from "../../../src/proofs/inference/types/type-of.ts";
import { typeInvariant } from "../../../src/proofs/inference/types/type-invariant.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

/** Prepares the proof of a spec with the variables n, which starts at 0, and x, which starts at `first`. */
function moduleOf(first: string, next: string): ProofModule {
  const lines = ['P == {"a", "b"}', "VARIABLES n, x", `Init == n = 0 /\\ x = ${first}`, `Next == ${next}`];
  const model = modelOfLines(lines, "INIT Init NEXT Next");
  const { problem } = pose(model);
  if (problem === null) throw new Error("the row is a spec");
  return proofModule(model, problem);
}

/** Infers the types of n and x. */
const typesOf = (states: readonly Row[], { sets }: ProofModule["glossary"]) =>
  [0, 1].map((v) =>
    typeOf(
      states.map((state) => state[v]),
      sets,
    ),
  );

test.each([
  // Columns: Next, and whether its integers are too large or too many for a bit encoding.
  ["n' \\in Nat /\\ x' = x", true],
  ["n' \\in 0..2^64 /\\ x' = x", true],
  ["n' = n + 1 /\\ x' = n", true],
  ["n' \\in {n - 1, n + 1} /\\ n' >= 0 /\\ x' = x", true],
  ["n' = n + 1 /\\ x' = 1 - x", false],
  ["n' = (n + 1) % 100 /\\ x' = 9999", false],
  ["n < 900 /\\ n' = n + 1 /\\ x' = n", false],
  ["n' \\in 0..2000 /\\ x' = x", false],
  ["n \\in Nat /\\ n' = 1 - n /\\ x' \\in SUBSET (1..9)", false],
])("%s has wide integers: %s", (next, isWide) => {
  expect(hasWideIntegers(moduleOf("0", next).problem)).toBe(isWide);
});

test.each([
  // Columns: the initial value of x, its next value, its type, and a lemma.
  ["[p \\in P |-> 0]", "[x EXCEPT ![p] = @ + 1]", "x \\in [P -> Nat]", 'x["a"] + x["b"] = n'],
  ["{}", "x \\union {[by |-> p, at |-> n]}", "x \\subseteq [at : Nat, by : P]", "\\A y \\in x : y.at < n"],
  ["<<>>", "Append(x, -n)", "x \\in Seq(Int)", "\\A i, j \\in DOMAIN x : i < j => x[j] < x[i]"],
  ["0", "n' * n'", "x \\in Nat", "n * n = x"],
  ["TRUE", "FALSE", "x \\in BOOLEAN", "x => n = 0"],
  ["<<>>", "(p :> n) @@ x", "x \\in UNION {[d -> Nat] : d \\in SUBSET P}", "\\A i \\in DOMAIN x : x[i] < n"],
])("from %s by %s, mining suggests %s and %s", (first, next, type, lemma) => {
  const { problem, glossary, textOf } = moduleOf(first, `\\E p \\in P : n' = n + 1 /\\ x' = ${next}`);
  const states = sampleOf(problem).walks.flatMap((walk) => walk.states.slice(0, 9).map(({ values }) => values));
  const types = typesOf(states, glossary);
  const cells = cellsOf(types, glossary).cells.map(({ expr }) => expr);
  const exprs = [...typeInvariant(types, glossary), ...mineCandidates(types, states, [], glossary, 1), ...cells];
  expect(exprs.map(textOf)).toEqual(expect.arrayContaining([type, lemma]));
});

test("mining nests at most four quantifiers over a function into the subsets of its domain", () => {
  const { problem, glossary } = moduleOf("[p \\in P |-> {}]", "n' = n + 1 /\\ x' \\in [P -> SUBSET P]");
  const states = sampleOf(problem).walks.flatMap((walk) => walk.states.slice(0, 3).map(({ values }) => values));
  const types = typesOf(states, glossary);
  expect(Math.max(...scopesOf(types, states, glossary).map(({ binders }) => binders.length))).toBe(4);
});

test.each([
  // Columns: a formula in SMT-LIB over the cells below, and its conjuncts in TLA+.
  ["(let ((a!1 (+ x (* (- 3) y)))) (and (not (>= a!1 11)) (not b)))", ["x <= 3 * n + 10", 'x # "in"']],
  ["(or (= (mod (+ x 1) 2) 0) (not b))", ['x = "in" => (x + 1) % 2 = 0']],
  ["(and (exists ((z Int)) (= x z)) (= b (<= x (- y))))", ['x = "in" <=> x + n <= 0']],
])("Spacer's solution %s is written in TLA+", (body, conjuncts) => {
  const { glossary, textOf } = moduleOf("0", "UNCHANGED <<n, x>>");
  const [n, x] = glossary.variables;
  // the arguments x, y and b of the relation
  const cells = [
    { expr: x, sort: "Int" },
    { expr: n, sort: "Int" },
    { expr: call("=", x, literal("in")), sort: "Bool" },
  ] as const;
  const model = `((define-fun reachable ((x Int) (y Int) (b Bool)) Bool ${body}))`;
  expect(solutionConjuncts(model, cells).map(textOf)).toEqual(conjuncts);
});
