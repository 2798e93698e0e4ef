// A model that is long enough for a hand-over, and a search that records all that it reports.
import { MessageChannel } from "node:worker_threads";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import type { ExploreOptions } from "../../../../src/engines/bfs/explore-options.ts";
import type { Obstacle } from "../../../../src/engines/shared/states/counters.ts";
import { workwatch } from "../../../../src/runtime/index.ts";
import { type StepProgress, silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { plainOptions } from "../plain-options.ts";

export const textOfCounters = (definitions: string) => String.raw`---- MODULE Spec ----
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
export const counters = (definitions = "", config = "") =>
  problemOf(
    textOfCounters(definitions),
    `INIT Init CHECK_DEADLOCK FALSE ${config.includes("NEXT") ? "" : "NEXT Plain"} ${config}`,
  );

/** Scales the attempts down to that model. */
export const early: Overrides = {
  "compiled.attempt.delay": 0.01,
  "compiled.attempt.minBudget": 0.01,
  "compiled.walks.min": 0.005,
  "compiled.noteDelay": 0.1,
};

type SearchOptions = Partial<ExploreOptions> & { readonly onStep?: (progress: StepProgress) => void };

export async function search(problem: Problem, options: SearchOptions = {}, overrides = early) {
  const progress: StepProgress[] = [];
  const notes: string[] = [];
  const reporter = {
    ...silentReporter,
    step: (one: StepProgress) => {
      progress.push(one);
      options.onStep?.(one);
    },
    note: (text: string) => void notes.push(text),
  };
  const worked = workwatch();
  const obstacles: Obstacle[] = [];
  const onObstacles = (found: readonly Obstacle[]) => void obstacles.push(...found);
  const all = { ...plainOptions, compile: "auto", onObstacles, ...options } as const;
  const result = await withTuning(overrides, () => explore(problem, all, reporter));
  return { result, progress, notes, obstacles, work: worked(), byKernel: result.stats.compiledStates };
}

export const interpreted = (problem: Problem, options = {}) => search(problem, { ...options, compile: "never" });

/** Starts a helper that never gets ready. */
export function startIdleHelper() {
  const { port1: port } = new MessageChannel();
  return { port, failure: new Promise<never>(() => {}), end: async () => port.close() };
}
