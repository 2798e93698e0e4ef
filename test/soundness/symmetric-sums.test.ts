// A sum over a set, by a fold or by the usual recursion, keeps the symmetry breaking of the bounded search. Any other fold
// or recursion must lose it.
import { expect, test, vi } from "vitest";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { Search } from "../../src/engines/bmc/search.ts";
import { Budget } from "../../src/runtime/index.ts";
import { bounded } from "../commands/portfolio/alone.ts";

/** The node that moves first gets the weight 1, and the other 2. The spec is behind an INSTANCE. */
function modelOf(invariant: string, overrides: string) {
  const head = "EXTENDS Integers, FiniteSets, FiniteSetsExt, Functions, Apalache\nCONSTANT Node\nVARIABLE w";
  const inner = String.raw`${head}
Init == w = [p \in Node |-> 0]
Next == \E p \in Node : w[p] = 0 /\ w' = [w EXCEPT ![p] = IF \E q \in Node : w[q] > 0 THEN 2 ELSE 1]
Add(s, p) == s + w[p]
Shift(s, p) == 2 * s + w[p]
Through(F(_, _), s, p) == F(s, p)
RECURSIVE Sum(_, _), Total(_), Sized(_), Growing(_, _), Shifted(_), Skipping(_)
RECURSIVE Left(_, _, _), Right(_, _, _), Tree(_), Fold(_, _, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET p == CHOOSE q \in S : TRUE IN f[p] + Sum(f, S \ {p})
Total(S) == IF S = {} THEN 10 ELSE LET p == CHOOSE q \in S : TRUE IN Total(S \ {p}) + w[p]
Sized(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE q \in S : TRUE IN Cardinality(S) * w[p] + Sized(S \ {p})
Growing(k, S) == IF S = {} THEN 0 ELSE LET p == CHOOSE q \in S : TRUE IN k * w[p] + Growing(k + 1, S \ {p})
Shifted(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE q \in S : TRUE IN w[p] + 2 * Shifted(S \ {p})
Skipping(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE q \in S : TRUE IN w[p] + Skipping(S \ Node)
Use(f, isApplied) == IF isApplied THEN f[1] ELSE Cardinality(DOMAIN f)
Left(f, k, S) == IF S = {} THEN 0 ELSE LET i == CHOOSE j \in S : TRUE IN Use(f, i = k) + Left(f, k, S \ {i})
Right(f, k, S) == IF S = {} THEN 0 ELSE LET i == CHOOSE j \in S : TRUE IN Right(f, k, S \ {i}) + Use(f, i = k)
Tree(S) == IF S = {} THEN 0 ELSE LET i == CHOOSE j \in S : TRUE IN (1 \div i + Tree({i - 1} \cap Nat)) + Tree(S \ {i})
Fold(F(_, _), a, S) == IF S = {} THEN a ELSE LET i == CHOOSE j \in S : TRUE IN Fold(F, F(a, i), S \ {i})
Inv == (\A p \in Node : w[p] > 0) => ${invariant}`;
  const files = {
    "Inner.tla": `---- MODULE Inner ----\n${inner}\n====`,
    "Spec.tla": "---- MODULE Spec ----\nCONSTANT Node\nVARIABLE w\nINSTANCE Inner\n====",
    "Spec.cfg": `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE CONSTANT Node = {a, b} ${overrides}`,
  };
  return readModel({ spec: "Spec.tla" }, memoryHost(files));
}

const fold = (step: string): string => `ApaFoldSet(${step}, 0, Node)`;

async function search(invariant: string, overrides = "") {
  const searches = vi.spyOn(Search.prototype, "run");
  const { verdict } = await bounded(modelOf(invariant, overrides), { length: 2, findVacuous: false });
  const hasRestarted = searches.mock.calls.length > 1;
  searches.mockRestore();
  return [verdict.kind, hasRestarted];
}

test.each([
  `${fold("Add")} = 3`,
  `${fold("LAMBDA s, p : IF w[p] > 1 THEN 1 + s ELSE s - w[p]")} = 0`,
  `LET Twice(s, p) == Add(Add(s, p), p) IN ${fold("Twice")} = 6`,
  "FoldSet(LAMBDA p, s : w[p] + s, 0, Node) = 3",
  "FoldFunction(+, 0, w) = 3",
  "MapThenSumSet(LAMBDA p : w[p], Node) = 3",
  "Sum(w, Node) = 3",
  "Sum([p \\in Node |-> 2 * w[p]], {p \\in Node : w[p] > 1}) = 4",
  "Total(Node) = 13",
])("%s keeps the symmetry", async (invariant) => {
  expect(await search(invariant)).toEqual(["holds", false]);
});

// Each holds if the nodes move in ascending order.
test.each([
  [`${fold("Shift")} = 4`, ""],
  [`${fold("Add")} = 4`, "Add <- [Inner] Shift"],
  [`${fold("LAMBDA s, p : s + s + w[p]")} = 4`, ""],
  [`${fold("LAMBDA s, p : s + (s + w[p])")} = 4`, ""],
  [`${fold("LAMBDA s, p : w[p] - s")} = 1`, ""],
  [`${fold("LAMBDA s, p : w[p]")} = 2`, ""],
  [`${fold("LAMBDA s, p : IF s = 0 THEN s + w[p] ELSE s")} = 1`, ""],
  [`${fold("LAMBDA s, p : IF w[p] = 1 THEN 0 ELSE s + 1")} = 1`, ""],
  [`${fold("LAMBDA s, p : LET t == s IN s + (t + w[p])")} = 4`, ""],
  [`${fold("LAMBDA s, p : Through(Shift, s, p)")} = 4`, ""],
  ["Sized(Node) = 4", ""],
  ["Growing(1, Node) = 5", ""],
  ["Shifted(Node) = 5", ""],
  ["Skipping(Node) = 1", ""],
])("%s depends on the order %s", async (invariant, overrides) => {
  expect(await search(invariant, overrides)).toEqual(["violated", true]);
});

test.each([
  "Sum([p \\in Node |-> IF w[p] = 2 THEN TRUE ELSE 1], Node) > 0",
  "Sum(<<1>>, {w[p] : p \\in Node}) > 0",
  "Total(3) > 0",
])("%s keeps its error", async (invariant) => {
  const [verdict] = await search(invariant);
  expect(verdict).toBe("evaluation-error");
});

test("a failing sum over a tree is not tried again at each level", async () => {
  const { signal } = new Budget().child({ workSeconds: 1 });
  const { verdict } = await bounded(modelOf("Tree({16}) > 0", ""), { length: 2, findVacuous: false, signal });
  expect(verdict.kind).toBe("evaluation-error");
});

// NOTE(applied): its error at 2 is met only if its first use is not an application
const withPartial = (invariant: string): string => String.raw`LET f == [i \in 1..2 |-> 1 \div (2 - i)] IN ${invariant}`;

// The encoding does not know the first use in a loop, so the replay may refute the error that it finds.
test.each([
  ["Left(f, 1, {1, 2}) > 0", "holds"],
  ["Left(f, 2, {1, 2}) > 0", "evaluation-error"],
  ["Right(f, 1, {1, 2}) > 0", "evaluation-error"],
  ["Right(f, 2, {1, 2}) > 0", "holds"],
  ["Fold(LAMBDA s, i : Use(f, i = 1) + s, 0, {1, 2}) > 0", "evaluation-error"],
  [`${fold("LAMBDA s, p : s + Use(f, w[p] = 1)")} > 0`, "evaluation-error"],
  ["\\A p \\in Node : Use(f, w[p] = 1) > 0", "evaluation-error"],
  ["{Use(f, w[p] = 1) : p \\in Node} # {}", "evaluation-error"],
])("the first use of a function decides %s", async (invariant, kind) => {
  const [verdict] = await search(withPartial(invariant));
  expect([kind, "unknown"]).toContain(verdict);
});

test.each([
  "\\A p \\in Node : Use(f, TRUE) > 0",
  "Use(f, TRUE) > 0 /\\ \\A p \\in Node : Use(f, w[p] = 1) > 0",
  "\\A p \\in Node : LET g == [i \\in 1..2 |-> 1 \\div (2 - i)] IN Use(g, TRUE) + Use(g, FALSE) > 0",
])("the first use is known in %s", async (invariant) => {
  expect(await search(withPartial(invariant))).toEqual(["holds", false]);
});
