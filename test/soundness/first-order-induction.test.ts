// The induction check over unbounded data, as certificate validation runs it: it proves no false invariant, and its
// cross-check stops an encoding that does.
import { afterEach, expect, test, vi } from "vitest";
import { induct } from "../../src/commands/api/induct.ts";
import { seededSampleOf } from "../../src/engines/shared/cross-check/index.ts";
import { checkInductive, type InductReport } from "../../src/proofs/induction/check-inductive.ts";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import { Auxiliaries } from "../../encodings/first-order/auxiliaries.ts";
import { Probe } from "../../src/engines/shared/cross-check/index.ts";
import { Lifter } from "../../encodings/first-order/lifter.ts";
import { Vocabulary } from "../../encodings/first-order/sorts.ts";
import { OpenSets } from "../../encodings/first-order/open-sets.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { begin } from "../../src/commands/task/run.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";

afterEach(() => vi.restoreAllMocks());

async function check(lines: readonly string[]): Promise<InductReport> {
  const problem = pose(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv")).problem ?? expect.unreachable();
  const [candidate] = checksOf(problem, "required", "state");
  const task = { candidate, safety: [], complete: false, perAction: true, length: 1, maxErrors: 1, view: null };
  const settings = { solver: "auto", encoding: "auto", size: 2, budget: begin({}).budget };
  const sample = () => seededSampleOf(problem, settings.budget);
  return checkInductive(problem, { ...task, ...settings, sample }, silentReporter);
}

/** Returns the last part of each unproved obligation's reason. */
const reasons = ({ obligations }: InductReport): readonly string[] =>
  obligations.flatMap(({ answer, reason }) => (answer === "holds" ? [] : [`${reason}`.replace(/.*sizes: /, "")]));

const quotes = (cost: string): readonly string[] => [
  "VARIABLES cart, offers, fee, visits",
  'Kind == {"small", "large", "custom"}',
  'Price(k) == CASE k = "small" -> 5 [] k = "large" -> 9',
  "Init == cart = {} /\\ offers = {} /\\ fee = 1 /\\ visits = <<>>",
  "Add == \\E k \\in Kind : cart' = cart \\cup {k} /\\ visits' = Append(visits, 1) /\\ UNCHANGED <<offers, fee>>",
  'Quote == /\\ IF "custom" \\in cart',
  `            THEN offers' = {[kind |-> "custom", cost |-> ${cost}]}`,
  "            ELSE offers' = {[kind |-> k, cost |-> fee + Price(k)] : k \\in cart}",
  "         /\\ UNCHANGED <<cart, fee, visits>>",
  "Next == Add \\/ Quote",
  "NeverFree == offers # {} => (CHOOSE o \\in offers : \\A p \\in offers : o.cost <= p.cost).cost > 0",
  "Inv == /\\ cart \\subseteq Kind /\\ fee \\in Nat /\\ visits \\in Seq(Nat)",
  "       /\\ offers \\subseteq [kind : Kind, cost : Int] /\\ NeverFree",
];

test("a CHOOSE over the value of a branch that is not taken removes no state", async () => {
  expect(reasons(await check(quotes("60 - Len(visits)")))).toContain(
    "Talus did not prove Inv /\\ Quote => NeverFree'; the invariant probably lacks a lemma",
  );
  expect((await check(quotes("60 + Len(visits)"))).proved).toBe(true);
});

test("an element that a filter has removed is not counted", async () => {
  const backlog = (count: number): readonly string[] => [
    "VARIABLES q, h",
    "Init == q = [n \\in 1..2 |-> IF n = 1 THEN <<>> ELSE <<4>>] /\\ h = <<>>",
    "Next == h' = Append(h, 0) /\\ q' = q",
    "Waiting == {DOMAIN Tail(q[n]) : n \\in {m \\in 1..2 : q[m] # <<>>}}",
    "Inv == /\\ q \\in [1..2 -> Seq(Nat)] /\\ h \\in Seq(Nat) /\\ Len(q[1]) = 0 /\\ Len(q[2]) = 1",
    `       /\\ Len(h) > 70 => Cardinality(Waiting \\cup {{}}) = ${count}`,
  ];
  expect([(await check(backlog(1))).proved, (await check(backlog(2))).proved]).toEqual([true, false]);
});

test("a step that compares a tuple with a record is not proved to be evaluable", async () => {
  const report = await check([
    "VARIABLES q, r",
    "Init == q = <<>> /\\ r = 0",
    "Next == q' = Append(q, 1) /\\ r' = IF Len(q) = 70 /\\ <<r>> = [a |-> r] THEN 1 ELSE 0",
    "Inv == q \\in Seq(Nat) /\\ r \\in 0..1",
  ]);
  expect(reasons(report)).toContain("values of different kinds are compared");
});

test.each([
  ['[1..2 -> Nat \\cup {"timeout"}]', "[i \\in 1..2 |-> 0]", "[v EXCEPT ![1] = n]"],
  ['Nat \\cup {"timeout"}', "0", "n"],
  ["Nat \\cup BOOLEAN", "0", "v"],
  ['[id : Nat] \\cup {"none"}', "[id |-> 0]", "v"],
  ['[id : {"none"} \\cup Int]', "[id |-> 0]", "v"],
  ['SUBSET (Nat \\cup {"all"})', "{0}", "v \\cup {n}"],
  ['Seq(Nat \\cup {"gap"})', "<<0>>", "Append(v, n)"],
])("the type %s, which mixes kinds, gets an ordinary answer", async (type, first, next) => {
  const { obligations } = await check([
    "VARIABLES v, n",
    `Init == v = ${first} /\\ n = 0`,
    `Next == v' = ${next} /\\ n' = n + 1`,
    `Inv == v \\in ${type} /\\ n \\in Nat`,
  ]);
  expect(obligations.flatMap((o) => o.counterexamples.map(({ kind }) => kind))).toContain("evaluation-error");
});

/** Makes the axioms of each query with a CHOOSE among records unsatisfiable. */
function breakChoices(): void {
  const witness = vi.spyOn(Auxiliaries.prototype, "witness");
  const linesOf = Object.getOwnPropertyDescriptor(Vocabulary.prototype, "lines")?.get;
  vi.spyOn(Vocabulary.prototype, "lines", "get").mockImplementation(function (this: Vocabulary) {
    return [
      ...(linesOf?.call(this) ?? []),
      ...(witness.mock.contexts.includes(this.auxiliaries) ? ["(assert false)"] : []),
    ];
  });
}

/** A spec whose only CHOOSE is in a conjunct after a step, or in the initial state. */
const logged = (init: string, guard: string): readonly string[] => [
  "VARIABLES n, log, best",
  `Init == ${init} /\\ log = <<>> /\\ best = 0`,
  `Next == ${guard} /\\ n' = n + 1 /\\ log' = Append(log, n) /\\ best' = 1`,
  "Pick == CHOOSE o \\in {<<n, 1>>, <<n, 2>>} : TRUE",
  "Inv == n \\in Nat /\\ log \\in Seq(Nat) /\\ best \\in {0, 1} /\\ (best = 1 => Pick[1] >= 0)",
];

test.each([
  ["the walks", "n = 0", "TRUE"],
  ["the solver, for an action that no walk reaches", "n = 0", "n > 5000"],
  ["the solver, for an Init that no random choice satisfies", "n \\in Nat /\\ 3 * n = 370371", "TRUE"],
])("an axiom that excludes a real step is noticed in the states of %s", async (_, init, guard) => {
  expect((await check(logged(init, guard))).proved).toBe(true);
  breakChoices();
  await expect(check(logged(init, guard))).rejects.toThrow("the first-order encoding excludes real states or steps");
});

// Columns: Init, the guard of the only action, and whether a step is found. A step of the solver has short sequences.
test.each([
  ["n = 0", "TRUE", true],
  ["n \\in Nat /\\ 3 * n = 370371", "TRUE", true],
  ["n = 0", "Len(log) > 70", false],
])("a proof from %s by steps with %s warns unless a step was cross-checked", async (init, guard, isFound) => {
  const model = modelOfLines(logged(init, guard), "INIT Init NEXT Next");
  const { verdict, stats, warnings } = await induct(model, { candidate: ["Inv"], workers: 1 });
  const isWarned = warnings.some(({ code }) => code === "W716");
  expect([verdict.kind, stats.crossCheckedActions, isWarned]).toEqual(["proved", isFound ? 1 : 0, !isFound]);
});

test("a lemma that is encoded as TRUE is noticed, although no walk violates it", async () => {
  const { truth } = Lifter.prototype;
  vi.spyOn(Lifter.prototype, "truth").mockImplementation(function (this: Lifter, e, scope) {
    return e.kind === "builtin" && e.operator === "\\leq" ? "true" : truth.call(this, e, scope);
  });
  const lines = [
    "VARIABLES n, log",
    "Init == n = 0 /\\ log = <<>>",
    "Next == n' = n + 1 /\\ log' = Append(log, n)",
    "Inv == n \\in Nat /\\ log \\in Seq(Nat) /\\ Len(log) <= n",
  ];
  await expect(check(lines)).rejects.toThrow("proves a lemma in a state where it does not hold");
});

test("a job of a split induction notices an axiom that excludes a real step", async () => {
  const model = modelOfLines(logged("n = 0", "TRUE"), "INIT Init NEXT Next");
  const job = () => induct(model, { candidate: ["Inv"], workers: 1, share: { rest: 0, of: 2 } });
  expect((await job()).stats.crossCheckedActions).toBe(1);
  breakChoices();
  await expect(job()).rejects.toThrow("the first-order encoding excludes real states or steps");
});

test("a job raises no false alarm where the walks refute the obligation of another job", async () => {
  const lines = ["VARIABLE n", "Init == n = 0", "Next == n' = n + 1", "Inv == n \\in Nat /\\ n >= 0 /\\ n < 3"];
  const model = modelOfLines(lines, "INIT Init NEXT Next");
  const kinds = [];
  for (const rest of [0, 1, 2])
    kinds.push((await induct(model, { candidate: ["Inv"], workers: 1, share: { rest, of: 3 } })).verdict.kind);
  expect(kinds.filter((kind) => kind === "unknown")).toHaveLength(2);
});

/** Nodes take a lock in turn. */
function inductLock() {
  const lines = [
    "CONSTANT Node",
    "VARIABLES state, seen",
    'Init == state = [n \\in Node |-> [at |-> "idle"]] /\\ seen = {}',
    'Take(n) == (\\A m \\in Node : state[m].at = "idle") /\\ state\' = [state EXCEPT ![n].at = "busy"]',
    'Leave(n) == state[n].at = "busy" /\\ state\' = [state EXCEPT ![n].at = "idle"]',
    "Next == \\E n \\in Node : (Take(n) \\/ Leave(n)) /\\ seen' = seen \\cup {n}",
    'Inv == /\\ state \\in [Node -> [at : {"idle", "busy"}]] /\\ seen \\subseteq Node',
    '       /\\ \\A n \\in Node : state[n].at = "busy" => n \\in seen',
  ];
  const model = modelOfLines(lines, `CONSTANT ${nodes(2)} INIT Init NEXT Next`);
  return induct(model, { candidate: ["Inv"], workers: 1 });
}

async function anySizeOf() {
  const { verdict } = await inductLock();
  return verdict.kind === "proved" ? verdict.anySize?.sets : verdict.kind;
}

test("a proof for any size says so if none of its steps could be cross-checked", async () => {
  expect((await inductLock()).warnings).toEqual([]);
  vi.spyOn(Probe.prototype, "successor").mockReturnValue(undefined);
  expect((await inductLock()).warnings).toMatchObject([{ code: "W716" }]);
});

test("a proof for any size notices an axiom that excludes real states", async () => {
  expect(await anySizeOf()).toEqual(["Node"]);
  // walks with one more node cannot refute this claim, since it is true
  vi.spyOn(OpenSets.prototype, "axioms").mockResolvedValue(["(assert (forall ((a set_0) (b set_0)) (= a b)))"]);
  await expect(anySizeOf()).rejects.toThrow("the first-order encoding excludes real states or steps");
});

test("a proof for any size notices a lemma that is encoded as TRUE", async () => {
  const { truth } = Lifter.prototype;
  vi.spyOn(Lifter.prototype, "truth").mockImplementation(function (this: Lifter, e, scope) {
    return e.kind === "builtin" && e.operator === "=>" ? "true" : truth.call(this, e, scope);
  });
  await expect(anySizeOf()).rejects.toThrow("proves a lemma in a state where it does not hold");
});
