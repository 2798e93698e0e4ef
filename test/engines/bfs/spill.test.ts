// Spilling: a search whose states exceed its memory moves them to disk, with the same result.
import fs from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { headline } from "../../../src/commands/answer/index.ts";
import { DiskFolder } from "../../../src/engines/bfs/disk/disk-folder.node.ts";
import { FingerprintSet } from "../../../src/engines/bfs/store/fingerprint-set.ts";
import { Helpers } from "../../../src/engines/bfs/interpreter/threads/helpers.ts";
import { workwatch } from "../../../src/runtime/index.ts";
import { residentLimit } from "../../../src/runtime/memory.node.ts";
import { explore } from "../../commands/portfolio/alone.ts";
import { optionsOf } from "../../../src/commands/portfolio/plan-check.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { intercept, noSpace, resultOf, scratchFolder, shift } from "./stored-search.ts";

/** So little memory that 30,000 states must spill. */
const small = { memoryMegabytes: 0.4, workers: 1 };
const manyInitial = modelOfLines(
  ["VARIABLE x", "Init == x \\in 1..30000", "Next == x' = x + 1", "Near == x < 30005"],
  "INIT Init\nNEXT Next\nCONSTRAINT Near",
);

test.each([
  ["a complete search", shift(30_000)],
  ["a counterexample", shift(30_000, "INVARIANT NotLast")],
  ["more initial states than fit", manyInitial],
])("spilling changes nothing: %s", async (_, model) => {
  const [spillFolder, notes] = [scratchFolder(), [] as string[]];
  const spilled = await explore(model, { ...small, spillFolder, onNote: (text) => notes.push(text) });
  expect(resultOf(spilled)).toEqual(resultOf(await explore(model, { workers: 1 })));
  expect(Math.min(spilled.stats.spilledStates, spilled.stats.spilledFingerprints)).toBeGreaterThan(10_000);
  expect(notes).toEqual([expect.stringContaining(`Spilling states to ${spillFolder}`)]);
  expect(fs.readdirSync(spillFolder)).toEqual([]);
});

test.each([
  [undefined, 1],
  [0, 0],
])("a strategy of check with the disk limit %s spills %d times to the named folder", async (diskMegabytes, count) => {
  const [spillFolder, notes] = [scratchFolder(), [] as string[]];
  vi.stubEnv("TMPDIR", `${spillFolder}/missing`); // the default folder is of no concern then
  onTestFinished(() => void vi.unstubAllEnvs());
  const options = optionsOf("explore", { ...small, spillFolder, diskMegabytes }, 1);
  await explore(shift(30_000), { ...options, onNote: (text) => notes.push(text) });
  expect(notes.filter((text) => text.includes(`Spilling states to ${spillFolder}`))).toHaveLength(count);
});

test("a small memory budget limits the threads, with a note", async () => {
  const start = vi.spyOn(Helpers.prototype, "start");
  onTestFinished(() => start.mockRestore());
  const notes: string[] = [];
  const options = { workers: 8, memoryMegabytes: 64, eagerThreads: true };
  const { stats } = await explore(shift(100), { ...options, onNote: (text) => notes.push(text) });
  expect([stats.distinct, start.mock.calls.length]).toEqual([100, 1]);
  expect(notes).toEqual(["A memory budget of 64 MB limits the explicit search to 2 threads, not 8."]);
});

test.each([
  [64, 0],
  [200, 1],
])("with a limit of resident memory and %i MB, the interpreter starts %i helpers", async (memoryMegabytes, helpers) => {
  residentLimit(2 ** 20);
  onTestFinished(() => void residentLimit(Infinity));
  const start = vi.spyOn(Helpers.prototype, "start");
  onTestFinished(() => start.mockRestore());
  const { stats } = await explore(shift(30_000), { workers: 3, memoryMegabytes, compile: "never" });
  expect([stats.distinct, start.mock.calls.length]).toEqual([30_000, helpers]);
});

test("a compiled search that exceeds its memory counts more work, the same with any number of workers", async () => {
  const model = modelOfLines(
    ["VARIABLE c", "Init == c = [i \\in 1..6 |-> 0]", "Next == \\E i \\in 1..6 : c' = [c EXCEPT ![i] = (@ + 1) % 6]"],
    "INIT Init\nNEXT Next",
  );
  const search = async (workers: number, table: number) => {
    const [worked, options] = [workwatch(), { workers, memoryMegabytes: 64, compile: "always" } as const];
    const small = { "disk.shares.queue": 0.002, "disk.shares.round": 0.001, "compiled.batchStates": 64 };
    const { stats, details } = await withTuning({ ...small, "disk.shares.table": table }, () =>
      explore(model, options),
    );
    const spills = [stats.spilledStates > 0, stats.spilledFingerprints > 0];
    return { work: Number(worked().toFixed(6)), compiled: details.search?.compiled, spills };
  };
  await search(1, 0.5); // constants are computed once
  const [fitting, spilled] = [await search(1, 0.5), await search(1, 0.005)];
  expect([...fitting.spills, ...spilled.spills]).toEqual([true, false, true, true]);
  expect(spilled.compiled?.states).toBeGreaterThan(40_000);
  expect(spilled.work).toBeGreaterThan(fitting.work);
  expect(await search(2, 0.005)).toEqual(spilled);
});

test("a full disk is unknown, and leaves no files", async () => {
  const spillFolder = scratchFolder();
  intercept("writeSync", noSpace);
  const { verdict } = await explore(shift(30_000), { ...small, spillFolder });
  expect(headline(verdict)).toMatch(/^Unknown: the disk of .* is full\. There is no error up to \d+ steps/);
  expect(fs.readdirSync(spillFolder)).toEqual([]);
});

test("merges of several shards keep each fingerprint once", () => {
  const disk = new DiskFolder({ parent: scratchFolder() }, undefined);
  const set = new FingerprintSet(false, disk.open);
  while (set.memory.shards.length < 2) set.grow();
  const countNew = (end: number): number => {
    // pairs share the high word, and both words take both signs
    const isNew = (i: number): boolean => set.insert(Math.imul(i, 0x85ebca6b), Math.imul(i >> 1, 0x9e3779b1), 0) === 0;
    return Array.from({ length: end }, (_, i) => i).filter(isNew).length;
  };
  // each round inserts all fingerprints below `end`, of which 35,000 are new
  for (const end of [35_000, 70_000]) {
    expect(countNew(end)).toBe(35_000);
    for (let section = set.beginSpill(disk, 1 << 16); section > 0; section--) set.spill(section - 1);
    set.endSpill(disk);
    expect([set.memory.spilled?.runs.length, set.spilled]).toEqual([1, end]);
  }
  expect(countNew(70_001)).toBe(1);
  set.close();
});

test("runs of similar size are merged, and lookups that share reads find the same fingerprints", () => {
  const disk = new DiskFolder({ parent: scratchFolder() }, undefined);
  const set = new FingerprintSet(false, disk.open, 1 << 12);
  const fingerprint = (i: number): [number, number] => [Math.imul(i, 0x85ebca6b), Math.imul(i >> 1, 0x9e3779b1)];
  const runs: number[] = [];
  while (set.memory.shards.length < 2) set.grow();
  for (let round = 0; round < 20; round++) {
    // the sections then have several shards
    if (round === 3) set.grow();
    for (let i = 0; i < 5000; i++) set.insertInTable(...fingerprint(3 * (5000 * round + i)), 0);
    for (let section = set.beginSpill(disk, 1 << 14); section > 0; section--) set.spill(section - 1);
    set.endSpill(disk);
    runs.push(set.memory.spilled?.runs.length ?? 0);
  }
  expect([Math.max(...runs), set.spilled]).toEqual([3, 100_000]);
  for (const stride of [1, 1999, 50_021]) {
    const numbers = Array.from({ length: 310_000 / stride }, (_, i) => i * stride);
    const words = Int32Array.from(numbers.flatMap(fingerprint));
    const found = set.spilledAmong(
      words,
      Int32Array.from(numbers.keys(), (i) => 2 * i),
    );
    const expected = numbers.filter((i) => i % 3 === 0 && i < 300_000);
    expect([...found.sort()].map((at) => numbers[at / 2]).join()).toBe(expected.join());
    if (stride > 1) expect(numbers.filter((i) => set.isSpilled(...fingerprint(i)))).toEqual(expected);
  }
  set.close();
});
