// NOTE(audit) against planted faults, and on specs that must not alarm it.
import fs from "node:fs";
import { afterEach, describe, expect, test, vi } from "vitest";
import type { ExploreOptions } from "../../../src/commands/api/explore.ts";
import { QueueSample } from "../../../src/engines/bfs/store/queue-sample.ts";
import { SearchAudit } from "../../../src/engines/bfs/audit/search-audit.ts";
import { SearchThreads } from "../../../src/engines/bfs/interpreter/search-threads.ts";
import { group } from "../../../src/engines/bfs/liveness/atom-plan.ts";
import { BitRows } from "../../../src/engines/bfs/store/bit-rows.ts";
import { StateGraph } from "../../../src/engines/bfs/store/state-graph.ts";
import { StateQueue } from "../../../src/engines/bfs/store/state-queue.ts";
import { StateStore } from "../../../src/engines/bfs/store/state-store.ts";
import { isDisagreement } from "../../../src/engines/shared/cross-check/disagreement.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { explore } from "../../commands/portfolio/alone.ts";
import { type Overrides, withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { resultOf, scratchFolder } from "./stored-search.ts";

afterEach(() => void vi.restoreAllMocks());

/** A binary tree of 255 states, so that nothing leads around a lost one. */
const tree = (config = "", more: readonly string[] = []): Model =>
  modelOfLines(
    [
      "VARIABLE x",
      "Init == x = 1",
      String.raw`Next == x < 128 /\ \E bit \in 0..1 : x' = 2 * x + bit`,
      String.raw`Spec == Init /\ [][Next]_x /\ WF_x(Next /\ x' > x)`,
      "Ends == <>(x >= 128)",
      ...more,
    ],
    `${config.includes("NEXT") ? "INIT Init" : "SPECIFICATION Spec"} CHECK_DEADLOCK FALSE ${config}`,
  );

const thorough: Overrides = { "bfs.audit.minSeconds": 1, "compiled.walks.min": 0.02 };

const run = (model: Model, options: ExploreOptions = {}, overrides: Overrides = {}) =>
  withTuning({ ...thorough, ...overrides }, () => explore(model, { workers: 1, compile: "never", ...options }));

/** Returns a function that is true at its n-th call. */
function nth(n: number): () => boolean {
  let calls = 0;
  return () => ++calls === n;
}

function loseBatch(): void {
  const { push } = StateQueue.prototype;
  const isDue = nth(4);
  vi.spyOn(StateQueue.prototype, "push").mockImplementation(function (this: StateQueue, batch) {
    if (!isDue()) push.call(this, batch);
  });
}

/** The queue spills before each round, and one of its files is forgotten. */
function loseFile(): void {
  const { take } = StateQueue.prototype;
  const isDue = nth(4);
  let disk: Parameters<typeof take>[1];
  vi.spyOn(StateQueue.prototype, "take").mockImplementation(function (this: StateQueue, bytes, given) {
    disk = given;
    return take.call(this, bytes, given);
  });
  vi.spyOn(StateStore.prototype, "trim").mockImplementation(function (this: StateStore) {
    if (disk === undefined) return;
    this.flush(disk);
    if (this.current.files.length === 0 || !isDue()) return;
    const { size } = this.current;
    take.call(this.current, 1, disk);
    this.current.size = size;
  });
}

/** Changes the edges of one batch. */
function changeEdges(change: (words: Int32Array, graph: StateGraph) => Int32Array): void {
  const { connect } = StateGraph.prototype;
  const isDue = nth(4);
  vi.spyOn(StateGraph.prototype, "connect").mockImplementation(function (this: StateGraph, edges) {
    connect.call(this, isDue() ? change(edges, this) : edges);
  });
}

const loseEdges = (): void => changeEdges((words) => words.subarray(1 + words[0]));

/** The lists of a level move by one node, and their number stays. */
const shiftEdges = (): void =>
  changeEdges((words) => Int32Array.from([...words.subarray(1 + words[0]), ...words.subarray(0, 1 + words[0])]));

const onlyCounts: Overrides = { "bfs.audit.maxStates": 0 };
const withoutCounts = (): void => void vi.spyOn(SearchAudit.prototype, "checkCounts").mockImplementation(() => {});

describe.each(["never", "always"] as const)("with compile: %s", (compile) => {
  test.each([
    ["a lost batch", "", loseBatch, /15 states were queued, but 7 were expanded, and 0 wait/],
    ["a lost spill file", "", loseFile, /states were queued, but/],
    ["a lost list of edges", "PROPERTY Ends", loseEdges, /15 of 31 states were expanded, but 14 of 31 nodes/],
  ])("the counts alone catch %s", async (_, config, plant, message) => {
    plant();
    await expect(run(tree(config), { compile }, onlyCounts)).rejects.toThrow(message);
  });

  test.each([
    ["a lost list of edges", loseEdges],
    ["shifted edges", shiftEdges],
  ])("the sample alone catches %s", async (_, plant) => {
    plant();
    withoutCounts();
    await expect(run(tree("PROPERTY Ends"), { compile })).rejects.toThrow(/its node has other edges\n\/\\ x = \d+/);
  });

  test("the sample catches a wrong atom", async () => {
    const { push } = BitRows.prototype;
    // the first bits say which groups are decided, and the next is ENABLED
    vi.spyOn(BitRows.prototype, "push").mockImplementation(function (this: BitRows, words, at) {
      push.call(this, words.with(at, words[at] & ~(1 << Object.keys(group).length)), at);
    });
    await expect(run(tree("PROPERTY Ends"), { compile })).rejects.toThrow("an atom of a temporal formula");
  });

  test("a checkpoint carries the sample", async () => {
    const checkpointFolder = scratchFolder();
    expect((await run(tree(), { compile, checkpointFolder, depth: 5 })).stats.auditedStates).toBe(31);
    expect((await run(tree(), { compile, checkpointFolder })).stats.auditedStates).toBe(255);
  });

  test("a disagreement discards the checkpoint", async () => {
    const checkpointFolder = scratchFolder();
    await run(tree(), { compile, checkpointFolder, depth: 1 });
    loseBatch();
    await expect(run(tree(), { compile, checkpointFolder })).rejects.toThrow("refutes the explicit search");
    expect(fs.readdirSync(checkpointFolder)).toEqual([]);
  });
});

test("a disk that fails while the checkpoint is discarded does not hide the disagreement", async () => {
  const checkpointFolder = scratchFolder();
  await run(tree(), { checkpointFolder, depth: 1 });
  loseBatch();
  vi.spyOn(fs, "fsyncSync").mockImplementation(() => {
    throw Object.assign(new Error("EIO: i/o error"), { code: "EIO", syscall: "fsync" });
  });
  await expect(run(tree(), { checkpointFolder })).rejects.toThrow("refutes the explicit search");
  expect(fs.readdirSync(checkpointFolder)).toEqual([]);
});

/** The interpreter counts a batch as expanded, without its successors. */
function skipBatch(): void {
  const { expandRound } = SearchThreads.prototype;
  const { takeRound } = StateStore.prototype;
  let skipped = 0;
  const isDue = nth(3);
  vi.spyOn(StateStore.prototype, "takeRound").mockImplementation(function (this: StateStore, max) {
    const batches = takeRound.call(this, max);
    skipped = isDue() ? batches[0].count : 0;
    return skipped > 0 ? batches.slice(1) : batches;
  });
  vi.spyOn(SearchThreads.prototype, "expandRound").mockImplementation(async function (this: SearchThreads, ...parts) {
    const findings = await expandRound.apply(this, parts);
    for (let i = 0; i < skipped; i++) this.tools.facts.shared.countExpanded(0);
    return findings;
  });
}

test.each<[string, ExploreOptions]>([
  ["a complete search", {}],
  ["a bounded one", { depth: 3 }],
  ["a depth-first one", { depthFirst: true }],
  ["the report of a bound", { length: 3, onBound: () => expect.unreachable() }],
])("the sample catches a state that was only counted, in %s", async (_, options) => {
  skipBatch();
  await expect(run(tree(), options)).rejects.toThrow("a successor is not in the store");
});

test("a checkpoint that was saved after a loss is refuted when it is resumed", async () => {
  const checkpointFolder = scratchFolder();
  loseBatch();
  withoutCounts();
  const due = vi.spyOn(Budget.prototype, "due", "get").mockReturnValue(true);
  vi.spyOn(Budget.prototype, "spent").mockImplementation(() => (due.mock.calls.length >= 7 ? "interrupted" : null));
  await run(tree(), { checkpointFolder });
  vi.restoreAllMocks();
  await expect(run(tree(), { checkpointFolder })).rejects.toThrow(/states were queued, but/);
});

test("a portfolio takes a disagreement for a refutation, which no other success outweighs", async () => {
  loseBatch();
  expect(
    await run(tree()).then(
      () => false,
      ({ message }) => isDisagreement(message),
    ),
  ).toBe(true);
});

test("without the cross-check, nothing is audited", async () => {
  loseBatch();
  const { verdict, stats } = await run(tree(), { crossCheck: false });
  expect([verdict.kind, stats.auditedStates]).toEqual(["holds", undefined]);
});

test.each([
  ["the level", 'Step == Next /\\ TLCGet("level") < 4', "NEXT Step"],
  ["the level in a property", 'Low == []<>(TLCGet("level") > 0)', "PROPERTY Low"],
  ["random values", "Step == x < 128 /\\ x' = 2 * x + RandomElement(0..1)", "NEXT Step"],
  ["statistics", 'Few == TLCGet("distinct") < 50', "CONSTRAINT Few"],
  ["a register that it writes", "Step == Next /\\ TLCSet(1, x)", "NEXT Step"],
])("a spec that uses %s gets only the counts", async (_, line, config) => {
  const counts = vi.spyOn(SearchAudit.prototype, "checkCounts");
  const { stats } = await run(tree(config, [line]));
  expect([stats.auditedStates, counts.mock.calls.length > 2]).toEqual([undefined, true]);
});

test.each([
  ["prints", "Step == Next /\\ PrintT(x')", "NEXT Step"],
  ["has a VIEW whose representatives differ", "View == x % 37", "NEXT Next VIEW View"],
  ["has an action constraint", "Odd == x' % 2 = 1 \\/ x < 9", "PROPERTY Ends ACTION_CONSTRAINT Odd"],
])("the audit changes nothing in a spec that %s", async (_, line, config) => {
  const outcome = async (crossCheck: boolean) => {
    const notes: string[] = [];
    const answer = await run(tree(config, [line]), { crossCheck, onNote: (text) => notes.push(text) });
    expect(answer.stats.auditedStates).toBe(crossCheck ? answer.stats.distinct : undefined);
    return [resultOf(answer), notes];
  };
  expect(await outcome(true)).toEqual(await outcome(false));
});

test("the sample is spread over all positions and levels, within its bytes", () => {
  const single = ({ first }: { readonly first: number }, index: number) => ({
    first: first + index,
    count: 1,
    bytes: new Uint8Array(100),
  });
  const sample = new QueueSample({ single, read: () => [] }, 20_000, 1);
  let first = 0;
  for (const count of [1, 1, 1, 1_000_000, 1]) {
    sample.offer({ first, count, bytes: new Uint8Array(0) });
    sample.beginLevel();
    first += count;
  }
  const positions = sample.states.map((state) => state.first);
  expect(positions.length).toBeLessThanOrEqual(200);
  expect(positions).toEqual(expect.arrayContaining([0, 1, 2, 1_000_003]));
  expect(new Set(positions.map((position) => Math.floor(position / 100_000))).size).toBe(11);
});
