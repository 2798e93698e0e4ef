// `a, b \in S` has one S, also if S is drawn at random.
import { expect, test } from "vitest";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { explore, memoryHost } from "../../src/index.ts";
import { bounded } from "../commands/portfolio/alone.ts";
import { module } from "../apps/cli/talus.ts";

const r = String.raw;
const symmetric = r`\A l \in x : <<l[2], l[1]>> \in x`;

test.each<[next: string, invariant: string]>([
  [r`x' = {<<a, b>> : a, b \in RandomSubset(2, 1..4)}`, symmetric],
  [r`x' = DOMAIN [a, b \in Some |-> 0]`, symmetric],
  [r`\E a, b \in RandomSubset(1, 1..4) : x' = {<<a, b>>}`, symmetric],
  [r`x' = IF \A a, b \in RandomSubset(1, 1..4) : a = b THEN {} ELSE {<<1, 2>>}`, "x = {}"],
])("%s", async (next, invariant) => {
  const text = module(
    "M",
    "EXTENDS Integers, Randomization",
    "VARIABLES x, n",
    "Some == RandomSubset(2, 1..(4 + 0 * n))",
    r`Init == x = {} /\ n = 0`,
    r`Next == n' = (n + 1) % 20 /\ ${next}`,
    `Inv == ${invariant}`,
  );
  const config = "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE";
  const model = readModel({ spec: "M.tla" }, memoryHost({ "M.tla": text, "M.cfg": config }));
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe("holds");
  expect((await bounded(model, { length: 1, workers: 1 })).verdict.kind).toBe("holds");
});

test("the set of a leading \\E of Next is drawn in each state", async () => {
  const text = module(
    "M",
    "EXTENDS Integers, FiniteSets, Randomization",
    "VARIABLES x, n",
    r`Init == x = {} /\ n = 0`,
    r`Next == \E a \in RandomSubset(2, 1..5) : x' = x \cup {a} /\ n' = (n + 1) % 50`,
    "Inv == Cardinality(x) <= 2",
  );
  const model = readModel(
    { spec: "M.tla" },
    memoryHost({ "M.tla": text, "M.cfg": "INIT Init NEXT Next INVARIANT Inv" }),
  );
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe("violated");
  expect((await bounded(model, { length: 3, workers: 1 })).verdict.kind).toBe("violated");
});
