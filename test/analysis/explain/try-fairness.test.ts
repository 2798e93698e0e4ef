// After a lasso, `check` tries further fairness conditions. Those that it reports must work when they are pasted.
import { expect, test } from "vitest";
import { check, memoryHost, readModel, toJson } from "../../../src/index.ts";

const courier = String.raw`---- MODULE Courier ----
EXTENDS Naturals, TLC
CONSTANT Node
VARIABLES net, beat, got, up
vars == <<net, beat, got, up>>
Init == net = {"ping", "parcel"} /\ beat = 0 /\ got = {} /\ up = TRUE
Crash == up /\ up' = FALSE /\ UNCHANGED <<net, beat, got>>
Restart == ~up /\ up' = TRUE /\ UNCHANGED <<net, beat, got>>
Lose == net' = {"ping"} /\ UNCHANGED <<beat, got, up>>
Count == beat' = beat + 2 /\ UNCHANGED <<net, got, up>>
Draw == beat' = RandomElement({0}) /\ UNCHANGED <<net, got, up>>
Sign == "receipt" \in net /\ got' = Node /\ UNCHANGED <<net, beat, up>>
OnPing(m) == m = "ping" /\ beat' = (beat + 1) % 2 /\ UNCHANGED <<net, got, up>>
OnParcel(n, m) == m = "parcel" /\ got' = got \union {n} /\ UNCHANGED <<net, beat, up>>
Take(n) == OnParcel(n, "parcel")
Deliver == \E m \in net : up /\ (OnPing(m) \/ \E n \in Node : OnParcel(n, m))
====`;

async function answerTo(next: string, fairness: readonly string[], constraints: readonly string[] = []) {
  const root = String.raw`---- MODULE M ----
EXTENDS Courier
I == INSTANCE Courier
Next == ${next}
Spec == ${["Init", "[][Next]_vars", ...fairness].map((conjunct) => `(${conjunct})`).join(" /\\ ")}
Arrives == \A n \in Node : <>(n \in got)
====`;
  const config = "SPECIFICATION Spec PROPERTY Arrives CONSTANT Node = {a, b} CHECK_DEADLOCK FALSE";
  const host = memoryHost({ "Courier.tla": courier, "M.tla": root, "M.cfg": config });
  return check(await readModel({ spec: "M.tla", constraints }, host), { engines: ["explore"], workers: 1 });
}

const parcel = (kind: string, prefix = ""): string =>
  String.raw`\A n \in Node : ${kind}_vars(\E m \in net : up /\ ${prefix}OnParcel(n, m))`;

test.each<[next: string, fairness: string[], conditions: string[]]>([
  ["Crash \\/ Restart \\/ Deliver", ["SF_vars(Deliver)", "WF_vars(Restart)"], [parcel("SF")]],
  ["Crash \\/ Restart \\/ Deliver", ["SF_vars(Deliver)"], ["WF_vars(Restart)", parcel("SF")]],
  ["I!Deliver", ["WF_vars(Next)"], [parcel("WF", "I!")]],
  ["\\E n \\in Node : Take(n)", [], ["WF_vars(Next)"]],
])("%s under %j needs %j", async (next, fairness, conditions) => {
  const { verdict, details } = await answerTo(next, fairness);
  expect(verdict.kind).toBe("violated");
  expect(details.fairnessTrial).toEqual({ kind: "holds", conditions, within: [] });
  expect((await answerTo(next, [...fairness, ...conditions])).verdict.kind).toBe("holds");
});

test("an unreachable goal is reported with the dead action", async () => {
  expect(toJson(await answerTo("Crash \\/ Sign", ["WF_vars(Sign)"]))).toMatchObject({
    fairnessTrial: { kind: "unreachable", goal: "a \\in got", deadActions: ["Sign"] },
  });
});

test.each<[reason: string, next: string, fairness: string[], constraints: string[]]>([
  ["the parcel may be lost", "Lose \\/ Deliver", [], []],
  ["no behaviour would be fair", "Deliver", ["WF_vars(Next)"], ["got = {}"]],
  ["the search cannot finish", "(got = Node /\\ Count) \\/ Deliver", ["WF_vars(Next)"], []],
  ["the search is a sample", "Draw \\/ Deliver", [], []],
])("no condition is said to suffice if %s", async (_, next, fairness, constraints) => {
  const { verdict, details } = await answerTo(next, fairness, constraints);
  expect(verdict.kind).toBe("violated");
  expect(details.fairnessTrial?.kind).not.toBe("holds");
});

test.each([
  [99, "holds"],
  [20, undefined],
])("the safety part of the property counts: x < %i", async (limit, kind) => {
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 30
P == <>(x = 1) /\ [](x < ${limit})
====`;
  const model = await readModel({ spec: "M.tla", properties: ["P"] }, memoryHost({ "M.tla": text }));
  const { verdict, details } = await check(model, { engines: ["bounded"], length: 2 });
  expect(verdict).toMatchObject({ of: "liveness" });
  expect(details.fairnessTrial?.kind).toBe(kind);
});
