// Swarm testing (Groce et al., ISSTA 2012): each case leaves out many kinds of interruption, since one kind often ends
// the mechanism in which another would find a fault.
import * as fc from "fast-check";
import type { Options } from "../../../src/commands/task/options.ts";
import { type InterruptionPoint, interruptionPoints, rateOf } from "../../../src/runtime/interruptions.ts";
import type { Overrides } from "../../override-tuning.ts";
import { generatedModels, kindOf, type Subject } from "./models.ts";

export type Command = "explore" | "check" | "prove" | "induct";

/** One call of the command. All calls of a case but the last are cut short, and leave a checkpoint. */
export interface Call {
  /** That of NOTE(interruptions). */
  readonly seed: number;
  readonly workers: number;
  /** The call is cancelled after this share of the reference's work, or bounded at this share of its depth. */
  readonly cut: { readonly by: "work" | "depth"; readonly share: number } | null;
}

export interface Case {
  readonly subject: Subject;
  readonly command: Command;
  readonly options: Options;
  readonly tuning: Overrides;
  readonly hasCheckpoints: boolean;
  readonly calls: readonly Call[];
}

/** The kinds of cases to draw. */
export interface Scope {
  /** Each is equally likely. */
  readonly commands: readonly Command[];
  readonly workers: readonly number[];
  /** See `generatedModels`. */
  readonly size: number;
  readonly corpus: readonly Subject[];
}

/** Values that take a small model down the paths of a large one. Each constant keeps its default half of the time. */
const scaledDown: Readonly<Record<string, readonly number[]>> = {
  "compiled.attempt.delay": [0, 0.002],
  "compiled.attempt.minBudget": [0.003],
  "compiled.maxLabels": [2, 3, 4, 6, 8, 16, 64],
  "compiled.walks.maxSteps": [1, 3, 200],
  "compiled.batchStates": [4, 64],
  "compiled.rounds.shardSlots": [16, 64],
  "compiled.trapDelay": [0.05, 0.02],
  "compiled.wideInit.delay": [0],
  "compiled.encoding.maxInvariant": [0],
  "disk.graphFileBytes": [64],
  "disk.roundBytes": [64, 1024],
  "scheduler.warmUp": [0],
};

const tuning: fc.Arbitrary<Overrides> = fc
  .tuple(
    ...Object.entries(scaledDown).map(([name, values]) =>
      fc.option(
        fc.constantFrom(...values).map((value) => [name, value] as const),
        { freq: 2 },
      ),
    ),
  )
  .map((entries) => ({
    "compiled.walks.min": 0.005,
    ...Object.fromEntries(entries.filter((entry) => entry !== null)),
  }));

const seeds = fc.integer({ min: 1, max: 2 ** 30 });

/** Returns the next seed that turns on only allowed points. */
export function seedWithin(allowed: readonly InterruptionPoint[], from: number): number {
  let seed = from;
  while (interruptionPoints.some((point) => !allowed.includes(point) && rateOf(point, seed) > 0)) seed++;
  return seed;
}

const cuts = fc.record({
  by: fc.constantFrom("work", "depth"),
  share: fc.integer({ min: 0, max: 100 }).map((n) => (n / 100) ** 2),
});

/** A checkpoint after each level, or after a few, so that one of them precedes whatever changes in the search. */
const stairs: readonly Call["cut"][] = Array.from({ length: 7 }, (_, i) => ({ by: "depth", share: (i + 1) / 8 }));

/** Returns the case with this number. Those with an odd number have temporal properties. */
export async function drawCase(number: number, { commands, workers, size, corpus }: Scope): Promise<Case> {
  const [, generate] = await fc.sample(fc.noBias(fc.gen()), { seed: Math.imul(number, 0x9e3779b1), numRuns: 2 });
  const draw = <T>(arbitrary: fc.Arbitrary<T>): T => generate(() => arbitrary);
  const oneOf = <T>(...values: readonly T[]): T => draw(fc.constantFrom(...values));
  const isTemporal = number % 2 === 1;
  const candidates =
    corpus.length > 0 && oneOf(0, 1, 2, 3, 4) === 0 ? Array.from({ length: 20 }, () => oneOf(...corpus)) : [];
  const subject =
    candidates.find((one) => kindOf(one) === (isTemporal ? "temporal" : "safety")) ??
    draw(generatedModels(isTemporal, oneOf(1, size / 4, size)));
  const command = oneOf(...commands);
  const hasCheckpoints = command === "explore" && oneOf(true, true, false);
  const random = Array.from({ length: oneOf(0, 1, 1, 2, 3) }, () => draw(cuts)).sort((a, b) => a.share - b.share);
  const earlier = hasCheckpoints ? oneOf(random, random, stairs) : [];
  const quarters = oneOf(1, 2, 3, 4);
  // most other points are reached only in a pause
  const allowed = interruptionPoints.filter((point) => point === "pause" || oneOf(0, 1, 2, 3) < quarters);
  // starting a thread costs more than most cases
  const threads = oneOf(workers, workers.slice(0, 1));
  const last = oneOf(true, ...Array<boolean>(7).fill(false)) ? draw(cuts) : null;
  const calls = [...earlier, last].map((cut) => ({
    seed: seedWithin(allowed, draw(seeds)),
    workers: oneOf(...threads),
    cut,
  }));
  const ofExplore: Options = {
    compile: oneOf("auto", "auto", isTemporal ? "auto" : "always", "always", "never"),
    eagerThreads: oneOf(true, true, true, false),
    continue: oneOf(true, ...Array<boolean>(7).fill(false)),
    // the search reports this bound, and goes on
    ...oneOf<Options>({}, { length: oneOf(1, 3, 5), onBound: () => {} }),
    depthFirst: !hasCheckpoints && last === null && oneOf(true, ...Array<boolean>(11).fill(false)),
  };
  const ofCheck: Options = {
    engines: oneOf<Options["engines"]>(undefined, undefined, ["explore"]),
    keepGoing: oneOf(false, false, true),
  };
  const options = command === "explore" ? ofExplore : command === "check" ? ofCheck : {};
  return { subject, command, options, tuning: draw(tuning), hasCheckpoints, calls };
}
