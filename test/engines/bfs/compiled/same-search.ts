// The compiled search must be indistinguishable from the interpreter with one worker.
import { expect, vi } from "vitest";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { DiskFolder } from "../../../../src/engines/bfs/disk/disk-folder.node.ts";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import type { ExploreOptions } from "../../../../src/engines/bfs/explore-options.ts";
import type { ExploreResult } from "../../../../src/engines/bfs/explore-result.ts";
import { startKernelThread } from "../../../../src/engines/bfs/workers/start-explore-helper.ts";
import { StateStore } from "../../../../src/engines/bfs/store/state-store.ts";
import { silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { localInvariantThreads } from "../local-helpers.ts";
import { plainOptions } from "../plain-options.ts";

/** Compares every state with the explicit evaluator, encodes again after each trap, and keeps the walks and the shards small. */
export const thorough: Overrides = {
  "compiled.crossCheck.oneIn": 1,
  "compiled.trapDelay": 0,
  "compiled.walks.min": 0.002,
  "compiled.rounds.shardSlots": 16,
};

/** Returns all that a user can see of a result. */
export function visible({ findings, covered, warnings, details: { search, untaken } }: ExploreResult): object {
  const { generated, distinct, queue, depth, degrees, actions, violations } = search;
  const counted = actions.filter(({ taken }) => taken > 0);
  return { findings, covered, warnings, untaken, generated, distinct, queue, depth, degrees, counted, violations };
}

/** Returns the result of the compiled search, forced from the first state. With several workers, helpers get all batches. */
export function compiledSearch(
  problem: Problem,
  options: Partial<ExploreOptions> = {},
  overrides: Overrides = {},
  reporter = silentReporter,
): Promise<ExploreResult> {
  const startInvariantThread = localInvariantThreads(problem);
  const threads = { startKernelThread, startInvariantThread, eagerThreads: (options.workers ?? 1) > 1 };
  const all = { ...plainOptions, ...threads, compile: "always", ...options } as const;
  return withTuning({ ...thorough, ...overrides }, () => explore(problem, all, reporter));
}

/** Runs a search whose table spills once it has two small shards. */
export async function spilling<T>(search: (disk: DiskFolder) => Promise<T>): Promise<T> {
  const disk = new DiskFolder({ parent: undefined }, undefined);
  const spy = vi.spyOn(StateStore.prototype, "mayDouble", "get").mockImplementation(function (this: StateStore) {
    return this.set.isNumbered || this.set.bytes < 256 || this.set.memory.slots > 16;
  });
  try {
    return await search(disk);
  } finally {
    spy.mockRestore();
    disk.close();
  }
}

/** Runs a search with a disk, whose threads write the queue and the links to files after each group. */
export function flushingQueue<T>(search: () => Promise<T>): Promise<T> {
  const trim = vi.spyOn(StateStore.prototype, "trim").mockImplementation(function (this: StateStore, sink) {
    if (sink !== undefined && !this.set.isNumbered) this.flush(sink);
  });
  return search().finally(() => trim.mockRestore());
}

/** Returns the number of states that the kernel has expanded. */
export async function expectSameSearch(
  problem: Problem,
  options: Partial<ExploreOptions> = {},
  text = "",
  overrides: Overrides = {},
): Promise<number> {
  const [expected, printed]: string[][] = [[], []];
  const into = (lines: string[]) => ({ ...silentReporter, note: (line: string) => void lines.push(line) });
  const interpreted = await explore(
    problem,
    { ...plainOptions, ...options, workers: 1, disk: undefined, compile: "never" },
    into(expected),
  );
  const compiled = await compiledSearch(problem, options, overrides, into(printed));
  expect(visible(compiled), text).toEqual(visible(interpreted));
  expect(
    printed.filter((line) => !line.startsWith("Spilling")),
    text,
  ).toEqual(expected);
  return compiled.stats.compiledStates ?? 0;
}
