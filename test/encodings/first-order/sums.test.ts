// Sums, counts and recursions over the nodes are proved for any number of them, and wrong ones are not.
import { afterAll, expect, test } from "vitest";
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { integerConstants } from "../../../encodings/first-order/open-constants.ts";
import { checksOf } from "../../../src/core/ir/checks-of.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { holdForAll } from "../../../src/proofs/sizes/hold-for-all.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { quantifiedSolver } from "../../../src/solver/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const r = String.raw;
const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

const models = { set: ["CONSTANT Node", "Node = {n1, n2}"], interval: ["CONSTANT N Node == 1..N", "N = 2"] };

/** Returns "holds" if the lemma about the balances f and the number t is inductive for any nodes; else the reason. */
async function forAnySize(step: string, lemma: string, nodes: keyof typeof models = "set"): Promise<string> {
  const [declaration, value] = models[nodes];
  const lines = [
    "INSTANCE FiniteSetsExt",
    declaration,
    "VARIABLES f, t",
    r`Pick(S) == CHOOSE x \in S : TRUE`,
    "RECURSIVE Sum(_, _)",
    r`Sum(g, S) == IF S = {} THEN 0 ELSE g[Pick(S)] + Sum(g, S \ {Pick(S)})`,
    r`Fold(Op(_, _), S) == LET h[T \in SUBSET S] == IF T # {} THEN Op(Pick(T), h[T \ {Pick(T)}]) ELSE 0 IN h[S]`,
    r`Init == f = [n \in Node |-> 0] /\ t = 0`,
    r`Next == \E a, b \in Node : ${step}`,
    r`Inv == f \in [Node -> Nat] /\ t \in Int /\ ${lemma}`,
  ];
  const config = `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE CONSTANT ${value}`;
  const problem = pose(modelOfLines(lines, config)).problem ?? expect.unreachable("the model is valid");
  const { program } = problem;
  const open = [...freeSets(program), ...integerConstants(program).filter(({ name }) => name === "N")];
  const [candidate] = checksOf(problem, "required", "state");
  const found = await holdForAll(problem, candidate, open, createEvaluator(program), solver);
  return found.kind === "holds" ? "holds" : found.reason;
}

const deposit = r`f' = [f EXCEPT ![a] = @ + 1] /\ t' = t + 1`;
const transfer = r`f[a] > 0 /\ f' = [f EXCEPT ![a] = @ - 1, ![b] = @ + 1] /\ t' = t`;
const join = r`f[a] = 0 /\ ${deposit}`;
const count = r`t = Cardinality({n \in Node : f[n] > 0})`;
const greatest = r`t = Fold(LAMBDA x, most : IF x >= most THEN x ELSE most, {f[n] : n \in Node})`;

// Columns: a step that preserves the lemma, one that does not, the lemma, and the nodes.
test.each([
  [transfer, r`f' = [f EXCEPT ![a] = 0, ![b] = @ + 1] /\ t' = t`, "t = Sum(f, Node)", "set"],
  [
    deposit,
    r`f' = [f EXCEPT ![a] = @ + 1, ![b] = 1] /\ t' = t + 1`,
    "t = MapThenSumSet(LAMBDA n : f[n], Node)",
    "interval",
  ],
  [deposit, r`f' = f /\ t' = t + 1`, "t = Fold(LAMBDA n, sum : sum + f[n], Node)", "set"],
  [join, deposit, count, "set"],
  [join, deposit, count, "interval"],
  [r`f' = [f EXCEPT ![a] = t + 1] /\ t' = t + 1`, deposit, greatest, "set"],
] as const)("%s preserves the lemma, and %s does not: %s (%s)", async (right, wrong, lemma, nodes) => {
  expect(await forAnySize(right, lemma, nodes)).toBe("holds");
  expect(await forAnySize(wrong, lemma, nodes)).toBe("Talus did not prove that Next preserves Inv.3");
});

test.each([
  [r`\A n \in Node : f[n] <= Sum(f, Node)`, "holds"],
  [r`Sum(f, Node) = Sum(f, {n \in Node : f[n] > 5}) + Sum(f, {n \in Node : f[n] <= 5})`, "holds"],
  // it holds for the two configured nodes
  [r`Cardinality({n \in Node : f[n] > 0}) + 1 <= 3`, "Talus did not prove that Next preserves Inv.3"],
  [r`Sum([n \in Node |-> 0 \div (1 - f[n])], Node) = 0`, "Talus did not prove that Next preserves Inv.3"],
])("after deposits, %s: %s", async (lemma, expected) => {
  expect(await forAnySize(deposit, lemma)).toBe(expected);
});

const recursion = (step: string): string =>
  r`LET h[T \in SUBSET Node] == IF T = {} THEN 0 ELSE LET x == Pick(T) IN ${step} IN h[Node]`;

test.each([
  "Fold(LAMBDA n, sum : f[n] - sum, Node)",
  "Fold(LAMBDA n, sum : sum + sum + f[n], Node)",
  "Fold(LAMBDA n, sum : IF sum > 0 THEN sum ELSE sum + f[n], Node)",
  r`Fold(LAMBDA n, sum : sum + (CHOOSE k \in 0..sum : k = sum), Node)`,
  "Fold(LAMBDA n, sum : f[n] + sum', Node)",
  recursion(r`Cardinality(T) + h[T \ {x}]`),
  recursion(r`f[x] + h[{}]`),
  recursion(r`f[x] + h[T \ {x, a}]`),
])("%s is not taken for a sum", async (value) => {
  expect(await forAnySize(r`f' = f /\ t' = ${value}`, "TRUE")).toMatch(/other than a sum|recursion of|all subsets/);
});
