// The frame rule decides an obligation without a query only if every step of its column keeps the conjunct's variables.
import { expect, test } from "vitest";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { induct, memoryHost } from "../../../src/index.ts";

const r = String.raw;

async function inductionOf(text: string) {
  const host = memoryHost({
    "Spec.tla": `---- MODULE Spec ----\nEXTENDS Naturals\nVARIABLES x, y\n${text}\n====`,
    "Inner.tla": "---- MODULE Inner ----\nVARIABLES a, b\nKeep == UNCHANGED a /\\ b' = 1\n====",
    "Spec.cfg": "INIT Init NEXT Next",
  });
  return induct(readModel({ spec: "Spec.tla" }, host), { candidate: ["Inv"], workers: 1, advice: "none" });
}

test("a pigeonhole lemma needs no query under an action that keeps its variable", async () => {
  const { verdict, details } = await inductionOf(r`Init == x = [g \in 1..14 |-> 1] /\ y = 0
Tick == y' = (y + 1) % 4 /\ UNCHANGED x
Next == Tick \/ \E s \in 1..13 : x' = [g \in 1..14 |-> s] /\ UNCHANGED y
Shared == \E g, h \in 1..14 : g # h /\ x[g] = x[h]
Inv == x \in [1..14 -> 1..13] /\ y \in 0..3 /\ Shared`);
  const framed = details.induction?.obligations.find((o) => o.action === "Tick" && o.conjunct.name === "Shared");
  expect([verdict.kind, framed?.seconds, framed?.support]).toEqual(["proved", 0, []]);
});

test.each([
  r`A == y' = 1 /\ (UNCHANGED x \/ x' = 1)`,
  r`A == y' = 1 /\ IF y = 1 THEN x' = 1 ELSE UNCHANGED x`,
  r`A == y' = 1 /\ CASE y = 0 -> x' = x [] OTHER -> x' = 1`,
  r`A == x' = y /\ y' = y`,
  r`A == x' = 1 /\ y' = 1 /\ UNCHANGED (x * 0)`,
  r`A == x' = 1 /\ y' = 1 /\ (y = 5 => UNCHANGED x)`,
  r`K == UNCHANGED <<x, y>> A == x' = 1 /\ y' = 1 /\ ENABLED K`,
  r`K == UNCHANGED <<x, y>> S == x' = 1 /\ y' = 1 A == K \cdot S`,
  r`K(v) == UNCHANGED v A == K(y) /\ x' = 1`,
  r`I == INSTANCE Inner WITH a <- y, b <- x A == I!Keep`,
  r`B == LET K == x' = 1 /\ y' = 1 IN K K == UNCHANGED <<x, y>> A == K \/ B`,
])("the step of %s may change x", async (action) => {
  const { verdict } = await inductionOf(r`${action}
Init == x = 0 /\ y = 0
Next == A \/ UNCHANGED <<x, y>>
Inv == x \in 0..1 /\ y \in 0..1 /\ x = 0`);
  expect(verdict.kind).toBe("violated");
});
