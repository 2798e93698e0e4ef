// Explanations show stale reads and races between processes. Each behaviour is given as a script with the start of each
// step's label. The explanations number the states from 1, and a step has the number of the state that it leads to.
import { expect, test } from "vitest";
import { explained, scripted, section, specs } from "./explained.ts";

/** Two workers both check that payment k1 is not yet charged, and then both charge it. */
const doubleCharge = "Send(k1) Send(k1) Accept(w1 LockTimeout(k1) Check(w1) Accept(w2 Check(w2) Charge(w1) Charge(w2)";

test("the stale reads of a double charge are in the data flow, with the write between read and use", () => {
  const behaviour = scripted(specs, "Payments.tla", doubleCharge);
  const flow = section(behaviour, "Data flow").join("\n");
  for (const { step, worker, use } of [
    { step: 6, worker: "w1", use: 9 },
    { step: 8, worker: "w2", use: 10 },
  ])
    expect(flow).toContain(
      `${step} Check(${worker}) Payments.tla:68\nworker[${worker}].pc = "charge" (needed for state ${use})\n` +
        `computed from: worker[${worker}].key = k1, charges[k1] = 0`,
    );
  expect(section(behaviour, "Races")).toEqual([
    "8 Check(w2) reads charges[k1] = 0",
    "9 Charge(w1) writes charges[k1] = 1",
    '10 Charge(w2) uses the stale read, through worker[w2].pc = "charge"',
  ]);
});

test("a step that no guard or value depends on is not an enabling step", () => {
  const script = doubleCharge.replace("Check(w2)", "Send(k2) Check(w2)"); // step 8 is irrelevant
  const { guards } = explained(scripted(specs, "Payments.tla", script));
  expect(guards.enabling.map(({ state }) => state + 1)).toEqual([2, 3, 6, 9]);
});

test("a PlusCal queue shows its ABA problem", () => {
  const script = `P0 P1 P2 P3 P5 P6 C0(c1) C1(c1) C2(c1) C3(c1) C5(c1) C0(c2) C6(c1) C7(c1) P0 P1 P2 P3 P5
    C0(c1) C1(c2) P6 C1(c1) C2(c1) C3(c1) C5(c1) C6(c1) C2(c2) C3(c2)`;
  expect(section(scripted(specs, "MSQueue.tla", script), "Races")).toEqual([
    "22 C1(c2) reads tail = 2",
    "23 P6(p1) writes tail = 1",
    "30 C3(c2) uses the stale read, through ct[c2] = 2",
    "",
    "13 C0(c2) reads head = 1",
    "14 C6(c1) writes head = 2",
    "28 C6(c1) restores head = 1",
    "29 C2(c2) uses the stale read, through h[c2] = 1",
  ]);
});

const counter = String.raw`---- MODULE Counter ----
EXTENDS Naturals
VARIABLES x, t, at, done
Init == x = 0 /\ t = [p \in 1..2 |-> 0] /\ at = [p \in 1..2 |-> "idle"] /\ done = 0
Move(p, from, to) == at[p] = from /\ at' = [at EXCEPT ![p] = to]
Read(p) == Move(p, "idle", "read") /\ t' = [t EXCEPT ![p] = x] /\ UNCHANGED <<x, done>>
Write(p) == Move(p, "read", "idle") /\ x' = t[p] + 1 /\ done' = done + 1 /\ UNCHANGED t
Bump(p) == x' = x + 5 /\ UNCHANGED <<t, at, done>>
Retry(p) == x # t[p] /\ Move(p, "read", "idle") /\ done' = done + 2 /\ UNCHANGED <<x, t>>
Test(p) == x = 0 /\ Move(p, "idle", "tested") /\ UNCHANGED <<x, t, done>>
Wait(p) == Move(p, "tested", "ready") /\ UNCHANGED <<x, t, done>>
Act(p) == Move(p, "ready", "idle") /\ done' = done + 2 /\ UNCHANGED <<x, t>>
Next == \E p \in 1..2 : Read(p) \/ Write(p) \/ Bump(p) \/ Retry(p) \/ Test(p) \/ Wait(p) \/ Act(p)
Fine == done < 2 \/ x = 100
====`;

// A race is written as "location: read write use", with the numbers of these three steps.
test.each<[name: string, script: string, races: string[]]>([
  ["a lost update", "Read(1) Read(2) Write(1) Write(2)", ["x: 3 4 5"]],
  ["a check-then-act with a step in between", "Test(1) Wait(1) Bump(2) Act(1)", ["x: 2 4 5"]],
  ["no interleaving", "Read(1) Write(1) Read(2) Write(2)", []],
  ["a process's own write", "Test(1) Wait(1) Bump(1) Act(1)", []],
  ["a read that is validated", "Read(1) Bump(2) Retry(1)", []],
])("the races of %s, also behind an INSTANCE", (_, script, expected) => {
  const config = "INIT Init\nNEXT Next\nINVARIANT Fine";
  const outer =
    "---- MODULE MC ----\nVARIABLES x, t, at, done\nC == INSTANCE Counter\nInit == C!Init Next == C!Next Fine == C!Fine\n====";
  const files = { "Counter.tla": counter, "Counter.cfg": config, "MC.tla": outer, "MC.cfg": config };
  const direct = scripted(files, "Counter.tla", script);
  const instantiated = scripted(files, "MC.tla", script.replaceAll(/\S+/g, "C!$&"));
  for (const behaviour of [direct, instantiated]) {
    const { races } = explained(behaviour).guards;
    const found = races.map(({ place, read, write, use }) => `${place}: ${read + 1} ${write + 1} ${use + 1}`);
    expect(found).toEqual(expected);
  }
});

// Write moves `pc`, so it belongs to the reading process. Interrupt does not, so it races with the read.
test.each<[script: string, races: number]>([
  ["Read(1) Write(7) Use(1)", 0],
  ["Read(1) Interrupt(7) Use(1)", 1],
])("the steps that move a single program counter are one process: %s", (script, count) => {
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES pc, a, b
Init == pc = 0 /\ a = 1 /\ b = <<0>>
Read(i) == pc = 0 /\ pc' = 1 /\ b' = [b EXCEPT ![i] = a] /\ UNCHANGED a
Write(v) == pc = 1 /\ pc' = 2 /\ a' = v /\ UNCHANGED b
Interrupt(v) == a' = v /\ UNCHANGED <<pc, b>>
Use(i) == pc > 0 /\ pc' = 3 /\ b' = [b EXCEPT ![i] = @ + 1] /\ UNCHANGED a
Next == Read(1) \/ Write(7) \/ Interrupt(7) \/ Use(1)
Fine == b[1] < 2
====`;
  const files = { "M.tla": text, "M.cfg": "INIT Init\nNEXT Next\nINVARIANT Fine" };
  expect(explained(scripted(files, "M.tla", script)).guards.races).toHaveLength(count);
});
