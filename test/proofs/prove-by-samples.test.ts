import { expect, test } from "vitest";
import { verdictOf } from "../../src/semantics/verdict/conclude.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { begin } from "../../src/commands/task/run.ts";
import { prove } from "../commands/portfolio/alone.ts";
import { FiniteProof } from "../../src/proofs/provers/finite/finite-proof.ts";
import { traceAlong } from "../../src/proofs/provers/finite/trace-along.ts";
import { engineOptions } from "../../src/proofs/task.ts";
import { type Overrides, withTuning } from "../override-tuning.ts";

function modelOf(body: string, config: string) {
  const files = {
    "Spec.tla": `---- MODULE Spec ----\nEXTENDS Naturals, FiniteSets\n${body}\n====`,
    "Spec.cfg": `INIT Init NEXT Next INVARIANT Inv ${config}`,
  };
  return readModel({ spec: "Spec.tla" }, memoryHost(files));
}

/** Runs only this prover, as `check` would: without an attempt to generalize. */
const proofOf = (body: string, config: string, overrides: Overrides = {}, seed = 1) =>
  withTuning(overrides, () => prove(modelOf(body, config), { strategies: ["samples"], besideOthers: true, seed }));

/** Leader election in terms. `mayVote` says when a node `v` may vote in the term `t`. */
const election = (mayVote: string): string => String.raw`CONSTANT Node
VARIABLES term, role, votes
Init == term = [n \in Node |-> 0] /\ role = [n \in Node |-> "follower"] /\ votes = [n \in Node |-> {}]
Stand(n) == /\ term[n] < 3 /\ term' = [term EXCEPT ![n] = @ + 1]
            /\ role' = [role EXCEPT ![n] = "candidate"] /\ votes' = [votes EXCEPT ![n] = {n}]
Vote(v, n) == /\ v # n /\ role[n] = "candidate" /\ LET t == term[n] IN ${mayVote}
              /\ term' = [term EXCEPT ![v] = term[n]] /\ role' = [role EXCEPT ![v] = "follower"]
              /\ votes' = [votes EXCEPT ![n] = @ \cup {v}, ![v] = {}]
Win(n) == /\ role[n] = "candidate" /\ 2 * Cardinality(votes[n]) > Cardinality(Node)
          /\ role' = [role EXCEPT ![n] = "leader"] /\ UNCHANGED <<term, votes>>
Next == \E n \in Node : Stand(n) \/ Win(n) \/ \E v \in Node : Vote(v, n)
Inv == \A m, n \in Node : role[m] = "leader" /\ role[n] = "leader" /\ term[m] = term[n] => m = n`;

const nodes = "CONSTANT Node = {a, b, c} CHECK_DEADLOCK FALSE";
const withoutWalks = { "samples.maxBits": 1 };

test.each([
  ["walks", {}],
  ["only refuted lemmas", withoutWalks],
])("an election is proved, and a second vote in a term is found, with a sample from %s", async (_, overrides) => {
  const proof = await proofOf(election("term[v] < t"), nodes, overrides);
  expect(proof).toMatchObject({ verdict: { kind: "proved" }, engine: "samples" });
  const { verdict } = await proofOf(election("term[v] <= t"), nodes, overrides);
  expect(verdict).toMatchObject({ kind: "violated", property: "Inv", trace: { states: { length: 7 } } });
});

test("one seed gives one certificate", async () => {
  const textOf = async () => (await proofOf(election("term[v] < t"), nodes, {}, 5)).details.certificate?.text;
  const first = await textOf();
  expect(first).toContain("InductiveInvariant");
  expect(await textOf()).toBe(first);
});

test.each([
  ["on # Node", "proved"],
  [String.raw`First \in on => on = {First}`, "violated"],
  [String.raw`First \notin off`, "proved"],
  [String.raw`on \subseteq {First}`, "violated"],
])("where CHOOSE breaks the guessed symmetry, %s is %s", async (invariant, kind) => {
  const body = String.raw`CONSTANT Node
VARIABLES on, off
First == CHOOSE n \in Node : TRUE
Init == on = {} /\ off = {}
Next == \/ \E n \in Node : Cardinality(on) < 2 /\ (n = First \/ First \in on) /\ on' = on \cup {n} /\ UNCHANGED off
        \/ \E n \in on : First \in on /\ Cardinality(on) = 2 /\ n # First /\ off' = {n} /\ UNCHANGED on
        \/ \E n \in Node : on = Node /\ off' = {n} /\ UNCHANGED on
Inv == ${invariant}`;
  for (const overrides of [{}, withoutWalks]) expect((await proofOf(body, nodes, overrides)).verdict.kind).toBe(kind);
});

test.each([
  ["Cardinality(s) <= 9", "proved"],
  [String.raw`s # 2..10`, "violated"],
])("initial states outside the sample count: %s is %s", async (invariant, kind) => {
  const body = String.raw`VARIABLE s
Init == s \in {t \in SUBSET (1..10) : 1 \in t /\ 10 \notin t}
Next == 1 \in s /\ s' = (s \ {1}) \cup {10}
Inv == ${invariant}`;
  expect((await proofOf(body, "CHECK_DEADLOCK FALSE", { "samples.initialStates": 1 })).verdict.kind).toBe(kind);
});

test.each([
  ["an invariant", "TRUE", "x < 150", "violated"],
  ["a deadlock", "x < 150", "TRUE", "deadlock"],
  ["an evaluation error", String.raw`200 \div (150 - x) > 0`, "TRUE", "evaluation-error"],
])("the walk to %s is replayed with the real values of a counter", async (_, guard, invariant, kind) => {
  const body = String.raw`VARIABLES x, steps
Init == x = 0 /\ steps = 0
Next == ${guard} /\ x' = (x + 1) % 160 /\ steps' = steps + 1
Inv == ${invariant}`;
  const notes: string[] = [];
  const model = modelOf(body, "");
  const problem = pose(model).problem ?? expect.unreachable();
  const options = engineOptions({ model, problem, options: {}, run: begin({}) });
  const reporter = { ...silentReporter, note: (text: string) => notes.push(text) };
  const clocks = { elapsed: () => 0, worked: () => 0 };
  const proof = new FiniteProof(problem, options, reporter, clocks, Infinity, {
    engine: "",
    run: () => expect.unreachable(),
  });
  const path = Array.from({ length: 151 }, (_, x) => [x, 0]);
  const result = await withTuning({ "samples.shortestTrace": 0.001 }, () => traceAlong(proof, path));
  const verdict = verdictOf(result ?? expect.unreachable());
  expect(verdict.kind).toBe(kind);
  expect("trace" in verdict && verdict.trace.states.at(-1)?.values).toEqual([150, 150]);
  expect(notes).toEqual(["A random walk found the trace. It may not be a shortest one."]);
  expect(await traceAlong(proof, path.toSpliced(7, 1))).toBeNull();
});

test("the time limit ends a hard query", async () => {
  // the pigeonhole principle has only exponential resolution proofs
  const body = String.raw`VARIABLES x, f
Init == x = 0 /\ f \in [1..12 -> 1..11]
Next == x' = 1 /\ f' = f
Inv == x = 1 => \E i, j \in 1..12 : i < j /\ f[i] = f[j]`;
  const { verdict } = await prove(modelOf(body, ""), {
    strategies: ["samples"],
    besideOthers: true,
    timeoutSeconds: 2,
  });
  expect(verdict).toMatchObject({ kind: "unknown", reason: "timeout" });
});
