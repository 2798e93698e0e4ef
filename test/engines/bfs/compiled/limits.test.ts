// Compiling is optional, so it must not cost an answer that the interpreter has.
import { expect, onTestFinished, test, vi } from "vitest";
import { constantVector } from "../../../../encodings/bits/vector.ts";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { Kernel, kernelCode } from "../../../../src/engines/bfs/compiled/kernel.ts";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import { abandonAfter, Budget } from "../../../../src/runtime/index.ts";
import { type StepProgress, silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { withTuning } from "../../../override-tuning.ts";
import { plainOptions } from "../plain-options.ts";
import { compiledSearch, expectSameSearch, visible } from "./same-search.ts";

const model = (text: string, config = ""): Problem =>
  problemOf(
    `---- MODULE Spec ----\nEXTENDS Integers, FiniteSets, Sequences, TLC\n${text}\n====`,
    `INIT Init NEXT Next ${config}`,
  );

const forever = String.raw`(\A i \in 1..10000 : \A j \in 1..10000 : \A k \in 1..10000 : i + j + k > x)`;

// The search ends in the branch `y = 1`, before it gets deep in the branch `y = 0`.
test.each([
  ["a violation", "x < 2", "TRUE", "violated"],
  ["a deadlock", "TRUE", "x < 2", "deadlock"],
  ["an error", "TRUE", String.raw`1 \div (2 - x) >= 0`, "evaluation-error"],
])("the walks do not stall in a state beyond %s", async (_, invariant, guard, kind) => {
  const problem = model(
    String.raw`VARIABLES x, y
Init == x = 0 /\ y \in {0, 1}
Next == (y = 1 => ${guard}) /\ (x = 5 => ${forever}) /\ x' = x + 1 /\ y' = y
Inv == y = 1 => ${invariant}`,
    "INVARIANT Inv",
  );
  const overrides = { "compiled.encoding.maxPart": 1, "budgets.speculation": 0.01 };
  const result = await abandonAfter({ taskSeconds: 2 }, () => compiledSearch(problem, {}, overrides));
  expect(result?.findings).toMatchObject([{ kind }]);
});

test("the walks do not square an integer forever beyond a violation", async () => {
  const problem = model(
    String.raw`VARIABLES hour, cells
Init == hour = 0 /\ cells = 3
Next == \E v \in 1..2 : hour' = hour + 1 /\ cells' = IF hour >= 6 THEN cells * cells * v + 1 ELSE cells
OnTime == hour < 6`,
    "INVARIANT OnTime",
  );
  const result = await abandonAfter({ taskSeconds: 2 }, () =>
    compiledSearch(problem, {}, { "compiled.walks.min": 0.15 }),
  );
  expect(result?.findings).toMatchObject([{ kind: "violated" }]);
});

test("the bits of a huge integer count as work", () => {
  expect(abandonAfter(0.1, () => constantVector(1n << 500_000n))).toBeUndefined();
});

test("an interpreted invariant does not stall in a candidate that follows an error", async () => {
  const problem = model(
    String.raw`VARIABLE x
Init == x \in {0, 1}
Next == x < 2 /\ x' = x + 2
Inv == x = 3 => ${forever}
Avoids == [][x' # 2]_x`,
    "INVARIANT Inv PROPERTY Avoids",
  );
  const overrides = { "compiled.encoding.maxInvariant": 0, "budgets.speculation": 0.01 };
  const result = await abandonAfter({ taskSeconds: 2 }, () => compiledSearch(problem, {}, overrides));
  expect(result?.findings).toMatchObject([{ kind: "violated", property: "Avoids" }]);
});

const wide = (config = "") =>
  model(
    String.raw`VARIABLES p, level
Levels(q) == [b \in 1..6 |-> (q \div b + q * b) % 7]
Init == p = 0 /\ level = Levels(0)
Next == \E q \in 0..59 : p' = q /\ level' = Levels(q)
Returns == []<>(p = 0)`,
    config,
  );

test.each([
  [1, "", 40_000],
  [8, "", 40_000],
  [1, "", 1],
  [8, "PROPERTY Returns", 40_000],
])("a batch with too many steps is split: %i workers %s", async (workers, config, bytes) => {
  const expand = vi.spyOn(Kernel.prototype, "expand");
  onTestFinished(() => expand.mockRestore());
  const overrides = { "compiled.stepBytes.max": bytes, "compiled.walks.min": 0.05 };
  expect(await expectSameSearch(wide(config), { workers }, "", overrides)).toBe(60);
  if (workers === 1) expect(expand.mock.results.map(({ value }) => value)).toContain(null);
});

test("the kernel's allocator fails where its addresses would wrap around", () => {
  const { Instance } = Reflect.get(globalThis, "WebAssembly");
  const { allocateCircuit } = new Instance(kernelCode()).exports;
  const addresses = [1, 2, 3, 4].map(() => allocateCircuit(9e8) >>> 0);
  expect(addresses).toEqual(addresses.toSorted((a, b) => a - b));
  expect(() => allocateCircuit(9e8)).toThrow();
});

const dials = model(String.raw`VARIABLE c
Init == c = [i \in 1..5 |-> 0]
Next == \E i \in 1..5 : c' = [c EXCEPT ![i] = (@ + 1) % 6]`);

test("the interpreter answers if the compiled search outgrows the memory", async () => {
  const bytes = vi.spyOn(Kernel.prototype, "bytes", "get").mockReturnValue(2 ** 30);
  onTestFinished(() => bytes.mockRestore());
  const onObstacles = vi.fn();
  const options = {
    ...plainOptions,
    budget: new Budget({ memoryBytes: 2 ** 28 }),
    compile: "always",
    onObstacles,
  } as const;
  const result = await withTuning({ "scheduler.slice": 0.002 }, () => explore(dials, options, silentReporter));
  expect(visible(result)).toEqual(visible(await explore(dials, plainOptions, silentReporter)));
  expect(onObstacles.mock.calls).toMatchObject([[[{ reason: "compiling needs too much memory" }]]]);
});

test("the sample of the cross-check does not depend on the number of workers", async () => {
  const overrides = { "compiled.crossCheck.oneIn": 100_000, "compiled.crossCheck.share": 0.5 };
  const sampleOf = async (workers: number) =>
    (await compiledSearch(dials, { workers, eagerThreads: false }, overrides)).stats.comparedStates;
  const alone = await sampleOf(1);
  expect(alone).toBeGreaterThan(50);
  expect(await sampleOf(16)).toBe(alone);
});

test("a costly constant does not keep an interpreted invariant from holding", async () => {
  const problem = model(
    String.raw`VARIABLE x
Top == Cardinality({S \in SUBSET (1..12) : Cardinality(S) \in {11}})
Init == x = 0
Next == x' = (x + 1) % 12
Inv == x < Top`,
    "INVARIANT Inv",
  );
  const overrides = { "compiled.encoding.maxInvariant": 0, "budgets.speculation": 0.001 };
  expect(await expectSameSearch(problem, {}, "", overrides)).toBe(12);
});

test("a compiled search that has outgrown the memory leaves its depth to an interpreter that is interrupted", async () => {
  const [interrupt, reached] = [new AbortController(), { depth: 0 }];
  const bytes = vi.spyOn(Kernel.prototype, "bytes", "get").mockImplementation(() => (reached.depth < 12 ? 0 : 2 ** 30));
  onTestFinished(() => bytes.mockRestore());
  const reporter = { ...silentReporter, step: ({ depth }: StepProgress) => void Object.assign(reached, { depth }) };
  const budget = new Budget({ memoryBytes: 2 ** 28, signal: interrupt.signal });
  const options = { ...plainOptions, budget, compile: "always", onObstacles: () => interrupt.abort() } as const;
  const { findings } = await withTuning({ "scheduler.slice": 0.002 }, () => explore(dials, options, reporter));
  expect(findings).toMatchObject([{ kind: "unknown", reason: "interrupted" }]);
  expect(findings[0]).toHaveProperty(
    "depth",
    expect.toSatisfy((depth: number) => depth >= 12),
  );
});
