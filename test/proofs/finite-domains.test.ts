// The finite domains of the provers: their circuits against the explicit evaluator, and how they are found.
import { expect, test } from "vitest";
import { printValue } from "../../src/core/value/print.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { verdictOf } from "../../src/semantics/verdict/conclude.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { type ClauseSearch, decided } from "../../src/proofs/provers/finite/finite-proof.ts";
import { proveFinite } from "../../src/proofs/provers/finite/prove-finite.ts";
import type { ProveOptions, Turn } from "../../src/proofs/task.ts";
import { Budget } from "../../src/runtime/index.ts";
import type { State } from "../../src/engines/shared/states/expander.ts";
import { satSolver } from "../../src/solver/index.ts";
import { Evaluator } from "../../src/solver/term/evaluate.ts";
import { not, TRUE } from "../../src/solver/term/term-table.ts";
import { extractBits } from "../../encodings/finite-domains/state-bits.ts";
import { withTuning } from "../override-tuning.ts";
import { enumerate } from "./ic3/enumerate.ts";
import { type Proving, provingOf } from "./ic3/prove-text.ts";

const specOf = (body: string, config = ""): Proving =>
  provingOf(
    `---- MODULE Spec ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${body}\n====\n`,
    `INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n${config}\n`,
  );

/** Passes each circuit to `run` instead of a prover. */
function withCircuits({ problem, recheck }: Proving, run: ClauseSearch["run"], more: Partial<ProveOptions> = {}) {
  const common = { view: null, seed: 1, solver: "sat", encoding: "auto", names: [], induction: 0 } as const;
  const options = { ...common, budget: new Budget(), recheck, needsOnlyCircuit: true, ...more };
  return proveFinite(problem, options, silentReporter, { engine: "test", run });
}

const textOf = (state: State): string => state.map((value) => printValue(value)).join(" | ");

/** Expects that the first circuit has the successors of the explicit evaluator in each reachable state, and nothing bad.
 *  Returns the number of states. */
async function compareSteps(spec: Proving): Promise<number> {
  const { program, init, next } = spec.problem;
  if (init === null || next === null) return expect.unreachable();
  const evaluator = createEvaluator(program);
  const states = new Map([...evaluator.initialStates(init)].map(({ values }) => [textOf(values), values]));
  let compared = 0;
  await withCircuits(spec, async (proof, systemOf) => {
    const system = systemOf();
    const { table, bits, shapes } = system;
    const { m } = proof.machine;
    const solver = satSolver(table);
    for (const t of [...system.inputs, ...system.wellFormed]) solver.assert(t);
    for (const state of states.values()) {
      const values = shapes.flatMap((shape, v) => extractBits(m, shape, m.ground(state[v])));
      const here = bits.map(({ term }, i) => (values[i] === TRUE ? term : not(term)));
      for (const { term, about } of system.bad)
        expect((await solver.check([...here, term, ...(about === "step" ? system.step : [])])).kind).toBe("unsat");
      const found: string[] = [];
      for (const query = [...here, ...system.step, ...system.kept]; ;) {
        const answer = await solver.check(query);
        if (answer.kind !== "sat") break;
        const { model } = answer;
        const set = new Set(bits.filter((_, i) => model.truth(system.next[i])).map(({ term }) => term >> 1));
        const successor = new Evaluator(table, { boolean: (node) => set.has(node), integer: () => 0n });
        found.push(textOf(system.decode(successor).values));
        query.push(not(table.all(system.next.map((t) => (model.truth(t) ? t : not(t))))));
      }
      const successors = [...evaluator.successors(next, state)].map(({ values }) => values);
      expect(new Set(found), textOf(state)).toEqual(new Set(successors.map(textOf)));
      for (const successor of successors) states.set(textOf(successor), successor);
      compared++;
    }
    return decided(proof.stopped());
  });
  return compared;
}

/** The domain of `log` has 1,024 values, of which 11 are reachable. The network holds one message. */
const network = (message: string, isBag: boolean, invariant: string): string => String.raw`VARIABLES log, n, net
Init == log = [i \in 1..10 |-> 0] /\ n = 0 /\ net = ${isBag ? "<<>>" : "{}"}
Message == ${message}
Sent == ${isBag ? "DOMAIN net" : "net"}
Write == n < 10 /\ n' = n + 1 /\ log' = [log EXCEPT ![n + 1] = 1] /\ UNCHANGED net
Send == Sent = {} /\ net' = ${isBag ? "Message :> 1" : String.raw`net \cup {Message}`} /\ UNCHANGED <<log, n>>
Drop == Sent # {} /\ net' = ${isBag ? "<<>>" : "{}"} /\ UNCHANGED <<log, n>>
Next == Write \/ Send \/ Drop
Inv == \A m \in Sent : ${invariant}`;

/** The message, whether the network is a bag, and a predicate that says that it has the third entry. */
const messages: readonly (readonly [string, boolean, string])[] = [
  ['[type |-> "append", log |-> log]', false, "m.log[3] = 1"],
  ['[type |-> "append", log |-> log]', true, "m.log[3] = 1"],
  ["<<n, SubSeq(log, 1, n), log>>", false, "Len(m[2]) > 2"],
  [String.raw`[entries |-> {i \in 1..10 : log[i] = 1}]`, false, String.raw`3 \in m.entries`],
];

test.each(messages)("the circuit for messages %s (bag: %s) has the spec's steps", async (message, isBag, hasThird) => {
  expect(await compareSteps(specOf(network(message, isBag, `${hasThird} => n > 2`)))).toBe(77);
});

const withoutSample: readonly Turn[] = [{ limits: { rounds: 0, bits: 4000 }, queries: 100_000 }];

test.each(messages)("IC3 decides messages %s (bag: %s)", async (message, isBag, hasThird) => {
  expect((await specOf(network(message, isBag, `${hasThird} => n > 2`)).prove()).verdict.kind).toBe("proved");
});

test("a bag with 24 possible elements gets a certificate", async () => {
  const spec = specOf(String.raw`VARIABLE bag
Init == bag = <<>>
Next == \/ Cardinality(DOMAIN bag) < 2 /\ \E n \in 1..3, v \in 1..8 : bag' = [n |-> n, v |-> v] :> 1 @@ bag
        \/ \E m \in DOMAIN bag : bag' = [k \in DOMAIN bag \ {m} |-> bag[k]]
Inv == \A m \in DOMAIN bag : bag[m] = 1`);
  expect((await spec.prove()).verdict.kind).toBe("proved");
});

test("without a sample, the solver supplies the messages that lead to an error", async () => {
  const spec = specOf(network("[log |-> log]", false, "m.log[10] = 0"));
  expect(enumerate(spec.problem, 1000)).toEqual({ kind: "bad", steps: 11 });
  expect((await spec.prove(withoutSample)).verdict).toMatchObject({ trace: { states: { length: 12 } } });
});

/** Each of two nodes votes once, for one of 8 values. */
const votes = (body: string, decide: string, invariant: string): string => String.raw`VARIABLES msgs, d
Init == msgs = {} /\ d = 0
Vote == \E n \in 1..2, v \in 1..8 : (\A m \in msgs : m.n # n) /\ msgs' = msgs \cup {[n |-> n, v |-> v]} /\ d' = d
Quorum(b) == \E S \in SUBSET {m \in msgs : m.v >= b} : ${body}
Next == Vote \/ (msgs' = msgs /\ ${decide})
Inv == ${invariant}`;

const monotone = String.raw`Cardinality({m.n : m \in S}) >= 2`;
const exact = String.raw`{m.n : m \in S} = {1} /\ \E m \in S : m.v > 4`;

test.each([
  [monotone, "Quorum(1) /\\ d' = 1", "TRUE"],
  [monotone, "d' = 1 /\\ Quorum(1)", "TRUE"],
  [monotone, "~Quorum(1) /\\ d' = 1", "TRUE"],
  [monotone, "d' = IF Quorum(1) THEN 1 ELSE 0", "d = 1 => Quorum(1)"],
  [exact, "(\\A b \\in 1..2 : Quorum(b)) /\\ d' = 1", "TRUE"],
  [exact, "d' = IF Quorum(1) THEN 1 ELSE 0", "d = 1 => Quorum(1)"],
])("the circuit for subsets with %s in %s has the spec's steps", async (body, decide, invariant) => {
  const spec = specOf(votes(body, decide, invariant));
  expect({ kind: "safe", states: await compareSteps(spec) }).toEqual(enumerate(spec.problem, 1000));
});

test("an invariant over the subsets of the messages is proved, or refuted", async () => {
  const verdict = async (invariant: string): Promise<string> =>
    (await specOf(votes(monotone, "Quorum(1) /\\ d' = 1", invariant)).prove()).verdict.kind;
  expect(await verdict("d = 1 => Quorum(1)")).toBe("proved");
  expect(await verdict("Quorum(1) => d = 1")).toBe("violated");
});

/** Only reachability bounds the queue. */
const lock = String.raw`CONSTANT P
VARIABLES queue, waiting
Init == queue = <<>> /\ waiting = {}
Next == \/ \E p \in P \ waiting : queue' = Append(queue, p) /\ waiting' = waiting \cup {p}
        \/ queue # <<>> /\ queue' = Tail(queue) /\ waiting' = waiting \ {Head(queue)}`;
const processes = "CONSTANT P = {a, b, c}";
const briefWalks = { "domains.walks.min": 0.002, "domains.walks.max": 0.008, "domains.limits.rounds": 1 };

test("the domains of a sample have the symmetry of the spec", async () => {
  // the sample sees only the first process, whereas the initial state suggests a symmetry
  const spec = specOf(`${lock.replace("P \\ waiting", "{CHOOSE q \\in P : TRUE} \\ waiting")}\nInv == TRUE`, processes);
  const groups: number[] = [];
  const run: ClauseSearch["run"] = async (proof, _, symmetry) => {
    groups.push(proof.hasOpenDomains ? symmetry.groups.length : -1);
    return decided(proof.stopped());
  };
  await withTuning(briefWalks, () => withCircuits(spec, run));
  expect(groups).toEqual([1]);
});

test("walks from the sources of an overflow go on to further values", async () => {
  // the source stands for a rare state, which the first walks miss
  const spec = specOf(String.raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Next == (x < 3 /\ x' = x + 1 /\ y' = y) \/ (x = 7 /\ y # 9 /\ y' = y + 1 /\ x' = x)
Inv == TRUE`);
  const ranges: number[] = [];
  const run: ClauseSearch["run"] = async (proof, system) => {
    ranges.push(system().shapes[1].scalars.length);
    return ranges.length === 1 ? { kind: "overflow", from: [], sources: [[7, 0]] } : decided(proof.stopped());
  };
  await withTuning(briefWalks, () => withCircuits(spec, run));
  expect(ranges).toEqual([1, 10]);
});

test.each([
  ["Len(queue) < 4", "holds"],
  ["Len(queue) < 3", "violated"],
])("a search that takes long is joined by the enumeration: %s %s", async (invariant, kind) => {
  const run: ClauseSearch["run"] = async (proof) => {
    for (let i = 0; i < 100 && !(await proof.isOver()); i++) proof.machine.m.ground(i);
    return decided(proof.stopped());
  };
  const late = { ...briefWalks, "domains.enumeration.seconds.first": 0.001, "domains.enumeration.delay": 0 };
  const spec = specOf(`${lock}\nInv == ${invariant}`, processes);
  expect(verdictOf(await withTuning(late, () => withCircuits(spec, run, { needsOnlyCircuit: false }))).kind).toBe(kind);
});

test.each([
  ["n", "x, n", "x = 0 /\\ n = 0", "x' = (x + 1) % 100 /\\ n' = n + 1", "n >= x"],
  [
    "term",
    "msgs, term",
    "msgs = {} /\\ term = 0",
    "term' = term + 1 /\\ msgs' = msgs \\cup {term}",
    "term \\notin msgs",
  ],
  ["q", "x, q", "x = 0 /\\ q = <<>>", "x' = (x + 1) % 5 /\\ q' = Append(q, x)", "Len(q) >= x"],
  ["t", "t", "t = <<>>", "t' = <<t>>", "Len(t) < 2"],
])("the unbounded variable %s among %s is named without a search", async (name, variables, init, next, invariant) => {
  const spec = specOf(`VARIABLES ${variables}\nInit == ${init}\nNext == ${next}\nInv == ${invariant}`);
  const report = await withTuning(briefWalks, () => withCircuits(spec, () => expect.unreachable()));
  expect(verdictOf(report)).toMatchObject({
    detail: `${name} keeps growing; bound it with a guard in Next or a CONSTRAINT`,
  });
});

test("a bounded counter is not called unbounded when another variable outgrows the sample in one step", async () => {
  const spec = specOf(String.raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Next == (x < 12 /\ x' = x + 1 /\ y' = y) \/ (x = 12 /\ y' \in 1..30 /\ x' = x)
Inv == y > 0 => x > 5`);
  const ranges: number[][] = [];
  const run: ClauseSearch["run"] = async (proof, system) => {
    ranges.push(system().shapes.map(({ scalars }) => scalars.length));
    return decided(proof.stopped());
  };
  const small = { "domains.sample.maxLabels": 20, "domains.closing.first.terms": 1 };
  await withTuning(small, () => withCircuits(spec, run));
  expect(ranges).toEqual([[13, 31]]);
});
