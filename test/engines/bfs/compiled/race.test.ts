import { MessageChannel } from "node:worker_threads";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { Transcript } from "../../../../src/engines/bfs/compiled/transcript.ts";
import { DiskFolder } from "../../../../src/engines/bfs/disk/disk-folder.node.ts";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import type { ExploreOptions } from "../../../../src/engines/bfs/explore-options.ts";
import type { Obstacle } from "../../../../src/engines/shared/states/counters.ts";
import { Budget, LimitReached, spend, ticksPerSecond, workwatch } from "../../../../src/runtime/index.ts";
import { ThreadGrant } from "../../../../src/runtime/thread-grant.ts";
import { type GoesOn, type StepProgress, silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { temporaryFolder } from "../../../temporary-folder.ts";
import { plainOptions } from "../plain-options.ts";
import { visible } from "./same-search.ts";

const textOfCounters = (definitions: string) => String.raw`---- MODULE Spec ----
EXTENDS Integers, Sequences, TLC
VARIABLES c, n
Init == c = [i \in 1..6 |-> 0] /\ n = 0
Raise == \E i \in 1..6 : c[i] < 5 /\ c' = [c EXCEPT ![i] = @ + 1]
Plain == Raise /\ n' = n
Shallow == c[1] < 2
Deep == \E i \in 1..5 : c[i] < 5
${definitions}
====`;

/** 46,656 states in 31 levels, of which `Deep` is violated near the end. */
const counters = (definitions = "", config = "") =>
  problemOf(
    textOfCounters(definitions),
    `INIT Init CHECK_DEADLOCK FALSE ${config.includes("NEXT") ? "" : "NEXT Plain"} ${config}`,
  );

/** Scales the loan down to that model. */
const early: Overrides = {
  "compiled.loan.delay": 0.01,
  "compiled.minTurn.first": 0.01,
  "compiled.minTurn.later": 0.005,
  "compiled.walks.min": 0.005,
  "compiled.noteDelay": 0.1,
};

async function search(problem: Problem, options: Partial<ExploreOptions> = {}, overrides = early) {
  const progress: StepProgress[] = [];
  const notes: string[] = [];
  const reporter = {
    ...silentReporter,
    step: (one: StepProgress) => void progress.push(one),
    note: (text: string) => void notes.push(text),
  };
  const worked = workwatch();
  const obstacles: Obstacle[] = [];
  const onObstacles = (found: readonly Obstacle[]) => void obstacles.push(...found);
  const all = { ...plainOptions, compile: "auto", onObstacles, ...options } as const;
  const result = await withTuning(overrides, () => explore(problem, all, reporter));
  return { result, progress, notes, obstacles, work: worked(), byKernel: result.stats.compiledStates };
}

const interpreted = (problem: Problem, options = {}) => search(problem, { ...options, compile: "never" });

/** Starts a helper that never gets ready. */
function startIdleHelper() {
  const { port1: port } = new MessageChannel();
  return { port, failure: new Promise<never>(() => {}), end: async () => port.close() };
}

test("the compiled search takes over, and nothing is reported twice", async () => {
  const [onInitialStates, tell] = [vi.fn(), vi.fn()];
  const raced = await search(counters(), { onInitialStates, bound: { steps: 3, tell } });
  const alone = await interpreted(counters());
  expect(visible(raced.result)).toEqual(visible(alone.result));
  expect(raced.byKernel).toBeGreaterThan(40_000);
  expect(raced.work).toBeLessThan(alone.work / 2);
  expect([onInitialStates.mock.calls, tell.mock.calls.length]).toEqual([[[1]], 1]);
  const levels = ({ progress }: typeof raced) =>
    progress.filter(({ done }) => done).map(({ depth, states }) => [depth, states]);
  expect(levels(raced)).toEqual(levels(alone));
  const counts = raced.progress.map(({ states }) => states?.distinct ?? 0);
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect([raced.progress[0].search, raced.progress.at(-1)?.search]).toEqual([undefined, "compiled"]);
});

test("a large spec is compiled later, and so not in a short search", async () => {
  const problem = counters();
  const isCompiled = async (largeSpec: number): Promise<boolean> =>
    (await search(problem, {}, { ...early, "compiled.loan.delay": 0.05, "compiled.loan.largeSpec": largeSpec }))
      .byKernel !== undefined;
  expect([await isCompiled(20_000), await isCompiled(1)]).toEqual([true, false]);
});

test.each([
  [16, true, 0],
  [2, true, 1],
  [4, false, 3],
])("with %i workers, and a circuit: %s, the interpreter starts %i helpers", async (workers, hasCircuit, helpers) => {
  vi.stubEnv("TALUS_MAX_THREADS", "16");
  if (!hasCircuit) vi.stubGlobal("WebAssembly", undefined);
  onTestFinished(() => void vi.unstubAllEnvs().unstubAllGlobals());
  const startHelper = vi.fn(startIdleHelper);
  const overrides = { ...early, "compiled.loan.delay": 0.1, "compiled.alone.seconds": 16 };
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

test("work between levels, which the interpreter would do as well, does not use up the loan", async () => {
  const bound = { steps: 15, tell: () => spend(100 * ticksPerSecond) };
  const { byKernel } = await search(counters(), { bound });
  expect(byKernel).toBeGreaterThan(40_000);
});

test("a short search does not compile", async () => {
  const [raced, alone] = [await search(counters(), { depth: 8 }, {}), await interpreted(counters(), { depth: 8 })];
  expect([raced.byKernel, raced.work]).toEqual([undefined, expect.closeTo(alone.work, 3)]);
});

test("a search in which every state traps costs only its share", async () => {
  const problem = counters(String.raw`Next == (\A i \in {c[1]} : Raise \/ FALSE) /\ n' = n`, "NEXT Next");
  const [raced, alone] = [await search(problem), await interpreted(problem)];
  expect(visible(raced.result)).toEqual(visible(alone.result));
  expect(raced.byKernel).toBeUndefined();
  expect(raced.obstacles).toMatchObject([{ reason: expect.stringMatching(/^most states are interpreted/) }]);
  expect(raced.work / alone.work).toBeGreaterThan(1.02);
  expect(raced.work / alone.work).toBeLessThan(1.5);
});

test("a compiled search that is still behind after its share of the time limit is given up", async () => {
  const overrides = { ...early, "scheduler.slice": 0.002 };
  const timed = () => search(counters(), { budget: new Budget({ timeoutSeconds: 1000 }) }, overrides);
  const compiled = await timed();
  // the share is taken from the first reading of the clock
  const clock = vi.spyOn(Budget.prototype, "millisecondsLeft").mockReturnValueOnce(0);
  onTestFinished(() => clock.mockRestore());
  const givenUp = await timed();
  expect([compiled.byKernel, givenUp.byKernel]).toEqual([expect.any(Number), undefined]);
  expect([compiled.obstacles, givenUp.obstacles]).toMatchObject([
    [],
    [{ remedy: expect.stringContaining("time limit") }],
  ]);
  expect(visible(givenUp.result)).toEqual(visible(compiled.result));
});

test("compiling is given up early if its first instances show that the time will not suffice", async () => {
  const problem = counters(String.raw`Next == \E k \in 1..400 : k % 6 = c[1] /\ Plain`, "NEXT Next");
  const clock = vi.spyOn(Budget.prototype, "millisecondsLeft");
  onTestFinished(() => clock.mockRestore());
  const workOf = async (minInstances: number) => {
    // the clock follows the work, and the share is 0.03 work seconds
    const worked = workwatch();
    clock.mockImplementation(() => 200 - 1000 * worked()).mockReturnValueOnce(150);
    const options = { depth: 6, budget: new Budget({ timeoutSeconds: 1000 }) };
    const { result, work } = await search(problem, options, {
      ...early,
      "compiled.encoding.forecast.minInstances": minInstances,
    });
    expect([result.findings, result.stats.compiledStates]).toEqual([[], undefined]);
    return work;
  };
  const [late, soon] = [await workOf(500), await workOf(10)];
  expect(late - soon).toBeGreaterThan(0.005);
});

test("the compiled search gets its first turn within a long level", async () => {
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
  const raced = await search(problem, {}, { ...outgrown, "compiled.digits.restarts": 0 });
  expect(visible(raced.result)).toEqual(visible((await interpreted(problem)).result));
  expect(raced.obstacles).toMatchObject([{ reason: "n has too many values" }]);
  const restarted = await search(problem, {}, outgrown);
  expect(visible(restarted.result)).toEqual(visible(raced.result));
  expect([restarted.obstacles, restarted.byKernel]).toEqual([[], expect.any(Number)]);
  for (const { progress } of [raced, restarted]) {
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
  const [raced, alone] = [await violationsOf("auto"), await violationsOf("never")];
  expect(raced).toEqual({ ...alone, isCompiled: true });
  expect(raced.found).toMatchObject([{ property: "Shallow" }, { property: "Deep" }]);
});

test("an interruption keeps the depth of the leader", async () => {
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
  [0.3, "compiling has not finished within its share of the work"],
  [0.005, "the invariant Costly has no circuit, or a costly one"],
])("a compiled search that stays behind, with walks of %f s, says: %s", async (walks, reason) => {
  const costly = String.raw`Costly == \A i \in 1..2000 : i + c[1] + c[2] + c[3] + c[4] + c[5] + c[6] > 0`;
  const { obstacles } = await search(
    counters(costly, "INVARIANT Costly"),
    { depth: 11 },
    {
      ...early,
      "compiled.loan.maxFactor": 1,
      "compiled.earnedShare": 0.05,
      "compiled.encoding.maxInvariant": 0,
      "compiled.walks.min": walks,
      "compiled.behindDelay": 0.1,
    },
  );
  expect(obstacles.map((obstacle) => obstacle.reason)).toEqual([reason]);
});

const printing = String.raw`Next == Raise /\ n' = (IF c[1] = c[2] /\ c[3] + c[4] + c[5] = 7 /\ c[6] = 2 THEN Print(c, 0) ELSE 0)`;

test.each<[string, string, Overrides]>([
  ["takes over", printing, {}],
  ["is discarded while it leads", printing, { "compiled.maxKeptLines": 20 }],
  ["is discarded for the length of the lines", printing, { "compiled.maxKeptCharacters": 400 }],
  ["stays behind", String.raw`Next == c[1] + c[2] < 2 /\ PrintT(c) /\ Plain`, {}],
])("each line of Print appears once, in its order, if the compiled search %s", async (name, next, overrides) => {
  const problem = counters(next, "NEXT Next");
  const [raced, alone] = [await search(problem, {}, { ...early, ...overrides }), await interpreted(problem)];
  expect(raced.notes).toEqual(alone.notes);
  expect(raced.notes.length).toBeGreaterThan(0);
  expect([raced.progress.some(({ search }) => search === "compiled"), raced.byKernel !== undefined]).toEqual([
    name !== "stays behind",
    name === "takes over",
  ]);
});

test("the forecast is provisional until the circuit has run for a while, and is renewed within a level", async () => {
  const overrides = { ...early, "scheduler.slice": 0.002, progress: 0.002, "compiled.batchStates": 64 };
  const forecasts = async (settledAfter: number) =>
    (await search(counters(), {}, { ...overrides, "compiled.settledAfter": settledAfter })).progress.filter(
      ({ forecast }) => forecast != null,
    );
  const [soon, late] = [await forecasts(0.01), await forecasts(5)];
  expect([soon[0], soon.at(-1), late.at(-1)].map((one) => one?.forecast?.isProvisional)).toEqual([
    true,
    undefined,
    true,
  ]);
  expect(soon.some(({ done, search }) => done === false && search === "compiled")).toBe(true);
});

test("the lines of a level are complete if the interpreter runs out of memory in it, and the leader goes on", async () => {
  const problem = counters(
    String.raw`Next == (c[6] = 2 /\ c[1] + c[2] + c[3] + c[4] + c[5] = 12 => PrintT(c)) /\ Plain`,
    "NEXT Next",
  );
  const alone = await interpreted(problem);
  // the compiled search passes its turn late in the level that prints, and the interpreter ends early in it
  const { fromCompiled, fromInterpreter } = Transcript.prototype;
  const [byInterpreter, byCompiled] = [
    vi.spyOn(Transcript.prototype, "fromInterpreter"),
    vi.spyOn(Transcript.prototype, "fromCompiled"),
  ];
  onTestFinished(() => void vi.restoreAllMocks());
  byCompiled.mockImplementation(function (this: Transcript, level, text) {
    fromCompiled.call(this, level, text);
    if (byCompiled.mock.calls.length === 300) spend(1000 * ticksPerSecond);
  });
  byInterpreter.mockImplementation(function (this: Transcript, level, text) {
    fromInterpreter.call(this, level, text);
    if (byInterpreter.mock.calls.length === 20) throw new LimitReached("memory");
  });
  const raced = await search(problem, {}, { ...early, "compiled.batchStates": 64 });
  expect([byInterpreter.mock.calls.length, raced.result.findings]).toEqual([20, []]);
  expect(raced.notes).toEqual(alone.notes);
});

test("a turn within a level loses no edge of the graph", async () => {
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
