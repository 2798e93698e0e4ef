import { spend, ticks, tuning } from "../../../runtime/index.ts";
import type { Gates } from "./gates.ts";
import type { Move, Moves } from "./moves.ts";
import type { StateTable } from "./state-table.ts";
import { lowestBit } from "../../../base/words.ts";

/** For `phase` rounds, each action has the weight 1, `skew` or its square. A lane restarts after `patience` without
 *  a new state, where a move that no lane can take counts 1 and any other 8. `rareShare` of the restarts are at
 *  states that were among the first `rareCount` with some pair of literals. */
const walking = { skew: 6, phase: 300, patience: 300, rareShare: 0.35, rareCount: 15 } as const;

const lanes = 32;
/** Pairs of bits are counted in a table of this size, modulo which they may collide. */
const pairSlots = 1 << 22;

/** Random walks that add their states to a sample. They run in 32 lanes, and each round tries one move in all of them.
 *  Invariant: each state of the sample that they add is a successor of its parent. */
export class Walks {
  /** Sampled states that are bad, or from which a bad step starts. */
  readonly suspects = new Set<number>();
  readonly #sample: StateTable;
  readonly #moves: Moves;
  readonly #random: () => number;
  readonly #isWithin: Gates;
  readonly #isBad: Gates;
  /** The states of the lanes, in three forms: a word for each bit, a row for each lane, and their numbers. */
  readonly #words: Int32Array;
  readonly #rows: Int32Array;
  readonly #states = new Int32Array(lanes);
  /** The time at which each lane last found a new state. */
  readonly #foundAt = new Int32Array(lanes);
  #time = 0;
  /** The lanes whose states satisfy the constraints. */
  #within = 0;
  readonly #pairs = new Uint8Array(pairSlots);
  /** States that were among the first with some pair of literals. They lead to the corners of the state space. */
  readonly #rare: number[] = [];
  /** The number of states that have been tested with `#isBad`. */
  #tested = 0;

  constructor(sample: StateTable, moves: Moves, random: () => number) {
    this.#sample = sample;
    this.#moves = moves;
    this.#random = random;
    this.#isWithin = moves.compile([moves.isWithin]);
    this.#isBad = moves.compile([moves.isBad]);
    this.#words = new Int32Array(sample.bitCount);
    this.#rows = new Int32Array(lanes * sample.width);
  }

  /** Walks for so many rounds, or until it has `wanted` new states. A lane that finds none for a while restarts at one
   *  of `starts`, or without these anywhere in the sample. */
  run(rounds: number, wanted: number, starts: readonly number[] = []): void {
    const sample = this.#sample;
    const { skew, phase, patience } = walking;
    const end = Math.min(sample.size + wanted, tuning.samples.maxBits / Math.max(64, sample.bitCount));
    const { byAction } = this.#moves;
    let actions: readonly (readonly Move[])[] = [];
    this.#time = 0;
    this.#foundAt.fill(-patience - 1);
    for (let round = 0; round < rounds && sample.size < end && byAction.length > 0; round++) {
      // swarm testing (Groce et al., ISSTA'12): for a while, some actions are far more likely than others
      if (round % phase === 0) actions = byAction.flatMap((moves) => Array(skew ** this.#below(3)).fill(moves));
      if (round % 16 === 0) this.#restartIdle(patience, starts);
      const moves = actions[this.#below(actions.length)];
      const move = moves[this.#below(moves.length)];
      const enabled = move.guard.run(this.#words);
      this.#time += enabled === 0 ? 1 : 8;
      if (enabled !== 0) this.#take(move, enabled);
    }
    for (let w = this.#tested >> 5; 32 * w < sample.size; w++)
      for (let bad = this.#isBad.run(sample.columns, w, sample.stride); bad !== 0; bad &= bad - 1)
        if (32 * w + lowestBit(bad) < sample.size) this.suspects.add(32 * w + lowestBit(bad));
    this.#tested = sample.size;
  }

  #below(count: number): number {
    return Math.floor(this.#random() * count);
  }

  #restartIdle(patience: number, starts: readonly number[]): void {
    for (let lane = 0; lane < lanes; lane++) {
      if (this.#time - this.#foundAt[lane] <= patience) continue;
      const pool = starts.length === 0 && this.#random() < walking.rareShare ? this.#rare : starts;
      // the square favours the early states, which are close to the initial ones
      const anyState = (): number => Math.floor(this.#random() ** 2 * this.#sample.size);
      this.#load(lane, pool.length === 0 ? anyState() : pool[this.#below(pool.length)]);
      this.#foundAt[lane] = this.#time;
    }
    this.#within = this.#isWithin.run(this.#words);
  }

  #load(lane: number, state: number): void {
    const { rows, width } = this.#sample;
    spend(width * ticks.sampleWord);
    for (let w = 0; w < width; w++) {
      for (let changed = this.#rows[lane * width + w] ^ rows[state * width + w]; changed !== 0; changed &= changed - 1)
        this.#words[32 * w + lowestBit(changed)] ^= 1 << lane;
      this.#rows[lane * width + w] = rows[state * width + w];
    }
    this.#states[lane] = state;
  }

  #take({ effect, writes }: Move, enabled: number): void {
    const sample = this.#sample;
    const [words, rows, width] = [this.#words, this.#rows, sample.width];
    const bad = effect.run(words) & enabled & this.#within;
    for (let rest = bad; rest !== 0; rest &= rest - 1) this.suspects.add(this.#states[lowestBit(rest)]);
    // a quarter of the lanes stay behind, so that equal ones part
    const taken = enabled & this.#within & effect.output(1) & ~bad & (this.#below(2 ** 32) | this.#below(2 ** 32));
    let moved = 0;
    for (let i = 0; i < writes.length; i++) {
      const bit = writes[i];
      const changed = (effect.output(i + 2) ^ words[bit]) & taken;
      words[bit] ^= changed;
      moved |= changed;
      for (let rest = changed; rest !== 0; rest &= rest - 1) rows[lowestBit(rest) * width + (bit >> 5)] ^= 1 << bit;
    }
    if (moved === 0) return;
    const within = this.#isWithin.run(words);
    for (; moved !== 0; moved &= moved - 1) {
      const lane = lowestBit(moved);
      const [parent, size] = [this.#states[lane], sample.size];
      const state = sample.add(rows, lane * width, parent);
      if ((within & (1 << lane)) === 0) {
        this.#load(lane, parent);
        continue;
      }
      this.#states[lane] = state;
      if (state < size) continue;
      this.#foundAt[lane] = this.#time;
      if (this.#countPairs(state, parent)) this.#rare.push(state);
    }
  }

  /** Counts the pairs of a literal that the step has made true and a bit that is set. Returns whether one is rare. */
  #countPairs(state: number, parent: number): boolean {
    const { rows, width, bitCount } = this.#sample;
    const { rareCount } = walking;
    const pairs = this.#pairs;
    let isRare = false;
    let count = 0;
    for (let w = 0; w < width; w++) {
      const word = rows[state * width + w];
      for (let changed = word ^ rows[parent * width + w]; changed !== 0; changed &= changed - 1) {
        const literal = 2 * (32 * w + lowestBit(changed)) + ((word & changed & -changed) === 0 ? 1 : 0);
        for (let v = 0; v < width; v++)
          for (let set = rows[state * width + v]; set !== 0; set &= set - 1, count++) {
            const slot = (literal * bitCount + 32 * v + lowestBit(set)) & (pairSlots - 1);
            if (pairs[slot] >= rareCount) continue;
            pairs[slot]++;
            isRare = true;
          }
      }
    }
    spend((count >> 2) * ticks.gates);
    return isRare;
  }
}
