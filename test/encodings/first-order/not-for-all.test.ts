// Parameterized verification does not generalize claims that depend on the size or the elements of a set.
import { afterAll, expect, test } from "vitest";
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { holdForAll } from "../../../src/proofs/sizes/hold-for-all.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { checksOf } from "../../../src/core/ir/checks-of.ts";
import { quantifiedSolver } from "../../../src/solver/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(() => solver.dispose());

/** Returns "sets: result", where the sets are those whose size is left open, and the result is "holds" or the reason
 *  why the proof failed. So ": holds" means that nothing was generalized.
 *
 *  Nodes join, and may take further steps once there are four. The configuration has three nodes, so all invariants
 *  hold there. */
async function proveForAnySize(definitions: string, config: string): Promise<string> {
  const text = `---- MODULE Spec ----
EXTENDS Integers, FiniteSets, Sequences
CONSTANTS Node, Other
VARIABLES in, k
Join == \\E n \\in Node : in' = in \\union {n} /\\ k' = k
AreFour == \\E a, b, c, d \\in in : Cardinality({a, b, c, d}) = 4
Types == in \\in SUBSET Node /\\ k \\in 0..3
Init == in = {} /\\ k = 0
${definitions}
====`;
  const problem = problemOf(text, `INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n${config}`);
  const free = freeSets(problem.program);
  const [candidate] = checksOf(problem, "required", "state");
  const found = await holdForAll(problem, candidate, free, createEvaluator(problem.program), solver);
  return [free.map((set) => set.name).join(), found.kind === "holds" ? "holds" : found.reason].join(": ");
}

const nodes = "CONSTANT Node = {n1, n2, n3}\n";
// Columns: the case, the definitions, the configuration, and the expected result.
test.each([
  [
    "a property of initial states",
    "Next == \\E n \\in Node : in' = in \\ {n} /\\ k' = k\nStart == in = Node /\\ k = 0\nInv == Types\nFirst == Cardinality(in) <= 3",
    `${nodes}CONSTANT Other = 0\nCONSTANT Init <- Start\nPROPERTY First`,
    "Node: Talus did not prove that First holds initially",
  ],
  [
    "a set that another one contains",
    "Next == Join\nInv == Types /\\ \\E n \\in Other : n \\notin Node",
    `${nodes}CONSTANT Other = {n1, n2, n3, n4}`,
    ": holds",
  ],
  ["two sets with the same elements", "Next == Join\nInv == Types", `${nodes}CONSTANT Other = {n1, n2, n3}`, ": holds"],
  [
    "a ring of the elements",
    "Ring == {<<Other, Other>>}\nNext == Join\nInv == Types",
    `${nodes}CONSTANT Other = n1`,
    ": holds",
  ],
  [
    "a computed string that is one of the elements",
    'Next == Join\nInv == Types /\\ ("m" \\o "3") \\in Node',
    'CONSTANT Node = {"m1", "m2", "m3"}\nCONSTANT Other = 0',
    "Node: an element may equal another string in the spec",
  ],
  [
    "strings and numbers, which TLC does not compare",
    "Next == Join\nInv == Types /\\ k \\notin Node",
    'CONSTANT Node = {"m1", "m2", "m3"}\nCONSTANT Other = 0',
    "Node: values of different kinds are compared",
  ],
  [
    "a typed model value and numbers, which TLC does not compare",
    "Next == Join \\/ (AreFour /\\ k' = k /\\ in' = in /\\ Other \\notin {k})\nInv == Types",
    `${nodes}CONSTANT Other = A_x`,
    "Node: values of different kinds are compared",
  ],
  [
    "a typed model value and strings of any number",
    "Next == Join \\/ (AreFour /\\ k' = k /\\ in' = in /\\ Other \\notin Node)\nInv == Types",
    'CONSTANT Node = {"m1", "m2", "m3"}\nCONSTANT Other = A_x',
    "Node: a typed model value is compared with another value",
  ],
  [
    "a number in place of a quorum",
    "Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}\nNext == Join \\/ (AreFour /\\ k' = k /\\ in' = in /\\ k \\in Majority)\nInv == Types",
    `${nodes}CONSTANT Other = 0`,
    "Node: values of different kinds are compared",
  ],
])("only sound generalizations are made for %s", async (_, definitions, config, expected) => {
  expect(await proveForAnySize(definitions, config)).toBe(expected);
});

// Each step fails to evaluate, but only four nodes can take it, so the proof must fail. Columns: the case, the step,
// and the reason for the failure.
test.each([
  [
    "an update that uses the one before",
    "in' = in /\\ k' = [[i \\in {1} |-> k] EXCEPT ![1] = 4, ![1] = IF <<0, 0, 0, 0>>[@ + 1] = 0 THEN 0 ELSE 0][1]",
    "Talus did not prove that Next can be evaluated",
  ],
  [
    "a sum with something else than a number",
    "k' = k /\\ in' = in /\\ (IF k = 0 THEN \"none\" ELSE 1) + Cardinality(IF k = 0 THEN {} ELSE {1}) = 1",
    "Talus did not prove that Next can be evaluated",
  ],
  [
    "a set of values that cannot be compared",
    "k' = k /\\ in' = in /\\ {k, \"a\"} = {}",
    "values of different kinds are compared",
  ],
  [
    "tuples that cannot be compared",
    "k' = k /\\ in' = in /\\ \\E t \\in {<<1>>, <<2>>} : <<\"a\">> \\notin {t}",
    "values of different kinds are compared",
  ],
  [
    "a union of sets that cannot be compared",
    "k' = k /\\ in' = in /\\ {k} \\union {\"a\"} = {}",
    "values of different kinds are compared",
  ],
  [
    "a pattern that a value does not match",
    "k' = k /\\ in' = in /\\ \\E <<a, b>> \\in {<<k, 1, 2>>} : a = 7",
    "a value may not match a tuple pattern",
  ],
])("an error that needs four nodes prevents the proof: %s", async (_, step, reason) => {
  const definitions = `Next == Join \\/ (AreFour /\\ ${step})\nInv == Types`;
  expect(await proveForAnySize(definitions, `${nodes}CONSTANT Other = 0`)).toBe(`Node: ${reason}`);
});
