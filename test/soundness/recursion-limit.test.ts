// Cutting recursion at its depth limit gives neither a proof nor a counterexample.
import { expect, test } from "vitest";
import { Budget } from "../../src/runtime/index.ts";
import { checkInductive } from "../../src/proofs/induction/check-inductive.ts";
import { endless } from "../../encodings/tla/index.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { problemOf } from "../fuzz/problem-of.ts";

const r = String.raw;

/** Checks whether a candidate invariant is inductive, and returns the reasons of the obligations that do not hold.
 *
 *  `up` maps each of `length` nodes to its parent. It is a chain in all reachable states, but the type also allows
 *  cycles, on which the recursion does not end and must be cut. `rooted` is a further conjunct of the candidate.
 *  `broken` is the next value of a flag that the candidate needs to be false. */
async function validate(length: number, rooted: string, broken: string): Promise<readonly string[]> {
  const spec = r`---- MODULE Tree ----
EXTENDS Naturals
VARIABLES up, broken
Nodes == 1..${length}
RECURSIVE Rooted(_), Wrapped(_), Through(_, _), Along(_, _)
Rooted(n) == IF n = 0 THEN TRUE ELSE Rooted(up[n])
Call(n) == Wrapped(n)
Wrapped(n) == IF n = 0 THEN TRUE ELSE Call(up[n])
Through(n, rest) == IF n = 0 THEN rest ELSE Through(up[n], rest)
Along(f, n) == IF n = 0 THEN TRUE ELSE Along(f, f[n])
Chain == [n \in Nodes |-> n - 1]
Init == up = Chain /\ broken = FALSE
Next == broken' = (${broken}) /\ UNCHANGED up
Cand == up \in {Chain, [n \in Nodes |-> n]} /\ broken \in BOOLEAN /\ (${rooted}) /\ ~broken
====`;
  const problem = problemOf(spec, "INIT Init NEXT Next INVARIANT Cand");
  const task = { candidate: problem.checks[0], safety: [], complete: true, perAction: true, length: 1, maxErrors: 1 };
  const settings = { view: null, solver: "auto", encoding: "auto", budget: new Budget(), unfolds: true, size: 3 };
  const { obligations } = await checkInductive(problem, { ...task, ...settings }, silentReporter);
  return obligations.filter((o) => o.answer !== "holds").map((o) => o.reason ?? o.answer);
}

test.each([
  r`\A n \in Nodes : Rooted(n)`,
  r`\A n \in Nodes : Wrapped(n)`,
  r`\A n \in Nodes : Along(up, n)`,
  r`\A n \in Nodes : Through(n, TRUE)`,
])("a memo does not hide the depth of %s", async (rooted) => {
  // a chain of 10 is deeper than the limit, so the result is undecided
  expect(await validate(10, rooted, "up = Chain")).toContain(endless);
  // a chain of 3 is within it, so the result is exact
  expect(await validate(3, rooted, "up = Chain")).toEqual(["fails"]);
  expect(await validate(3, rooted, "up # Chain")).toEqual([]);
});

test("a step in which recursion is cut is undecided, and no counterexample", async () => {
  expect(new Set(await validate(10, "up = Chain", "~Rooted(10)"))).toEqual(new Set([endless]));
});

test("the recursion depth of an argument counts from its call, not from where it is used", async () => {
  expect(await validate(6, "Through(6, Through(6, TRUE))", "up # Chain")).toEqual([]);
});
