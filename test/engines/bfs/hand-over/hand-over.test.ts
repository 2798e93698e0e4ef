import { expect, onTestFinished, test, vi } from "vitest";
import { BreadthFirstSearch } from "../../../../src/engines/bfs/breadth-first-search.ts";
import { StepEncoder } from "../../../../src/engines/bfs/compiled/circuit/encode-steps.ts";
import { Compiler } from "../../../../src/engines/bfs/compiled/compiler.ts";
import { AttemptSchedule } from "../../../../src/engines/bfs/hand-over/attempt-schedule.ts";
import { DiskFolder } from "../../../../src/engines/bfs/disk/disk-folder.node.ts";
import type { ExploreOptions } from "../../../../src/engines/bfs/explore-options.ts";
import { Budget, spend, ticksPerSecond } from "../../../../src/runtime/index.ts";
import { ThreadGrant } from "../../../../src/runtime/thread-grant.ts";
import type { GoesOn } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { temporaryFolder } from "../../../temporary-folder.ts";
import { visible } from "../compiled/same-search.ts";
import { counters, early, interpreted, search, startIdleHelper, textOfCounters } from "./counters.ts";

test("the compiled search takes over, and nothing is reported twice", async () => {
  const [onInitialStates, tell] = [vi.fn(), vi.fn()];
  const auto = await search(counters(), { onInitialStates, bound: { steps: 3, tell } });
  const alone = await interpreted(counters());
  expect(visible(auto.result)).toEqual(visible(alone.result));
  expect(auto.byKernel).toBeGreaterThan(40_000);
  expect(auto.work).toBeLessThan(alone.work / 2);
  expect([onInitialStates.mock.calls, tell.mock.calls.length]).toEqual([[[1]], 1]);
  const levels = ({ progress }: typeof auto) =>
    progress.filter(({ done }) => done).map(({ depth, states }) => [depth, states]);
  expect(levels(auto)).toEqual(levels(alone));
  const counts = auto.progress.map(({ states }) => states?.distinct ?? 0);
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect([auto.progress[0].search, auto.progress.at(-1)?.search]).toEqual([undefined, "compiled"]);
});

test("the interpreter is dropped when the compiled search has caught up", async () => {
  const abandon = vi.spyOn(BreadthFirstSearch.prototype, "abandon");
  onTestFinished(() => abandon.mockRestore());
  const dropped: number[] = [];
  await search(counters(), { onStep: (one) => one.search === "compiled" && dropped.push(abandon.mock.calls.length) });
  expect(new Set(dropped)).toEqual(new Set([1]));
});

test("an attempt that spends its budget is repeated after four times the work, and all stay within a fifth", async () => {
  const { begin } = AttemptSchedule.prototype;
  const starts: number[] = [];
  vi.spyOn(AttemptSchedule.prototype, "begin").mockImplementation(function (this: AttemptSchedule, interpreter, init) {
    starts.push(interpreter.expansion.seconds);
    return begin.call(this, interpreter, init);
  });
  // no encoding ever ends
  vi.spyOn(Compiler.prototype, "compile").mockImplementation(async () => spend(ticksPerSecond / 1000));
  onTestFinished(() => void vi.restoreAllMocks());
  const overrides = { ...early, "compiled.attempt.delay": 0.002, "compiled.attempt.minBudget": 0.003 };
  const [auto, alone] = [await search(counters(), {}, overrides), await interpreted(counters())];
  expect(visible(auto.result)).toEqual(visible(alone.result));
  expect(starts.length).toBeGreaterThan(1);
  expect(starts.slice(1).filter((work, i) => work < 4 * starts[i])).toEqual([]);
  expect(auto.work / alone.work).toBeLessThan(1.35);
});

test("an attempt that has a circuit gets more than its share, so that the circuit is not lost", async () => {
  const { compile } = Compiler.prototype;
  // as if the first circuit were stale, and had to be replaced
  vi.spyOn(Compiler.prototype, "compile").mockImplementation(async function (this: Compiler, ...args) {
    await compile.apply(this, args);
    if (this.circuits === 1) spend(0.035 * ticksPerSecond);
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const { byKernel } = await search(counters(), {}, { ...early, "compiled.attempt.share": 0.03 });
  expect(byKernel).toBeGreaterThan(40_000);
});

test.each([
  [16, true, 0],
  [2, true, 0],
  [4, false, 3],
])("with %i workers, and a circuit: %s, the interpreter starts %i helpers", async (workers, hasCircuit, helpers) => {
  vi.stubEnv("TALUS_MAX_THREADS", "16");
  if (!hasCircuit) vi.stubGlobal("WebAssembly", undefined);
  onTestFinished(() => void vi.unstubAllEnvs().unstubAllGlobals());
  const startHelper = vi.fn(startIdleHelper);
  const overrides = { ...early, "compiled.attempt.delay": 0.1, "compiled.alone": 16 };
  const { byKernel = 0 } = await search(counters(), { workers, startHelper }, overrides);
  expect([startHelper.mock.calls.length, byKernel > 0]).toEqual([helpers, hasCircuit]);
});

test("in a portfolio, compiling does not wait for the end of a shared level", async () => {
  // the levels have 1, 35, 1,225 and 42,875 states
  const next = String.raw`Next == n < 3 /\ n' = n + 1 /\ \E d \in 1..35 : c' = [c EXCEPT ![n + 1] = d]`;
  const options = { workers: 2, startHelper: startIdleHelper, grant: new ThreadGrant(), secondsAlone: 0 };
  const { progress, byKernel } = await search(counters(next, "NEXT Next"), options);
  const byInterpreter = progress.filter((one) => one.search === undefined).map(({ states }) => states?.distinct ?? 0);
  expect(Math.max(...byInterpreter)).toBeLessThan(2000);
  expect(byKernel).toBeGreaterThan(40_000);
});

test("work between levels, which the interpreter would do as well, does not use up the budget", async () => {
  const bound = { steps: 15, tell: () => spend(100 * ticksPerSecond) };
  const { byKernel } = await search(counters(), { bound });
  expect(byKernel).toBeGreaterThan(40_000);
});

test("a short search does not compile", async () => {
  const [auto, alone] = [await search(counters(), { depth: 8 }, {}), await interpreted(counters(), { depth: 8 })];
  expect([auto.byKernel, auto.work]).toEqual([undefined, expect.closeTo(alone.work, 3)]);
});

test("a search in which every state traps costs only its share", async () => {
  const problem = counters(String.raw`Next == (\A i \in {c[1]} : Raise \/ FALSE) /\ n' = n`, "NEXT Next");
  const [auto, alone] = [await search(problem), await interpreted(problem)];
  expect(visible(auto.result)).toEqual(visible(alone.result));
  expect(auto.byKernel).toBeUndefined();
  expect(auto.obstacles).toMatchObject([{ reason: expect.stringMatching(/^most states are interpreted/) }]);
  expect(auto.work / alone.work).toBeGreaterThan(1.02);
  expect(auto.work / alone.work).toBeLessThan(1.5);
});

test("a compiled search that is still behind after its share of the time limit is given up", async () => {
  const overrides = { ...early, "scheduler.slice": 0.002 };
  const timed = () => search(counters(), { budget: new Budget({ timeoutSeconds: 1000 }) }, overrides);
  const compiled = await timed();
  // a quarter of the time passes when the walks begin
  const compile = vi.spyOn(Compiler.prototype, "compile");
  vi.spyOn(Budget.prototype, "millisecondsLeft").mockImplementation(() =>
    compile.mock.calls.length > 0 ? 7.5e5 : 1e6,
  );
  onTestFinished(() => void vi.restoreAllMocks());
  const givenUp = await timed();
  expect([compiled.byKernel, givenUp.byKernel]).toEqual([expect.any(Number), undefined]);
  expect([compiled.obstacles, givenUp.obstacles]).toMatchObject([
    [],
    [{ remedy: expect.stringContaining("time limit") }],
  ]);
  expect(visible(givenUp.result)).toEqual(visible(compiled.result));
});

test("a set-up that has come far gets a second share of the time limit", async () => {
  // a quarter of the time passes when the last of the six instances of Next is encoded
  const encode = vi.spyOn(StepEncoder.prototype, "encode");
  vi.spyOn(Budget.prototype, "millisecondsLeft").mockImplementation(() => (encode.mock.calls.length > 5 ? 7.5e5 : 1e6));
  onTestFinished(() => void vi.restoreAllMocks());
  const problem = counters(
    String.raw`Next == \E i \in 1..6 : c[i] < 5 /\ c' = [c EXCEPT ![i] = @ + 1] /\ n' = n`,
    "NEXT Next",
  );
  const { byKernel } = await search(problem, { budget: new Budget({ timeoutSeconds: 1000 }) });
  expect([encode.mock.calls.length > 5, byKernel]).toEqual([true, expect.any(Number)]);
});

test("the interpreter pauses within a long level", async () => {
  const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers
VARIABLES a, b, c, d
Init == a \in 1..15 /\ b \in 1..15 /\ c \in 1..15 /\ d = 1
Next == \E i, j \in 1..15 : a + i > b + j /\ a' = i /\ b' = j /\ UNCHANGED <<c, d>>
====`;
  const problem = problemOf(spec, "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  const { result, byKernel } = await search(problem, {}, { ...early, "scheduler.slice": 0.002 });
  expect([result.stats.searchDepth, byKernel]).toEqual([1, 15 ** 3]);
});

test("where a variable outgrows the circuit, the interpreter goes on, or the search starts again with digits", async () => {
  const problem = counters(
    String.raw`Next == Raise /\ n' = IF c[1] + c[2] + c[3] + c[4] > 18 THEN 6 * c[5] + c[6] ELSE 0`,
    "NEXT Next",
  );
  const outgrown = { ...early, "compiled.maxLabels": 20, "compiled.walks.maxSteps": 1 };
  const auto = await search(problem, {}, { ...outgrown, "compiled.digits.restarts": 0 });
  expect(visible(auto.result)).toEqual(visible((await interpreted(problem)).result));
  expect(auto.obstacles).toMatchObject([{ reason: "n has too many values" }]);
  const restarted = await search(problem, {}, outgrown);
  expect(visible(restarted.result)).toEqual(visible(auto.result));
  expect([restarted.obstacles, restarted.byKernel]).toEqual([[], expect.any(Number)]);
  for (const { progress } of [auto, restarted]) {
    const levels = progress.filter(({ done }) => done).map(({ depth }) => depth);
    expect(levels).toEqual([...new Set(levels)]);
  }
});

test("each violated check is reported once, by the search that finds it", async () => {
  const violationsOf = async (compile: ExploreOptions["compile"]) => {
    const found: unknown[] = [];
    const goesOn: GoesOn = ({ findings }) => found.push(...findings) > 0;
    const { result, byKernel } = await search(counters("", "INVARIANTS Shallow Deep"), { goesOn, compile });
    return { found, seen: visible(result), isCompiled: byKernel !== undefined };
  };
  const [auto, alone] = [await violationsOf("auto"), await violationsOf("never")];
  expect(auto).toEqual({ ...alone, isCompiled: true });
  expect(auto.found).toMatchObject([{ property: "Shallow" }, { property: "Deep" }]);
});

test("an interruption keeps the depth of the compiled search", async () => {
  const interrupt = new AbortController();
  const bound = { steps: 15, tell: () => interrupt.abort() };
  const budget = new Budget({ signal: interrupt.signal });
  const { result } = await search(counters(), { bound, budget }, { ...early, "scheduler.slice": 0.002 });
  expect(result.findings).toMatchObject([{ kind: "unknown", reason: "interrupted" }]);
  expect(result.stats.compiledStates).toBeGreaterThan(20_000);
  expect(result.covered[0].depth).toBeGreaterThanOrEqual(15);
});

test("the compiled search spills, and rebuilds its trace from the disk", async () => {
  const problem = counters("", "INVARIANT Deep");
  const disk = new DiskFolder({ parent: temporaryFolder({}) }, undefined);
  const options = { compile: "always", disk, budget: new Budget({ memoryBytes: 2 ** 23 }) } as const;
  const { result } = await search(problem, options, { "disk.shares.table": 0.01, "disk.shares.queue": 0.005 });
  expect(visible(result)).toEqual(visible((await interpreted(problem)).result));
  for (const count of ["compiledStates", "spilledStates", "spilledFingerprints"])
    expect(result.stats[count], count).toBeGreaterThan(1000);
});

test("without WebAssembly, the interpreter answers", async () => {
  vi.stubGlobal("WebAssembly", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  const { result, obstacles, byKernel } = await search(counters(), { compile: "always", depth: 3 });
  expect([result.stats.distinct, byKernel]).toEqual([84, undefined]);
  expect(obstacles).toEqual([{ reason: expect.stringMatching(/^WebAssembly failed/) }]);
});

test.each([
  ["C == PrintT(n)", "CONSTRAINT C", {}, ["PrintT is in a constraint"]],
  ['C == TLCGet("level") + n < 3', "CONSTRAINT C", {}, ['TLCGet("level") is read outside a bound']],
  ['V == <<c, TLCGet("level")>>', "VIEW V", {}, ['TLCGet("level") is read outside a bound']],
  [String.raw`Next == Plain \cdot Plain`, "NEXT Next", {}, [String.raw`\cdot composes actions`]],
  ['P == <>(TLCGet("level") = 2)', "PROPERTY P", {}, ['TLCGet("level")']],
  ['C == TLCGet("level") < 3 P == <>(n = 0)', "CONSTRAINT C PROPERTY P", {}, ['TLCGet("level")']],
  [
    String.raw`I == RandomElement({n}) = 0 /\ TLCGet("distinct") > 0`,
    "INVARIANT I",
    { onState: () => {} },
    ["each state is observed", "RandomElement is random", 'TLCGet("distinct") reads'],
  ],
])("%s %s %j is left to the interpreter", async (definitions, config, options, reasons) => {
  const { obstacles, byKernel } = await search(counters(definitions, config), {
    compile: "always",
    depth: 2,
    ...options,
  });
  expect(obstacles.map(({ reason }) => reason)).toEqual(reasons.map((reason) => expect.stringContaining(reason)));
  expect(byKernel).toBeUndefined();
});

test("only a long search says why it is not compiled", async () => {
  const problem = counters('C == TLCGet("generated") > 0', "CONSTRAINT C");
  const [short, long] = [await search(problem, { depth: 3 }), await search(problem, { depth: 12 })];
  expect([short.obstacles.length, long.obstacles.length]).toEqual([0, 1]);
});

test("a forced search says that its states trap", async () => {
  const problem = counters(String.raw`Next == (\A i \in {c[1]} : Raise \/ FALSE) /\ n' = n`, "NEXT Next");
  const { obstacles } = await search(problem, { compile: "always", depth: 12 });
  expect(obstacles.map(({ reason }) => reason)).toEqual([expect.stringContaining("a \\A extends over an assignment")]);
});

test.each([
  [0.01, "compiling has not finished within its share of the work"],
  [0.3, "the invariant Costly has no circuit, or a costly one"],
])("a compiled search that stays behind, after %f s of the interpreter, says: %s", async (delay, reason) => {
  const costly = String.raw`Costly == \A i \in 1..2000 : i + c[1] + c[2] + c[3] + c[4] + c[5] + c[6] > 0`;
  const { obstacles } = await search(
    counters(costly, "INVARIANT Costly"),
    { depth: 11 },
    {
      ...early,
      "compiled.attempt.delay": delay,
      "compiled.attempt.maxFactor": 1,
      "compiled.attempt.share": delay < 0.1 ? 0.2 : 0.02,
      "compiled.attempt.kernelShare": 0.05,
      "compiled.encoding.maxInvariant": 0,
      "compiled.walks.min": 0.3,
      "compiled.behindDelay": delay < 0.1 ? 15 : 0, // without a circuit, the note does not wait that long
      "compiled.noteDelay": 0,
    },
  );
  expect(obstacles.map((obstacle) => obstacle.reason)).toEqual([reason]);
});

test("the search may be compiled until the circuit has run for a while, and renews its forecast within a level", async () => {
  const overrides = { ...early, "scheduler.slice": 0.002, progress: 0.002, "compiled.batchStates": 64 };
  const forecasts = async (settledAfter: number) =>
    (await search(counters(), {}, { ...overrides, "compiled.settledAfter": settledAfter })).progress.filter(
      ({ forecast }) => forecast != null,
    );
  const [soon, late] = [await forecasts(0.01), await forecasts(5)];
  expect([soon[0], soon.at(-1), late.at(-1)].map((one) => one?.mayBeCompiled)).toEqual([true, undefined, true]);
  expect(soon.some(({ done, search }) => done === false && search === "compiled")).toBe(true);
});

test("a pause within a level loses no edge of the graph", async () => {
  // no state has a circuit, so the interpreter answers; the only fair cycle is near the end
  const definitions = String.raw`
Spin == c = [i \in 1..6 |-> IF i = 1 THEN 0 ELSE 4] /\ n' = 1 - n /\ c' = c
Next == Spin \/ ((\A i \in {c[1]} : Raise \/ FALSE) /\ n = 0 /\ n' = n /\ \A i \in 1..6 : c'[i] < 5)
Spec == Init /\ [][Next]_<<c, n>> /\ WF_<<c, n>>(Next)
Finishes == <>(\A i \in 1..6 : c[i] = 4)`;
  const problem = problemOf(textOfCounters(definitions), "SPECIFICATION Spec PROPERTY Finishes CHECK_DEADLOCK FALSE");
  const { result, byKernel } = await search(problem, {}, { ...early, "scheduler.slice": 0.002 });
  expect([byKernel, result.findings]).toMatchObject([undefined, [{ kind: "violated", of: "liveness" }]]);
});
