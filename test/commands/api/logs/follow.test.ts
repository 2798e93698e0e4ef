// The library's `follow`, which validates a run step by step.
import { expect, test } from "vitest";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { follow, type Step } from "../../../../src/commands/api/index.ts";

const spec = [
  "---- MODULE Spec ----",
  "EXTENDS Integers",
  "VARIABLES x, y",
  "Init == x = 0 /\\ y = 0",
  "Up(n) == x' = x + n /\\ UNCHANGED y",
  "Copy == x > 2 /\\ y' = x /\\ UNCHANGED x",
  "Next == Copy \\/ \\E n \\in 1..2 : Up(n)",
  "====",
].join("\n");
const modelOf = (text: string) => readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": text }));

test("a rejected step leaves the state unchanged", () => {
  const run = follow(modelOf(spec));
  expect(run.accepts({ action: "Copy" })).toMatchObject({ accepted: false, reason: "Copy is not enabled" });
  expect(run.accepts({ action: "Up" })).toEqual({ accepted: true });
  expect(run.accepts({ x: 3 })).toEqual({ accepted: true }); // so the step before was Up(1) or Up(2)
  expect(run.accepts({ y: 4 })).toMatchObject({ accepted: false });
  expect(run.accepts({ y: 3 })).toEqual({ accepted: true });
  expect(run.behaviour().states.map((s) => s.values.join())).toHaveLength(4);
  expect(run.behaviour().states.at(-1)?.values).toEqual([3, 3]);
});

test("an invalid model rejects every step, and says why", () => {
  const run = follow(modelOf(spec.replace("x > 2", "z > 2")));
  expect(run.accepts({ x: 1 })).toEqual({
    accepted: false,
    reason: "the model is invalid: unknown name 'z'",
    refusal: null,
  });
  expect(run.behaviour().states).toEqual([]);
});

test("the unlogged steps that a line needs are found among many", () => {
  const counters = [
    "---- MODULE Spec ----",
    "EXTENDS Integers",
    "VARIABLE count",
    "Init == count = [p \\in 1..20 |-> 0]",
    "Up(p) == count' = [count EXCEPT ![p] = @ + 1]",
    "Stop(p) == count[p] = 4 /\\ count' = [count EXCEPT ![p] = 0]",
    "Next == \\E p \\in 1..20 : Up(p) \\/ Stop(p)",
    "====",
  ].join("\n");
  const steps: readonly Step[] = [
    { action: "Stop", arguments: [7] },
    { action: "Stop", arguments: { p: 12 } },
    { count: { 3: 4 } },
  ];
  // Keeping every matching state exceeds the limit.
  const exhaustive = follow(modelOf(counters), { unlogged: 4, most: 500 });
  expect(exhaustive.accepts(steps[0])).toMatchObject({
    accepted: false,
    reason: expect.stringMatching(/^more than 5\d\d states/),
  });
  // A beam search keeps only the states that concern the line's process.
  const beam = follow(modelOf(counters), { unlogged: 4, width: 50 });
  expect(steps.map((step) => beam.accepts(step).accepted)).toEqual([true, true, true]);
  // The initial state, twice four Ups and a Stop, and four more Ups.
  expect(beam.behaviour().states).toHaveLength(1 + 5 + 5 + 4);
  expect(beam.accepts({ action: "Stop", arguments: [21] })).toMatchObject({ accepted: false });
});
