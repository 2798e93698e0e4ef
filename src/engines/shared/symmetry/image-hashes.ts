// NOTE(image hashes): symmetric states have the same images under the group, so the hashes of those images, in any order,
// determine a fingerprint. These hashes are far from independent: each is a sum with a term for each part of the state.
// If two states have one hash in common by chance, they have many, often the least and the greatest among them. So each
// hash is mixed as a whole, and all of them are added. Two states then collide as often as 64 random bits do.
import { hashEntry, secondWord } from "../../../core/value/hash.ts";

/** 2^64 less this number is a prime. */
const belowPrime = 59;
const wordSize = 2 ** 32;

/** Combines the hashes of a state's images into its fingerprint.
 *  Adds the mixed hashes modulo a prime. Modulo 2^64, a state with 2^k equal images would lose k bits. The kernel of the
 *  compiled search computes the same, in `fingerprint.ts`. Precondition: there are fewer than 2^21 hashes. */
export class MixedSum {
  /** The exact sums of the low and of the high words. */
  readonly #sums = new Float64Array(2);

  clear(): void {
    this.#sums[0] = this.#sums[1] = 0;
  }

  add(first: number, second: number): void {
    this.#sums[0] += hashEntry(0, 0, first, second) >>> 0;
    this.#sums[1] += secondWord() >>> 0;
  }

  /** Writes the two words of the fingerprint. */
  write(into: Int32Array): void {
    const sums = this.#sums;
    const low = sums[0] + belowPrime * Math.floor(sums[1] / wordSize);
    into[0] = low;
    into[1] = sums[1] + Math.floor(low / wordSize);
  }
}
