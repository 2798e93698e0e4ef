import { lowestBit } from "../../../base/words.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { bitOf, type Cube, isPositive } from "../../../../encodings/finite-domains/cube.ts";

/** The values of the state bits in one state. */
type State = (bit: number) => boolean;

/**
 * The latest steps that the SAT solver has found. Most satisfiable queries of IC3 ask for a step that an earlier model
 * already shows, and they cost the most, since a model assigns every variable.
 *
 * Steps are stored in blocks of 32, with one word for each state bit, so that a cube is tested on a block at once.
 * Invariant: the source of step `i` is in F_k for every k from `#levels[i]` on.
 */
export class StepCache {
  readonly #bits: number;
  readonly #sources: Int32Array;
  readonly #targets: Int32Array;
  readonly #levels: number[] = [];
  #added = 0;

  constructor(bits: number) {
    this.#bits = bits;
    this.#sources = new Int32Array(bits * tuning.ic3.cachedBlocks);
    this.#targets = new Int32Array(bits * tuning.ic3.cachedBlocks);
  }

  /** Stores a step from a state of F_level, in place of the oldest one if the cache is full. */
  add(source: State, target: State, level: number): void {
    spend(this.#bits * ticks.cachedStep);
    const step = this.#added++ % (32 * tuning.ic3.cachedBlocks);
    const start = (step >> 5) * this.#bits;
    const mask = 1 << step; // shifts are modulo 32
    for (let bit = 0; bit < this.#bits; bit++) {
      this.#sources[start + bit] = (this.#sources[start + bit] & ~mask) | (source(bit) ? mask : 0);
      this.#targets[start + bit] = (this.#targets[start + bit] & ~mask) | (target(bit) ? mask : 0);
    }
    this.#levels[step] = level;
  }

  /** Whether a stored step leads into the cube from a state of F_level outside it. */
  enters(cube: Cube, level: number): boolean {
    for (let block = 0; 32 * block < this.#levels.length; block++) {
      const arriving = this.#within(this.#targets, block, cube);
      if (arriving === 0) continue;
      const entering = arriving & ~this.#within(this.#sources, block, cube);
      if (this.#stepsOf(block, entering).some((step) => this.#levels[step] <= level)) return true;
    }
    return false;
  }

  /** Records that F_1 .. F_level no longer contain the cube. */
  exclude(cube: Cube, level: number): void {
    for (let block = 0; 32 * block < this.#levels.length; block++)
      for (const step of this.#stepsOf(block, this.#within(this.#sources, block, cube)))
        this.#levels[step] = Math.max(this.#levels[step], level + 1);
  }

  /** Returns the mask of the block's states that are in the cube. */
  #within(states: Int32Array, block: number, cube: Cube): number {
    spend(ticks.cachedStep);
    let mask = ~0;
    for (let i = 0; i < cube.length && mask !== 0; i++) {
      const word = states[block * this.#bits + bitOf(cube[i])];
      mask &= isPositive(cube[i]) ? word : ~word;
    }
    return mask;
  }

  #stepsOf(block: number, mask: number): readonly number[] {
    const steps: number[] = [];
    for (let rest = mask; rest !== 0; rest &= rest - 1) steps.push(32 * block + lowestBit(rest));
    return steps.filter((step) => step < this.#levels.length);
  }
}
