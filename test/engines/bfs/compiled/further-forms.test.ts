import { expect, test, vi } from "vitest";
import type { CircuitSample } from "../../../../src/core/trace/hint-path.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { actions, checks, inits, modelWith } from "./further-forms.ts";
import { compiledSearch, expectSameSearch, visible } from "./same-search.ts";

/** A slot becomes wide with its fifth integer. */
const narrow = { "compiled.maxLabels": 4 };
const counting = "PrintT in a guard";

test.each(Object.keys(actions))("the kernel expands states with %s", async (name) => {
  const { problem, text } = modelWith([name, "a checksum"], []);
  const byKernel = await expectSameSearch(problem, { depth: 4 }, text, narrow);
  // a set could be taken for digits, so the interpreter answers
  // and a constant prints only once, so no attempt may be discarded
  expect(byKernel > 0).toBe(name !== "an integer that becomes a set" && name !== "a constant that prints");
});

test.each(Object.keys(checks))("the kernel expands states under %s", async (name) => {
  const { problem, text } = modelWith(["a checksum", "a function of integers"], [name]);
  const byKernel = await expectSameSearch(problem, { depth: 5 }, text, narrow);
  expect(byKernel > 0).toBe(name !== "a bound that excludes Init" && name !== "a bound that warns");
});

test.each([
  [["a constraint", "an invariant that prints"], 1],
  [["a bound on the level", "an invariant that prints"], 1],
  [["a constraint", "an invariant that prints"], 0],
])("an invariant prints for each step to an excluded state: %j %i", async (names, maxInvariant) => {
  const { problem, text } = modelWith(["a checksum", "choices below a guard", counting], names);
  await expectSameSearch(problem, { depth: 5 }, text, { "compiled.encoding.maxInvariant": maxInvariant });
});

test.each(inits)("Init may draw and print: %s", async (init) => {
  const { problem, text } = modelWith(["a checksum"], ["an invariant that prints its violation"], init);
  expect(await expectSameSearch(problem, {}, text)).toBeGreaterThan(0);
});

test("a constant that prints in Init keeps its line", async () => {
  const { problem, text } = modelWith(["a checksum"], [], "n = Loud");
  expect(await expectSameSearch(problem, { depth: 3 }, text)).toBe(0);
});

test("an overriding definition that prints is no constant, and so no obstacle", async () => {
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers, TLC
CONSTANT Step
VARIABLE x
Loud == Print("step", 2)
Init == x = 0
Next == x < 9 /\ x' = x + (IF x % 4 = 1 THEN Step ELSE 1)
====`;
  const problem = problemOf(spec, "CONSTANT Step <- Loud INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  expect(await expectSameSearch(problem)).toBeGreaterThan(0);
});

test.each([
  ["is costly", String.raw`Cardinality({s \in SUBSET (1..TLCGet("level")) : Cardinality(s) \in {1}}) < 100`],
  ["has no value", String.raw`12 \div (12 - TLCGet("level")) > 0`],
])("a bound that %s at levels that the search never reaches is no obstacle", async (_, bound) => {
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers, FiniteSets, TLC
VARIABLE x
Init == x = 0
Next == x < 3 /\ x' = x + 1
Bound == ${bound}
====`;
  const problem = problemOf(spec, "INIT Init NEXT Next CHECK_DEADLOCK FALSE CONSTRAINT Bound");
  expect(await expectSameSearch(problem)).toBeGreaterThan(0);
});

test("a sample spares a later search its stale circuits, and has the wide positions", async () => {
  const { problem } = modelWith(["a checksum", "a copy"], []);
  const search = (sample?: CircuitSample) => compiledSearch(problem, { depth: 6, sample, keepsSample: true }, narrow);
  const first = await search();
  const second = await search(first.details.search.sample);
  expect(visible(second)).toEqual(visible(first));
  expect(first.details.search.sample?.wide).toEqual(expect.arrayContaining([[0], [1, null]]));
  expect([second.stats.circuits, second.stats.trappedStates]).toEqual([1, 0]);
});

test.each<[string, (sample: CircuitSample) => Partial<CircuitSample>]>([
  ["other variables", () => ({ variables: ["n", "f", "s"] })],
  ["another first state", ({ states }) => ({ states: states.slice(1) })],
  ["short states", ({ states }) => ({ states: [...states, [1]] })],
  ["values of other kinds", ({ states }) => ({ states: [...states, ["x", 3, ["set", [true]]], [false, "y", 0]] })],
  ["states that violate the invariant", ({ states }) => ({ states: [states[0], [-5, ...states[0].slice(1)]] })],
  ["too many values", ({ states: [one] }) => ({ states: [one, ...[..."abcdefghij"].map((s) => one.with(0, s))] })],
  ["a function in a wide position", () => ({ wide: [[1], [7, "x"]] })],
])("a sample with %s changes nothing", async (_, spoil) => {
  const { problem } = modelWith(["a checksum"], ["an action property on integers"]);
  const onObstacles = vi.fn();
  const first = await compiledSearch(problem, { depth: 4, keepsSample: true }, narrow);
  const sample = first.details.search.sample ?? expect.unreachable();
  const second = await compiledSearch(
    problem,
    { depth: 4, sample: { ...sample, ...spoil(sample) }, onObstacles },
    narrow,
  );
  expect(visible(second)).toEqual(visible(first));
  expect([second.stats.compiledStates > 0, onObstacles.mock.calls]).toEqual([true, []]);
});

test.each([
  String.raw`LET g == [i \in 1..2 |-> IF i = 2 /\ Rare THEN Print("rare", 0) ELSE c[i]] IN g[1] >= 0`,
  String.raw`[i \in 1..2 |-> IF i = 2 /\ Rare THEN Print("rare", 0) ELSE c[i]][1] >= 0`,
  String.raw`LET g == [i \in 1..2 |-> [c EXCEPT ![IF i = 2 /\ Rare THEN 9 ELSE 1] = 0]] IN g[1][2] >= 0`,
  String.raw`[i \in 1..2 |-> [c EXCEPT ![IF i = 2 /\ Rare THEN 9 ELSE 1] = 0]][1][2] >= 0`,
])("a rare state prints or warns at a key that is not read: %s", async (guard) => {
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers, TLC
VARIABLE c
Init == c = [i \in 1..3 |-> 0]
Rare == c = <<3, 2, 1>>
Next == \E j \in 1..3 : c[j] < 3 /\ (${guard}) /\ c' = [c EXCEPT ![j] = @ + 1]
====`;
  const problem = problemOf(spec, "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  expect(await expectSameSearch(problem, {}, spec, { "compiled.crossCheck.oneIn": 1e6 })).toBeGreaterThan(0);
});
