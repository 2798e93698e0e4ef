// Parameterized verification: invariants that are inductive for sets of any size.
import { afterAll, expect, test } from "vitest";
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { holdForAll } from "../../../src/proofs/sizes/hold-for-all.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { checksOf } from "../../../src/core/ir/checks-of.ts";
import { quantifiedSolver } from "../../../src/solver/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(() => solver.dispose());

const config = `INIT Init
NEXT Next
INVARIANT Inv
CONSTANTS Node = {n1, n2, n3}
  Value = {v1, v2}
  Quorum = {{n1, n2}, {n1, n3}, {n2, n3}}
  None = None
  First = n1
`;

/** Tries to prove `clause` inductive for any size of Node and Value, in a model with a set, a map and messages. Returns
 *  "holds" with the generalized quorums, or the reason for the failure. */
async function proveForAnySize(next: string, clause: string, extraConfig: string): Promise<string> {
  const text = `---- MODULE Spec ----
EXTENDS Integers, FiniteSets, TLC
CONSTANTS Node, Value, Quorum, None, First
VARIABLES in, map, sent
Majority == {Q \\in SUBSET Node : Cardinality(Q) > Cardinality(Node) \\div 2}
Half == {Q \\in SUBSET Node : 2 * Cardinality(Q) >= Cardinality(Node)}
Three == {Q \\in SUBSET Node : Cardinality(Q) = 3}
Init == in = {} /\\ map = [n \\in Node |-> None] /\\ sent = {}
Join == \\E n \\in Node : in' = in \\union {n} /\\ UNCHANGED <<map, sent>>
Set == \\E n \\in Node, v \\in Value : map' = [map EXCEPT ![n] = v] /\\ sent' = sent \\union {[by |-> n, is |-> v]} /\\ UNCHANGED in
Idle == in = {}
Fails == Cardinality(in) > 3 => map[None] = None
Next == ${next}
Inv == /\\ in \\in SUBSET Node /\\ map \\in [Node -> Value \\union {None}] /\\ sent \\in SUBSET [by : Node, is : Value]
       /\\ ${clause}
====`;
  const problem = problemOf(text, config + extraConfig);
  const free = freeSets(problem.program);
  const [candidate] = checksOf(problem, "required", "state");
  const found = await holdForAll(problem, candidate, free, createEvaluator(problem.program), solver);
  return found.kind === "holds"
    ? ["holds", ...new Set(found.premises.flatMap(({ quorums }) => quorums))].join(" ")
    : found.reason;
}

const noDeadlockCheck = "CHECK_DEADLOCK FALSE";
// Columns: Next, the fourth conjunct of the invariant (Inv.4), further configuration, and the expected result.
test.each([
  ["Set", "\\A m \\in sent : map[m.by] # None", noDeadlockCheck, "holds"],
  ["Set", "\\A n \\in Node : map[n] = None \\/ [is |-> map[n], by |-> n] \\in sent", noDeadlockCheck, "holds"],
  ["Set", "\\A m \\in sent : map[m.by] = m.is", noDeadlockCheck, "Talus did not prove that Set preserves Inv.4"],
  ["Join", "Cardinality(in) <= 3", noDeadlockCheck, "Talus did not prove that Join preserves Inv.4"],
  ["Join", "First \\in Node", noDeadlockCheck, "holds"],
  ["Join", "\\A n \\in in : n # First", noDeadlockCheck, "Talus did not prove that Join preserves Inv.4"],
  // quorums that are listed, defined by size, too small, or missing for some sizes
  ["Join", "\\A P, Q \\in Quorum : P \\intersect Q # {}", noDeadlockCheck, "holds Quorum"],
  ["Join", "\\A P, Q \\in Majority : \\E n \\in P : n \\in Q", noDeadlockCheck, "holds"],
  [
    "Join",
    "\\A P, Q \\in Half : P \\intersect Q # {}",
    noDeadlockCheck,
    "Talus did not prove that Inv.4 holds initially",
  ],
  [
    "Join",
    "\\E Q \\in Three : TRUE",
    noDeadlockCheck,
    "the quorums may not be a non-empty family closed under supersets",
  ],
  // a set as a quorum
  [
    "Join",
    "Cardinality(in) * 2 > Cardinality(Node) => \\A Q \\in Majority : Q \\intersect in # {}",
    noDeadlockCheck,
    "holds",
  ],
  ["Join", "Cardinality(Node) >= 2 * Cardinality(in) \\/ in # {}", noDeadlockCheck, "holds"],
  [
    "Join",
    "Cardinality(in) * 2 <= Cardinality(Node)",
    noDeadlockCheck,
    "Talus did not prove that Join preserves Inv.4",
  ],
  // an application outside the domain, and deadlocks
  ["Join /\\ map[None] = None", "TRUE", noDeadlockCheck, "Talus did not prove that Next can be evaluated"],
  [
    "\\E n \\in Node : n \\notin in /\\ in' = in \\union {n} /\\ UNCHANGED <<map, sent>>",
    "TRUE",
    "",
    "Talus did not prove that there is no deadlock",
  ],
  ["\\E S \\in SUBSET Node : S # in /\\ in' = S /\\ UNCHANGED <<map, sent>>", "TRUE", "", "holds"],
  // CHOOSE and counts
  ["Join", "LET c == CHOOSE n \\in Node : TRUE IN c = CHOOSE m \\in Node : m = m", noDeadlockCheck, "holds"],
  ["Join", "(CHOOSE n \\in Node : TRUE) \\notin in", noDeadlockCheck, "Talus did not prove that Join preserves Inv.4"],
  [
    "Join",
    "Cardinality(in) + Cardinality(sent) < Cardinality(Node)",
    noDeadlockCheck,
    "Talus did not prove that Join preserves Inv.4",
  ],
  // a constraint is not assumed
  ["Join", "TRUE", `${noDeadlockCheck}\nCONSTRAINT Idle`, "holds"],
  [
    "Join",
    "Cardinality(in) <= 1",
    `${noDeadlockCheck}\nCONSTRAINT Idle`,
    "Talus did not prove that Join preserves Inv.4",
  ],
  ["Join", "TRUE", `${noDeadlockCheck}\nCONSTRAINT Fails`, "Talus did not prove that Fails can be evaluated"],
])("%s preserves %s (%s): %s", async (next, clause, extraConfig, expected) => {
  expect(await proveForAnySize(next, clause, extraConfig)).toBe(expected);
});

test("the solver's input does not depend on the name of a set", async () => {
  const scriptsFor = async (set: string): Promise<readonly string[]> => {
    const lines = [
      "VARIABLE s",
      "Init == s = {}",
      `Next == s' \\in SUBSET ${set}`,
      `Inv == s \\subseteq ${set} /\\ s = {}`,
    ];
    const text = ["---- MODULE Spec ----", `CONSTANT ${set}`, ...lines, "===="].join("\n");
    const problem = problemOf(text, `INIT Init NEXT Next INVARIANT Inv CONSTANT ${set} = {a, b}`);
    const [candidate] = checksOf(problem, "required", "state");
    const scripts: string[] = [];
    // stands in for the solver: it records each script, and calls it refuted
    const record = async (script: readonly string[]): Promise<boolean> => scripts.push(script.join("\n")) > 0;
    const recorder = { ...solver, refutes: record };
    await holdForAll(problem, candidate, freeSets(problem.program), createEvaluator(problem.program), recorder);
    return scripts;
  };
  const scripts = await scriptsFor("Node");
  expect(scripts.join()).toContain("declare-sort");
  expect(await scriptsFor("Peer")).toEqual(scripts);
});
