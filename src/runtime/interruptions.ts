// NOTE(interruptions): most faults of a search lie where one mechanism interrupts another, and an ordinary test takes only
// one such path. So a seeded switch for tests makes each point of interruption fire at random, like BUGGIFY in
// FoundationDB's simulation (Zhou et al., SIGMOD 2021). A seed turns on some of the points, each with its own rate.
// `test/fuzz/interruptions` compares the answers with undisturbed ones.
import { resetBetweenCalls } from "./call-state.ts";
import { tuning } from "./tuning.ts";

/** For each point: the share of the seeds that turn it on, and the least and the greatest chance that it then fires. */
const points = {
  /** A long computation yields, and checks its limits. */
  pause: [0.7, 0.01, 1],
  /** The interpreter pauses for an attempt to compile. */
  attempt: [0.6, 0.02, 0.7],
  /** Such an attempt has no budget, and takes over even if it is slower. */
  takeOver: [0.5, 0.05, 1],
  /** An optional computation is abandoned early. */
  work: [0.3, 0.01, 0.7],
  /** An encoding fails. */
  compilation: [0.25, 0.01, 0.5],
  /** A compiled search spends its budget before it has caught up. */
  discard: [0.3, 0.005, 0.3],
  /** The queue, the table or the state graph spills. */
  spill: [0.4, 0.02, 1],
  checkpoint: [0.5, 0.005, 0.2],
  /** A file is busy, and cannot be deleted. */
  deletion: [0.3, 0.02, 0.7],
  /** The work budget of a part of a run ends early. */
  budget: [0.15, 0.02, 0.7],
  /** A check of the memory fails. */
  memory: [0.1, 0.002, 0.2],
  /** A worker or a helper thread runs out of memory. */
  thread: [0.15, 0.002, 0.2],
  /** Any file operation fails. */
  file: [0.1, 0.002, 0.1],
  /** A new value does not fit the features of the compiled search. */
  value: [0.3, 0.02, 0.5],
} as const;

export type InterruptionPoint = keyof typeof points;

const isPoint = (name: string): name is InterruptionPoint => name in points;

export const interruptionPoints: readonly InterruptionPoint[] = Object.keys(points).filter(isPoint);

let draws = 0;
resetBetweenCalls(() => {
  draws = 0;
});

/** Returns a number in [0, 1) that depends only on the three integers. */
function fractionOf(seed: number, stream: number, index: number): number {
  let word = seed;
  for (const part of [stream, index, 0]) {
    word = Math.imul(word ^ (word >>> 16) ^ part, 0x9e3779b1);
    word = Math.imul(word ^ (word >>> 15), 0x85ebca6b);
  }
  return ((word ^ (word >>> 16)) >>> 0) / 2 ** 32;
}

/** Returns the chance that a point fires under a seed; 0 if that seed turns it off. */
export function rateOf(point: InterruptionPoint, seed: number): number {
  const [[share, min, max], stream] = [points[point], interruptionPoints.indexOf(point) + 1];
  return seed !== 0 && fractionOf(seed, stream, 0) < share ? min * (max / min) ** fractionOf(seed, stream, 1) : 0;
}

/** Whether the point fires now. It never does unless a test has set `tuning.interruptions.seed`. */
export function interrupts(point: InterruptionPoint): boolean {
  const seed: number = tuning.interruptions.seed;
  return seed !== 0 && fractionOf(seed, 0, draws++) < rateOf(point, seed);
}

/** Returns the amount, or if the point fires, a random one from 1 to that, on a logarithmic scale. */
export function shortened(point: InterruptionPoint, ticks: number): number {
  if (!interrupts(point)) return ticks;
  return Math.ceil(Math.min(ticks, 2 ** 24) ** fractionOf(tuning.interruptions.seed, 0, draws++));
}

/** Throws an error that says that this thread is out of memory, if that point fires. */
export function mayLoseThread(): void {
  if (interrupts("thread")) throw new RangeError("allocation failed (injected)");
}
