// A proof for any number of nodes, made from a model with three, succeeds exactly if the model with four nodes has no
// error.
import { afterAll, expect, test } from "vitest";
import { freeSets } from "../../encodings/first-order/free-sets.ts";
import { holdForAll } from "../../src/proofs/sizes/hold-for-all.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import { type Model, pose } from "../../src/frontend/model/index.ts";
import { explore } from "../commands/portfolio/alone.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(() => solver.dispose());

/** Nodes join. Once four have joined, a step that satisfies `guard` violates the invariant. */
const modelOf = (guard: string, size: number): Model =>
  modelOfLines(
    [
      "CONSTANTS Node, Key, None, Listed",
      "VARIABLES in, state, k",
      "leader == state[1]",
      "Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}",
      "Init == in = {} /\\ state = <<None>> /\\ k = 0",
      "Join == \\E n \\in Node : in' = in \\union {n} /\\ state' = <<n>> /\\ k' = k",
      `Fail == Cardinality(in) >= 4 /\\ k' = 1 /\\ (${guard}) /\\ UNCHANGED <<in, state>>`,
      "Next == Join \\/ Fail",
      "Inv == in \\in SUBSET Node /\\ state \\in [{1} -> Node \\union {None}] /\\ k = 0",
    ],
    `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE
     CONSTANTS ${nodes(size)} Key = {k1, k2} None = None Listed = {{n1, n2}, {n2, n3}}`,
  );

async function holdsForAnySize(model: Model): Promise<boolean> {
  const problem = pose(model).problem ?? expect.unreachable("the model is valid");
  const { program } = problem;
  const [candidate] = checksOf(problem, "required", "state");
  const { kind } = await holdForAll(problem, candidate, freeSets(program), createEvaluator(program), solver);
  return kind === "holds";
}

// Columns: the guard of the step that needs four nodes, and the explicit search's verdict with four nodes.
test.each([
  // optional members of quorums
  ["\\E Q \\in Majority : leader \\in Q", "violated"],
  ["\\E Q \\in Listed : leader \\in Q", "violated"],
  ["\\E Q \\in Majority : {leader} \\subseteq Q", "violated"],
  ["\\E Q \\in Majority, n, m \\in Node : (IF n \\in in THEN n ELSE m) \\in Q", "violated"],
  ["\\E Q \\in Majority, n \\in Node, key \\in Key : (IF n \\in in THEN n ELSE key) \\in Q", "violated"],
  ["\\E Q \\in Majority : leader \\in Q /\\ leader = None", "holds"],
  ["\\E Q \\in Majority, n \\in Node \\ in, key \\in Key : (IF n \\in in THEN n ELSE key) \\in Q", "holds"],
  // computed model values
  ['TLCModelValue("n1") \\in in', "violated"],
  ['TLCModelValue("n4") \\in in', "violated"],
  ['\\E s \\in {"n1"} : TLCModelValue(s) \\in in', "violated"],
  // evaluation errors
  ["k \\in [Node -> Node]", "evaluation-error"],
  ["k \\in Node \\X Node", "evaluation-error"],
  ["in \\in [from : Node]", "evaluation-error"],
  ["None \\in [from : Node] \\/ None \\in [Node -> Node]", "holds"],
  ["~IsFiniteSet(leader)", "evaluation-error"],
  ["~IsFiniteSet(in)", "holds"],
  ["\\E <<a, b>> \\in {[p |-> k, q |-> k]} : FALSE", "evaluation-error"],
  ["<<{n \\in in : 1 \\div 0 = 1}, FALSE>>[2]", "evaluation-error"],
  ["<<{n \\in in : n > 0}, FALSE>>[2]", "evaluation-error"],
  ["UNCHANGED (1 \\div k) /\\ FALSE", "evaluation-error"],
  ["~(UNCHANGED (1 \\div (1 - k))) /\\ FALSE", "evaluation-error"],
  ["~[FALSE]_(1 \\div (1 - k)) /\\ FALSE", "evaluation-error"],
  // an action explores every disjunct
  ["(\\A n \\in in : k = 0 \\/ 1 \\div k = 1) /\\ k = 1", "evaluation-error"],
  ["(k = 0 => k = 0 \\/ 1 \\div k = 1) /\\ k = 1", "evaluation-error"],
  ["(CASE k = 0 -> k = 0 \\/ 1 \\div k = 1) /\\ k = 1", "evaluation-error"],
  ["~(k = 0 \\/ 1 \\div k = 1)", "holds"],
])("the encoding of %s agrees with four nodes: %s", async (guard, expected) => {
  expect((await explore(modelOf(guard, 4), { workers: 1 })).verdict.kind).toBe(expected);
  expect(await holdsForAnySize(modelOf(guard, 3))).toBe(expected === "holds");
});

test("listed quorums that share a name stay distinct", async () => {
  const base = "---- MODULE Base ----\nCONSTANTS Node, A, B\nLOCAL Quorum == {{A}}\nOther == Quorum\n====";
  const spec = ["CONSTANTS Node, A, B", "VARIABLE in", "INSTANCE Base", "Quorum == {{B}}", "Init == in = {}"];
  const next = "Next == \\E n \\in Node : in' = in \\union {n}";
  const inv = "Inv == in \\in SUBSET Node /\\ (Cardinality(in) >= 4 => Quorum = Other)";
  const config = `INIT Init NEXT Next INVARIANT Inv CONSTANTS ${nodes(3)} A = n1 B = n2`;
  expect(await holdsForAnySize(modelOfLines([...spec, next, inv], config, { "Base.tla": base }))).toBe(false);
});
