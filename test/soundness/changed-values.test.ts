// IsFiniteSet and BagIn have the values that their definitions give, in every engine.
import { describe, expect, test } from "vitest";
import { check, explore } from "../../src/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;

const lines = [
  "INSTANCE Bags",
  "Ext == INSTANCE FiniteSetsExt",
  "VARIABLE active",
  "Init == active = {}",
  r`Next == \E w \in {"a", "b"} : active' = active \cup {w}`,
];

test("a random subset of an empty set that is built from Nat is empty", async () => {
  const assumption = r`ASSUME RandomSubset(1, Nat \X {}) = RandomSubset(1, [Nat -> [a : Nat, b : {}]])`;
  const model = modelOfLines([...lines, "INSTANCE Randomization", assumption], "INIT Init NEXT Next");
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe("holds");
});

describe.each([
  ["explore", explore, {}],
  ["the bounded search", check, { engines: ["bounded"], length: 2 }],
] as const)("%s", (_, command, options) => {
  test.each([
    ["IsFiniteSet([active -> Nat]) <=> active = {}", "holds"],
    [r`~IsFiniteSet(active \X Nat)`, "violated"],
    ["IsFiniteSet([Nat -> active]) <=> Cardinality(active) < 2", "holds"],
    ["Ext!kSubset(0, Nat) = {{}}", "holds"],
    [r`BagIn("a", [w \in active |-> 0]) <=> "a" \in active`, "holds"],
  ])("%s: %s", async (invariant, kind) => {
    const model = modelOfLines([...lines, `Inv == ${invariant}`], "INIT Init NEXT Next INVARIANT Inv");
    expect((await command(model, { ...options, workers: 1 })).verdict.kind).toBe(kind);
  });
});
