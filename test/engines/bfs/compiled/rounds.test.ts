// The phases of the compiled search: any number of threads gives the search of one, whatever happens to them.
import { MessageChannel } from "node:worker_threads";
import { expect, onTestFinished, test, vi } from "vitest";
import { Commit } from "../../../../src/engines/bfs/compiled/commit.ts";
import { CrossCheck } from "../../../../src/engines/bfs/compiled/cross-check.ts";
import { TaskBoard } from "../../../../src/engines/bfs/compiled/threads/task-board.ts";
import {
  type HelperNews,
  type PhaseRequest,
  TaskThreads,
} from "../../../../src/engines/bfs/compiled/threads/task-threads.ts";
import type { Disk } from "../../../../src/engines/bfs/disk/disk.ts";
import type { HelperThread } from "../../../../src/engines/bfs/expansion/helper-thread.ts";
import { StateStore } from "../../../../src/engines/bfs/store/state-store.ts";
import { ThreadGrant } from "../../../../src/runtime/thread-grant.ts";
import { tuning, workwatch } from "../../../../src/runtime/index.ts";
import { invariant } from "../../../../src/base/invariant.ts";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import type { ExploreOptions } from "../../../../src/engines/bfs/explore-options.ts";
import { startExploreHelper, startKernelThread } from "../../../../src/engines/bfs/workers/start-explore-helper.ts";
import { pose } from "../../../../src/frontend/model/index.ts";
import { residentLimit } from "../../../../src/runtime/memory.node.ts";
import { modelOfLines } from "../../../soundness/model-of-lines.ts";
import { localInvariantThreads } from "../local-helpers.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import type { Overrides } from "../../../override-tuning.ts";
import { withDiskErrors } from "../../../../src/engines/bfs/disk/file-access.node.ts";
import { noSpace } from "../stored-search.ts";
import { plainOptions } from "../plain-options.ts";
import { compiledSearch, expectSameSearch, flushingQueue, spilling, visible } from "./same-search.ts";

/** 1,296 views, of which each has several representatives. */
const dials = (config = "VIEW View", more = "FALSE") =>
  problemOf(
    String.raw`---- MODULE Spec ----
EXTENDS Integers, TLC
VARIABLES c, last
Init == c = [i \in 1..4 |-> 0] /\ last = 0
Turn(i) == c' = [c EXCEPT ![i] = (@ + 1 + (last % 2)) % 6] /\ last' = i
Next == (\E i \in 1..4 : Turn(i)) \/ (${more} /\ UNCHANGED <<c, last>>)
View == c
Apart == c[1] + c[2] + c[3] + c[4] < 19
Small == c[1] + last < 8
Bounded == \A i \in 1..4 : c[i] < 6
Loud == c[1] + c[2] + c[3] = 14 => PrintT(<<c, last>>)
Idle == [<<1>> EXCEPT ![IF c[1] + c[2] + c[3] > 12 THEN 2 ELSE 1] = 0] # <<2>>
Undefined == 1 \div (17 - c[1] - c[2] - c[3] - c[4]) > -2
====`,
    `INIT Init NEXT Next ${config}`,
  );

const fairDials = (property: string) =>
  problemOf(
    String.raw`---- MODULE Spec ----
EXTENDS Integers
VARIABLE c
Turn(i) == c' = [c EXCEPT ![i] = (@ + 1) % 5]
Spec == c = [i \in 1..4 |-> 0] /\ [][\E i \in 1..4 : Turn(i)]_c /\ WF_c(Turn(1))
Returns == []<>(c[1] = 0)
Settles == (c[2] + c[3] + c[4] = 12) ~> (c[2] = 0)
====`,
    `SPECIFICATION Spec PROPERTY ${property}`,
  );

const small: Overrides = {
  "compiled.rounds.minOwners": 2,
  "compiled.batchStates": 8,
  "compiled.walks.min": 0.02,
  "compiled.encoding.whole": 1,
};
const rarelyCompared: Overrides = { ...small, "compiled.crossCheck.oneIn": 100_000, "compiled.crossCheck.share": 0.2 };

function spyOnAppends() {
  const appends = vi.spyOn(Commit.prototype, "append");
  onTestFinished(() => appends.mockRestore());
  return appends;
}

test.each([
  [2, "VIEW View", "FALSE"],
  [3, "VIEW View CONSTRAINT Small", "FALSE"],
  [16, "VIEW View INVARIANT Apart", "FALSE"],
  [3, "", String.raw`c[1] = 3 /\ c[2] = 2 /\ c[3] = 1 /\ c[4] = 0 /\ PrintT(c)`],
])("%i threads decide by partition, and keep the order: %j %s", async (workers, config, more) => {
  const appends = spyOnAppends();
  expect(await expectSameSearch(dials(config, more), { workers }, "", small)).toBeGreaterThan(500);
  expect(appends.mock.calls.length).toBeGreaterThan(50);
});

test("the cross-check has the same sample with any number of threads", async () => {
  const compare = vi.spyOn(CrossCheck.prototype, "compare");
  onTestFinished(() => compare.mockRestore());
  const sample = async (workers: number) => {
    await compiledSearch(dials(), { workers }, { ...rarelyCompared, "compiled.crossCheck.share": 1 });
    return compare.mock.calls.splice(0).map(([{ queued }]) => queued);
  };
  const alone = await sample(1);
  expect(alone.length).toBeGreaterThan(20);
  expect(await sample(3)).toEqual(alone);
});

test.each(["Returns", "Settles"])("threads number the states of a graph, and connect them: %s", async (property) => {
  const appends = spyOnAppends();
  await expectSameSearch(fairDials(property), { workers: 3 }, "", small);
  expect(appends.mock.calls.length).toBeGreaterThan(20);
});

test("one thread runs the phases without shared memory", async () => {
  const appends = spyOnAppends();
  vi.stubGlobal("SharedArrayBuffer", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  await expectSameSearch(dials(), { workers: 3, startKernelThread: undefined }, "", small);
  expect(appends.mock.calls.length).toBeGreaterThan(50);
});

test.each([1, 3])("%i threads spill in runs, and look them up", async (workers) => {
  const { stats, ...result } = await spilling((disk) => compiledSearch(dials(), { workers, disk }, small));
  expect(visible({ ...result, stats })).toEqual(visible(await compiledSearch(dials(), { compile: "never" })));
  expect(stats.spilledFingerprints).toBeGreaterThan(1200);
});

test("the queue, the sample and the counted work do not depend on the threads that a portfolio grants", async () => {
  const [appends, added] = [spyOnAppends(), vi.spyOn(StateStore.prototype, "add")];
  onTestFinished(() => added.mockRestore());
  const search = async (threads: number) => {
    const [grant, worked] = [new ThreadGrant(), workwatch()];
    grant.set(threads);
    const { stats } = await compiledSearch(dials(), { workers: 3, grant, eagerThreads: false }, rarelyCompared);
    const queue = added.mock.calls
      .splice(0)
      .map(([{ batches }]) => batches.map(({ bytes, count }) => [count, bytes.length]));
    return [stats, queue, worked()];
  };
  await search(1); // constants are computed once
  expect(await search(3)).toEqual(await search(1));
  expect(appends).toHaveBeenCalled();
});

const inTasks: Overrides = { "compiled.encoding.maxInvariant": 0, "compiled.invariants.alone": 0.0002 };

/** Returns all that has to be the same with any number of workers. */
async function countedSearch(problem: Problem, options: Partial<ExploreOptions>, overrides: Overrides) {
  const worked = workwatch();
  const result = await compiledSearch(problem, options, { ...rarelyCompared, ...overrides });
  return { ...visible(result), compiled: result.details.search.compiled, work: worked().toFixed(6) };
}

test.each<[string, string, Overrides]>([
  ["in memory", "VIEW View", {}],
  ["in short rounds", "", { "compiled.roundBytes": 2 ** 17, "disk.roundBytes": 64 }],
  ["with interpreted invariants", "INVARIANT Bounded Loud", inTasks],
  ["with an invariant that prints", "INVARIANT Loud", {}],
  ["up to an error", "INVARIANT Apart", {}],
])("the counted work is that of one worker, and does not depend on spills: %s", async (_, config, overrides) => {
  const problem = dials(config);
  await countedSearch(problem, {}, overrides); // constants are computed once
  const alone = await countedSearch(problem, {}, overrides);
  expect(await countedSearch(problem, { workers: 3 }, overrides)).toEqual(alone);
  for (const workers of [1, 3])
    expect(await spilling((disk) => countedSearch(problem, { workers, disk }, overrides))).toEqual(alone);
});

test.each([
  [3, "VIEW View INVARIANT Bounded"],
  [16, "VIEW View INVARIANT Bounded Apart"],
  [2, "INVARIANT Loud"],
  [3, "CONSTRAINT Small INVARIANT Loud"],
  [3, "VIEW View INVARIANT Idle"],
  [3, "VIEW View INVARIANT Undefined"],
])("%i threads check the interpreted invariants, and each effect comes once, in order: %s", async (workers, config) => {
  const appends = spyOnAppends();
  const overrides = { ...rarelyCompared, ...inTasks };
  expect(await expectSameSearch(dials(config), { workers }, "", overrides)).toBeGreaterThan(300);
  expect(appends.mock.calls.length).toBeGreaterThan(20);
});

test.each<[string, Partial<ExploreOptions>, Overrides]>([
  ["no helper can read the spec", { startInvariantThread: undefined }, {}],
  ["each task runs out of time", {}, { "compiled.invariants.maxSeconds": 0, "compiled.invariants.batchSeconds": 1e-5 }],
  ["the helper that has the spec dies", { eagerThreads: false, startInvariantThread: dying("expand") }, {}],
])("the coordinator checks the interpreted invariants if %s", async (_, options, more) => {
  const overrides = { ...rarelyCompared, ...inTasks, ...more };
  const problem = dials("VIEW View INVARIANT Apart");
  expect(await expectSameSearch(problem, { workers: 2, ...options }, "", overrides)).toBeGreaterThan(500);
});

test.each([
  [0.0002, 2 ** 33, 2],
  [1000, 2 ** 33, 0],
  [0.0002, 2 ** 29, 0],
])(
  "after %d work seconds of invariants, and with %i bytes, %i helpers read the spec",
  async (alone, memoryBytes, count) => {
    const problem = dials("VIEW View INVARIANT Bounded");
    const startInvariantThread = vi.fn(localInvariantThreads(problem));
    const options = { workers: 3, startInvariantThread, budget: plainOptions.budget.child({ memoryBytes }) };
    await compiledSearch(problem, options, { ...rarelyCompared, ...inTasks, "compiled.invariants.alone": alone });
    expect(startInvariantThread).toHaveBeenCalledTimes(count);
  },
);

/** 1,001 states in a row. */
const row = (invariant: string) =>
  problemOf(
    String.raw`---- MODULE Spec ----
EXTENDS Integers, IOUtils
VARIABLES x, y, z, late
Init == x = 0 /\ y = 0 /\ z = 0 /\ late = FALSE
Next == x' = (x + 1) % 7 /\ y' = (y + 1) % 11 /\ z' = (z + 1) % 13 /\ late' = (late \/ (x = 6 /\ y = 10))
Inv == ${invariant}
====`,
    "INIT Init NEXT Next INVARIANT Inv",
  );

test("the flat rate follows an invariant that costs more in deeper states", async () => {
  const problem = row(String.raw`x + y + z >= 0 /\ (late => \A i \in 1..3000 : i + x + y + z > 0)`);
  const workWith = async (alone: number) =>
    Number((await countedSearch(problem, {}, { ...inTasks, "compiled.invariants.alone": alone })).work);
  expect(await workWith(0.00002)).toBeGreaterThan(0.6 * (await workWith(1000)));
});

test("the coordinator keeps an invariant that reads its surroundings", async () => {
  const problem = row(String.raw`x + y + z >= 0 /\ (late => "" \notin DOMAIN IOEnv)`);
  const startInvariantThread = vi.fn(localInvariantThreads(problem));
  const options = { workers: 3, startInvariantThread, budget: plainOptions.budget.child({ memoryBytes: 2 ** 33 }) };
  const { stats } = await compiledSearch(problem, options, { ...rarelyCompared, ...inTasks });
  expect([stats.compiledStates, startInvariantThread.mock.calls.length]).toEqual([expect.any(Number), 0]);
});

test("real threads read the spec, and check its interpreted invariants under SYMMETRY", async () => {
  const model = modelOfLines(
    [
      "CONSTANT P",
      "VARIABLE c",
      "Init == c = [p \\in P |-> {}]",
      "Next == \\E p \\in P, m \\in P \\X {1} : c' = [c EXCEPT ![p] = @ \\union {m}]",
      "Lacks == \\E p, q \\in P : <<q, 1>> \\notin c[p]",
      "Sym == Permutations(P)",
    ],
    "INIT Init NEXT Next INVARIANT Lacks SYMMETRY Sym CONSTANT P = {p1, p2, p3}",
  );
  const [{ problem }, appends] = [pose(model), spyOnAppends()];
  invariant(problem !== null, "the model is valid");
  const options = { workers: 2, startInvariantThread: startExploreHelper(model, 256) };
  const overrides = { ...small, ...inTasks, "compiled.invariants.alone": 0, "compiled.batchStates": 2 };
  expect(await expectSameSearch(problem, options, "", overrides)).toBeGreaterThan(50);
  expect(appends.mock.calls.length).toBeGreaterThan(10);
});

test("the threads grow the table between two groups that the coordinator commits", async () => {
  const begin = vi.spyOn(TaskThreads.prototype, "begin");
  onTestFinished(() => begin.mockRestore());
  const overrides = { ...rarelyCompared, "compiled.rounds.minOwners": 3, "compiled.rounds.maxBatches": 2 };
  await expectSameSearch(dials(""), { workers: 2 }, "", { ...overrides, "compiled.rounds.shardSlots": 1024 });
  expect(new Set(begin.mock.calls.map(([{ kind }]) => kind))).toEqual(new Set(["expand", "split"]));
});

test("the helpers end while the process is close to its limit of memory, and the search goes on", async () => {
  const events: string[] = [];
  const start = (): HelperThread => {
    const thread = startKernelThread();
    // compiling would give up at this limit, so it holds only while there are helpers
    residentLimit(-tuning.memory.overhead);
    const noteEnd = (): void => {
      if (events.push("end") === 2) residentLimit(Infinity);
    };
    return { ...thread, end: () => thread.end().then(noteEnd) };
  };
  const appends = spyOnAppends();
  const end = vi.spyOn(TaskThreads.prototype, "end").mockImplementation(async () => void events.push("over"));
  onTestFinished(() => {
    end.mockRestore();
    residentLimit(Infinity);
  });
  await expectSameSearch(dials(), { workers: 3, startKernelThread: start }, "", rarelyCompared);
  expect(events).toEqual(["end", "end", "over"]);
  expect(appends).toHaveBeenCalled();
});

/** A helper that claims a task of the first phase of this kind, and dies. It leaves all other tasks to the coordinator. */
function dying(kind: PhaseRequest["phase"]["kind"]): () => HelperThread {
  return () => {
    const { port1: port } = new MessageChannel();
    let fail = (_: Error): void => {};
    const failure = new Promise<never>((_, reject) => {
      fail = reject;
    });
    port.postMessage = ({ phase, board, thread }: PhaseRequest) => {
      if (phase.kind === kind && new TaskBoard(board).claim(thread) >= 0) fail(new Error("a helper has died"));
    };
    return { port, failure, end: () => Promise.resolve(port.close()) };
  };
}

test.each(["expand", "write", "connect"] as const)(
  "the coordinator repeats the task of a helper that dies in the phase %s",
  async (kind) => {
    const options = { workers: 2, eagerThreads: false, startKernelThread: dying(kind) };
    expect(await expectSameSearch(fairDials("Returns"), options, "", rarelyCompared)).toBeGreaterThan(500);
  },
);

const withFiles = <T>(search: (options: Partial<ExploreOptions>) => Promise<T>): Promise<T> =>
  spilling((disk) => flushingQueue(() => search({ disk })));

const smallFiles: Overrides = { ...rarelyCompared, "disk.fileBytes": 200 };

test.each<[string, Partial<ExploreOptions>]>([
  ["the helpers", { workers: 3 }],
  ["the coordinator, for a helper that dies", { workers: 2, eagerThreads: false, startKernelThread: dying("file") }],
])("tasks write the files of the queue and the links: %s", async (_, options) => {
  const begin = vi.spyOn(TaskThreads.prototype, "begin");
  onTestFinished(() => begin.mockRestore());
  await withFiles((disk) => expectSameSearch(dials("INVARIANT Apart"), { ...options, ...disk }, "", smallFiles));
  expect(begin.mock.calls.filter(([{ kind, count }]) => kind === "file" && count > 1).length).toBeGreaterThan(10);
});

test("a full disk in the task of a file is unknown", async () => {
  const { findings } = await withFiles(({ disk }) => {
    const full = (path: string): never => withDiskErrors(path, noSpace);
    const options = { workers: 2, eagerThreads: false, startKernelThread: dying("file") };
    return compiledSearch(dials(), { ...options, disk: disk && Object.assign(disk, { fill: full }) }, smallFiles);
  });
  expect(findings).toMatchObject([{ kind: "unknown", cause: "disk" }]);
});

test.each(["decide", "split", "spill"] as const)(
  "a helper that dies in the phase %s ends the search with its error",
  async (kind) => {
    const options = { workers: 2, eagerThreads: false, startKernelThread: dying(kind) };
    const search = (disk?: Disk) => compiledSearch(dials(), { ...options, disk }, rarelyCompared);
    await expect(kind === "spill" ? spilling(search) : search()).rejects.toThrow("a helper has died");
  },
);

test("a helper whose kernel outgrows the memory is ended, and the search goes on", async () => {
  const ends: string[] = [];
  const startKernelThread = (): HelperThread => {
    const { port1: port } = new MessageChannel();
    port.postMessage = () => void port.emit("message", { kind: "kernel", bytes: 2 ** 40 } satisfies HelperNews);
    const end = async (): Promise<void> => {
      port.close();
      ends.push("ended");
    };
    return { port, failure: new Promise(() => {}), end };
  };
  const budget = plainOptions.budget.child({ memoryBytes: 2 ** 30 });
  const options = { workers: 2, eagerThreads: false, startKernelThread, budget };
  expect(await expectSameSearch(dials(), options, "", rarelyCompared)).toBeGreaterThan(1200);
  expect(ends).toEqual(["ended"]);
});

test("batches that do not fit in their slots are left to the coordinator", async () => {
  const overrides = { ...rarelyCompared, "compiled.memory.maxSlotBytes": 2 ** 12 };
  expect(await expectSameSearch(dials(), { workers: 2 }, "", overrides)).toBeGreaterThan(1200);
});
