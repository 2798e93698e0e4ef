// If Init only allows integers that occur in the spec, `Gen` is restricted to those, and the built-in SAT solver
// suffices. Otherwise Z3 handles all integers. Neither case may weaken the verdict.
import { expect, test, vi } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { Budget, tuning } from "../../../src/runtime/index.ts";

const header = `---- MODULE Spec ----
EXTENDS Integers, FiniteSets, Apalache
VARIABLE x
Next == UNCHANGED x
`;

/** Returns the kind of verdict and the solver. */
async function check(init: string, invariant: string): Promise<readonly string[]> {
  const text = `${header}Init == ${init}\nInv == ${invariant}\n====\n`;
  const model = readModel({ spec: "Spec.tla", invariants: ["Inv"] }, memoryHost({ "Spec.tla": text }));
  const { verdict, solver } = await bounded(model, { length: 0 });
  return [verdict.kind, solver ?? ""];
}

const pairs = "x = Gen(3) /\\ \\A p \\in x : p \\in (0..3) \\X (-1..1)";

test.each<[init: string, invariant: string, verdict: string, solver: string]>([
  // Init allows no other integers
  [pairs, "Cardinality(x) <= 3", "holds", "talus-sat"],
  [pairs, "<<3, -1>> \\notin x \\/ <<0, 1>> \\notin x", "violated", "talus-sat"],
  [pairs, "~ \\E p, q, r \\in x : Cardinality({p, q, r}) = 3", "violated", "talus-sat"],
  ['x = Gen(2) /\\ x \\in [{"a", "b"} -> 1..3]', 'x["a"] < 4', "holds", "talus-sat"],
  // Init allows other integers, and only those violate the invariant
  ["x = Gen(2)", "\\A i \\in x : i \\in 0..3 \\/ i < 9", "violated", "z3-wasm"],
  ["x = Gen(2) /\\ \\A i \\in x : i > 1", "\\A i \\in x : i \\in 0..3 \\/ i < 9", "violated", "z3-wasm"],
])("%s: %s", async (init, invariant, verdict, solver) => {
  expect(await check(init, invariant)).toEqual([verdict, solver]);
});

/** Interrupts the check of the ranges before its first query. */
function withUndecidedRanges<T>(run: () => Promise<T>) {
  const { child } = Budget.prototype;
  const spy = vi.spyOn(Budget.prototype, "child").mockImplementation(function (this: Budget, limits) {
    const isOfRanges = limits?.workSeconds === tuning.budgets.withinRanges;
    return child.call(this, isOfRanges ? { signal: AbortSignal.abort() } : limits);
  });
  return run().finally(() => spy.mockRestore());
}

test.each([
  [pairs, "<<3, -1>> \\notin x", "violated", "talus-sat"],
  ["x = Gen(2)", "\\A i \\in x : i \\in 0..3 \\/ i < 9", "violated", "z3-wasm"],
])("if the ranges are undecided, they only speed up a violation: %s, %s", async (init, invariant, ...expected) => {
  expect(await withUndecidedRanges(() => check(init, invariant))).toEqual(expected);
});

test("a violation within undecided ranges clears no depth for another invariant", async () => {
  const text = `---- MODULE Spec ----
EXTENDS Integers, Apalache
VARIABLES x, n
Init == x = Gen(2) /\\ n = 0
Next == UNCHANGED x /\\ n' = n + 1
Small == \\A i \\in x : i \\in 0..3 \\/ i + i # 100
Early == n < 2
====`;
  const model = readModel({ spec: "Spec.tla", invariants: ["Small", "Early"] }, memoryHost({ "Spec.tla": text }));
  const answer = await withUndecidedRanges(() => bounded(model, { length: 3 }));
  expect(answer).toMatchObject({ verdict: { property: "Early" }, depth: -1, details: { isShortest: false } });
  expect(toText(answer, { color: false, width: 200 })).not.toContain("holds");
});
