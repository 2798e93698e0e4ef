// NOTE(integer terms): sums of small ranges are decided, and the rival encoding changes no verdict.
import { expect, test, vi } from "vitest";
import { induct } from "../../../src/commands/api/library.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { Rival } from "../../../src/runtime/rival.ts";
import { bounded, prove } from "../../commands/portfolio/alone.ts";
import { withTuning } from "../../override-tuning.ts";

/** Six accounts, behind an INSTANCE. */
function bankOf(transfer: string, invariant = "Total = 120") {
  const inner = String.raw`EXTENDS Integers, TLC, Apalache
VARIABLE b
P == {"a", "b", "c", "d", "e", "f"}
Total == ApaFoldSet(LAMBDA sum, p : sum + b[p], 0, P)
Init == b = [p \in P |-> 20]
Next == \E p, q \in P, n \in 1..15 : p # q /\ b[p] >= n /\ b' = ${transfer}
Inv == ${invariant}
Ind == b \in [P -> 0..120] /\ Inv`;
  const files = {
    "Inner.tla": `---- MODULE Inner ----\n${inner}\n====`,
    "Spec.tla": "---- MODULE Spec ----\nVARIABLE b\nINSTANCE Inner\n====",
    "Spec.cfg": "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
  };
  return readModel({ spec: "Spec.tla" }, memoryHost(files));
}

const within = (workSeconds: number) => ({ signal: new Budget().child({ workSeconds }).signal, findVacuous: false });
const byExcept = "[b EXCEPT ![p] = @ - n, ![q] = @ + n]";
const byUpdates = "(p :> b[p] - n) @@ (q :> b[q] + n) @@ b";

test("the bounded search shows that transfers keep the total", async () => {
  const { verdict } = await bounded(bankOf(byUpdates), { length: 5, ...within(8) });
  expect(verdict).toMatchObject({ kind: "holds", depth: 5 });
});

test("an induction shows it too", async () => {
  const { verdict } = await induct(bankOf(byExcept), { candidate: ["Ind"], workers: 1, advice: "none", ...within(8) });
  expect(verdict.kind).toBe("proved");
});

test("and so does prove, with a validated certificate", async () => {
  const model = bankOf(byExcept, String.raw`b \in [P -> 0..120] /\ Total = 120`);
  const { verdict } = await prove(model, { workers: 1, besideOthers: true, ...within(20) });
  expect(verdict.kind).toBe("proved");
});

test("a rival that starts at once finds a shortest loss", async () => {
  const leaky = "[b EXCEPT ![p] = @ - n, ![q] = IF @ + n > 55 THEN 55 ELSE @ + n]";
  const search = () => bounded(bankOf(leaky), { length: 5, ...within(8) });
  const { verdict, solver } = await withTuning({ "rival.delay": 0 }, search);
  expect([verdict.kind, "trace" in verdict && verdict.trace.states.length - 1]).toEqual(["violated", 3]);
  expect(solver).toBe("z3-wasm");
});

test("an amount that is stored by :> gets no branch of its own", async () => {
  const termsOf = async (transfer: string) =>
    (await bounded(bankOf(transfer, String.raw`\A p \in P : b[p] >= 0`), { length: 1, ...within(8) })).stats.terms;
  expect(await termsOf(byUpdates)).toBeLessThan(1.2 * (await termsOf(byExcept)));
});

test("an induction that the rival wins has its supports", async () => {
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers
VARIABLES x, y
Init == x = 4 /\ y = 4
Next == \E n \in 1..4 : x >= n /\ x' = x - n /\ y' = y + n
Total == x + y = 8
Ind == x \in 0..8 /\ y \in 0..8 /\ Total
====`;
  const files = { "Spec.tla": spec, "Spec.cfg": "INIT Init NEXT Next INVARIANT Total" };
  const run = () => induct(readModel({ spec: "Spec.tla" }, memoryHost(files)), { candidate: ["Ind"], workers: 1 });
  const { verdict, solver, details } = await withTuning({ "rival.delay": 0 }, run);
  expect([verdict.kind, solver]).toEqual(["proved", "z3-wasm"]);
  const steps = details.induction?.obligations.filter(({ kind }) => kind === "consecution");
  expect(steps?.map(({ support }) => support?.includes("Total"))).toEqual([false, true, false]);
});

test("jobs have no rival, since all must list the same obligations", async () => {
  const options = { candidate: ["Ind"], workers: 1, share: { rest: 0, of: 2 }, ...within(1) };
  const model = bankOf(byExcept, String.raw`b["a"] + b["b"] >= 0`);
  const turns = vi.spyOn(Rival.prototype, "withTurns");
  await induct(model, options);
  expect(turns).not.toHaveBeenCalled();
  await induct(model, { ...options, share: undefined });
  expect(turns).toHaveBeenCalled();
  turns.mockRestore();
});

/** Ids move between two sets, behind an INSTANCE. */
function poolOf(size: number, actions: string, invariant: string) {
  const inner = String.raw`EXTENDS Integers, FiniteSets
VARIABLES free, used
Id == 1..${size}
Init == free = Id /\ used = {}
Take(S) == free' = free \ S /\ used' = used \union S
Give(S) == free' = free \union S /\ used' = used \ S
Next == \E i \in Id : ${actions}
Inv == ${invariant}
Ind == free \in SUBSET Id /\ used \in SUBSET Id /\ free \cap used = {} /\ Inv`;
  const files = {
    "Inner.tla": `---- MODULE Inner ----\n${inner}\n====`,
    "Spec.tla": "---- MODULE Spec ----\nVARIABLES free, used\nINSTANCE Inner\n====",
    "Spec.cfg": "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
  };
  return readModel({ spec: "Spec.tla" }, memoryHost(files));
}

test("an induction shows that moves keep a sum of cardinalities", async () => {
  const model = poolOf(24, String.raw`Take({i}) \/ Give({i})`, "Cardinality(free) + Cardinality(used) = 24");
  const run = () => induct(model, { candidate: ["Ind"], workers: 1, advice: "none", ...within(8) });
  const { verdict, solver } = await withTuning({ "rival.delay": 0, "rival.firstTurn": 8 }, run);
  expect([verdict.kind, solver]).toEqual(["proved", "z3-wasm"]);
});

test.each([
  ["Cardinality(free) + Cardinality(used) = 8", "holds"],
  ["2 * Cardinality(used) + Cardinality(free) # 13", 3],
  [String.raw`Cardinality(free) + Cardinality({i % 4 : i \in used}) > 5`, 4],
  [String.raw`\A S \in {free, used} : Cardinality(S) + Cardinality(Id \ S) = 8`, "holds"],
])("a rival counts steps that move several elements: %s", async (invariant, expected) => {
  const model = poolOf(8, String.raw`Take({i, (i % 8) + 1}) \/ Give({j \in used : j > i})`, invariant);
  const search = () => bounded(model, { length: 4, ...within(8) });
  const { verdict, solver } = await withTuning({ "rival.delay": 0 }, search);
  expect([solver, "trace" in verdict ? verdict.trace.states.length - 1 : verdict.kind]).toEqual(["z3-wasm", expected]);
});
