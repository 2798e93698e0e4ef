// The compiled search must be indistinguishable from the interpreter with one worker.
import { expect } from "vitest";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import type { ExploreOptions, ExploreResult } from "../../../../src/engines/bfs/explore-options.ts";
import { startKernelThread } from "../../../../src/engines/bfs/start-explore-helper.ts";
import { silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { plainOptions } from "../plain-options.ts";

/** Compares every state with the explicit evaluator, encodes again after each trap, and keeps the walks short. */
export const thorough: Overrides = {
  "compiled.crossCheck.oneIn": 1,
  "compiled.trapDelay": 0,
  "compiled.walks.min": 0.002,
};

/** Returns all that a user can see of a result. */
export function visible({ findings, covered, warnings, details: { search, untaken } }: ExploreResult): object {
  const { generated, distinct, queue, depth, degrees, actions } = search;
  const counted = actions.filter(({ taken }) => taken > 0);
  return { findings, covered, warnings, untaken, generated, distinct, queue, depth, degrees, counted };
}

/** Returns the result of the compiled search, forced from the first state. With several workers, helpers get all batches. */
export function compiledSearch(
  problem: Problem,
  options: Partial<ExploreOptions> = {},
  overrides: Overrides = {},
  reporter = silentReporter,
): Promise<ExploreResult> {
  const threads = { startKernelThread, eagerThreads: (options.workers ?? 1) > 1 };
  const all = { ...plainOptions, ...threads, compile: "always", ...options } as const;
  return withTuning({ ...thorough, ...overrides }, () => explore(problem, all, reporter));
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
  const interpreted = await explore(problem, { ...plainOptions, ...options, workers: 1 }, into(expected));
  const compiled = await compiledSearch(problem, options, overrides, into(printed));
  expect(visible(compiled), text).toEqual(visible(interpreted));
  expect(printed, text).toEqual(expected);
  return compiled.stats.compiledStates ?? 0;
}
