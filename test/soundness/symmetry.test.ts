// Symmetry reduction turns itself off if the spec distinguishes a model value.
import { expect, test } from "vitest";
import { exchangesOf } from "../../src/engines/shared/symmetry/exchanges-of.ts";
import type { GuardedName } from "../../src/core/ir/equivariance.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { problemOf } from "../fuzz/problem-of.ts";
import { boundedVerdict, explicitVerdict } from "./search-verdicts.ts";

const r = String.raw;

const defaults = {
  next: r`\E n \in N : Take(n)`,
  fairness: "WF_owner(Next)",
  invariant: "TRUE",
  property: "<>(owner # {})",
  assumption: "TRUE",
  nodes: "a, b, c",
};
type Parts = Partial<typeof defaults>;

/** One of three nodes takes a lock. Under symmetry reduction it is always `First`. */
function lock(parts: Parts): Problem {
  const { next, fairness, invariant, property, assumption, nodes } = { ...defaults, ...parts };
  const spec = r`---- MODULE Lock ----
EXTENDS Integers, Sequences, SequencesExt, FiniteSetsExt, TLC, TLCExt, Json, Randomization
CONSTANTS N, First
ASSUME ${assumption}
VARIABLE owner
Least == CHOOSE k \in N : TRUE
Take(k) == owner = {} /\ owner' = {k}
Release == owner # {} /\ owner' = {}
Next == ${next}
Spec == owner = {} /\ [][Next]_owner /\ ${fairness}
Inv == ${invariant}
Live == ${property}
Group == Permutations(N)
====`;
  const checks = "SPECIFICATION Spec INVARIANT Inv PROPERTY Live SYMMETRY Group CHECK_DEADLOCK FALSE";
  return problemOf(spec, `CONSTANTS N = {${nodes}} First = a ${checks}`);
}

/** For each operator with a run-time guard, a predicate of `n` that only the first node satisfies. */
const guarded: Readonly<Record<GuardedName, string>> = {
  ToString: 'ToString(n) = "a"',
  OutsideValue: 'ToJson(n) = ToJson("a")',
  SetToSeq: "n = SetToSeq(N)[1]",
  FoldElements: "n = FoldSet(LAMBDA k, q : Append(q, k), <<>>, N)[1]",
};

/** Predicates of `n` that single out the first node. */
const isFirst: readonly string[] = [
  ...Object.values(guarded),
  "n = First",
  "n = Least",
  'n = TLCModelValue("a")',
  'n = TLCModelValue(IF n = n THEN "a" ELSE "b")',
  'ToString(<<{n}>>) = "<<{a}>>"',
  r`<<n>> \in <<Seq({First})>>[1]`,
  r`\E f \in {[i \in Nat |-> First]} : f[0] = n`,
];

const releasing: Parts = { next: r`Release \/ ${defaults.next}`, property: "[]<>(owner = {})" };

/** The places where such a predicate can occur. Each gives a model that only another node than the first violates, so
 *  an unsound reduction would miss the violation. */
const positions: Readonly<Record<string, (predicate: string) => Parts>> = {
  invariant: (p) => ({ invariant: r`\A n \in owner : ${p}` }),
  action: (p) => ({ next: r`\E n \in N : ~(${p}) /\ Take(n)`, invariant: "owner = {}" }),
  property: (p) => ({ property: r`<>(\E n \in owner : ${p})` }),
  "temporal quantifier": (p) => ({ property: r`\A m \in {n \in N : ${p}} : <>(m \in owner)` }),
  "temporal premise": (p) => ({ property: r`\A n \in N : (${p}) => <>(n \in owner)` }),
  fairness: (p) => ({ ...releasing, fairness: r`WF_owner(Release /\ \E n \in owner : ${p})` }),
};

const rows = Object.keys(positions).flatMap((position) => isFirst.map((predicate) => [position, predicate]));

test.each(rows)("%s distinguishes a node by %s", async (position, predicate) => {
  const problem = lock(positions[position](predicate));
  expect([await boundedVerdict(problem, 1), await explicitVerdict(problem)]).toEqual(["violated", "violated"]);
});

test("a register that an assumption sets distinguishes a node", async () => {
  const problem = lock({ assumption: "TLCSet(1, First)", invariant: r`owner \subseteq {TLCGet(1)}` });
  expect(await explicitVerdict(problem)).toBe("violated");
});

test("typed and untyped model values are not symmetric", async () => {
  const problem = lock({ nodes: "a, t_b", invariant: r`\A n \in owner : n # 0` });
  expect([await boundedVerdict(problem), await explicitVerdict(problem)]).toEqual(Array(2).fill("evaluation-error"));
});

/** Zero unless n owns the lock, so whether a quantifier fails depends on which node it visits first. */
const divisor = r`(IF n \in owner THEN 1 ELSE 0)`;

test.each([
  r`ENABLED (\E n \in N : 1 \div ${divisor} = 1 /\ owner' = {})`,
  r`~ENABLED (\A n \in N : 1 \div ${divisor} = 0 /\ owner' = {})`,
  r`[n \in N |-> IF n \in owner THEN -1 ELSE "x"] \notin [N -> Nat]`,
  r`[n \in N |-> IF n \in owner THEN 1 ELSE "x"] # [n \in N |-> 0]`,
])("the bounded search finds an error that depends on the order of nodes: %s", async (invariant) => {
  expect(await boundedVerdict(lock({ invariant: `owner # {} => ${invariant}` }))).toBe("evaluation-error");
});

test("choices in a composition under \\A are not ordered", async () => {
  const next = r`\A n \in N : (\E m \in N \ {n} : Take(m)) \cdot (owner' = N)`;
  expect(await boundedVerdict(lock({ next, invariant: "owner = {}" }))).toBe("violated");
});

// Columns: the parts of the model, and the nodes that remain interchangeable.
test.each<readonly [Parts, string]>([
  [{ property: r`\E n \in N : <>(n \in owner)`, fairness: r`\A n \in N : WF_owner(Take(n))` }, "a b c"],
  [{ assumption: r`First \in N` }, "a b c"],
  [{ invariant: r`TLCModelValue("other") \notin owner` }, "a b c"],
  [{ property: r`<>(First \in N)` }, "a b c"],
  [{ property: r`<>(First \in owner)` }, "b c"],
  [{ fairness: "WF_owner(Take(First))" }, "b c"],
])("symmetry is kept where it holds: %j", (parts, group) => {
  expect(exchangesOf(lock(parts)).map(({ values }) => values.map(({ name }) => name).join(" "))).toEqual([group]);
});
