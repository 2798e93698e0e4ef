// NOTE(image hashes): symmetric states have the same images under the group, so the hashes of those images, in any order,
// determine a fingerprint. These hashes are far from independent: each is a sum with a term for each part of the state.
// If two states have one hash in common by chance, they have many, often the least and the greatest among them. So each
// hash is mixed as a whole, and all of them are added. Two states then collide as often as 64 random bits do.
import { hashEntry, secondWord } from "../../../core/value/hash.ts";

/** Combines the hashes of a state's images into its fingerprint. */
export interface ImageHashes {
  clear(): void;
  add(first: number, second: number): void;
  /** Writes the two words of the fingerprint. Precondition: a hash was added. */
  write(into: Int32Array): void;
}

/** 2^64 less this number is a prime. */
const belowPrime = 59;
const wordSize = 2 ** 32;

/** Adds the mixed hashes modulo a prime. Modulo 2^64, a state with 2^k equal images would lose k bits. The kernel of the
 *  compiled search computes the same, in `fingerprint.ts`. Precondition: there are fewer than 2^21 hashes. */
export class MixedSum implements ImageHashes {
  /** The exact sums of the low and of the high words. */
  readonly #sums = new Float64Array(2);

  clear(): void {
    this.#sums[0] = this.#sums[1] = 0;
  }

  add(first: number, second: number): void {
    this.#sums[0] += hashEntry(0, 0, first, second) >>> 0;
    this.#sums[1] += secondWord() >>> 0;
  }

  write(into: Int32Array): void {
    const sums = this.#sums;
    const low = sums[0] + belowPrime * Math.floor(sums[1] / wordSize);
    into[0] = low;
    into[1] = sums[1] + Math.floor(low / wordSize);
  }
}

/** Mixes the least hash with the greatest, as in checkpoints of formats 2 and 3. It loses up to half a bit for each
 *  independent swap in the group. Its results must never change. */
export class Extremes implements ImageHashes {
  /** The least and the greatest hash so far, in two words each. */
  readonly #words = new Int32Array(4);
  #isEmpty = true;

  clear(): void {
    this.#isEmpty = true;
  }

  add(first: number, second: number): void {
    const words = this.#words;
    if (this.#isEmpty || (first - words[0] || second - words[1]) < 0) words.set([first, second], 0);
    if (this.#isEmpty || (first - words[2] || second - words[3]) > 0) words.set([first, second], 2);
    this.#isEmpty = false;
  }

  write(into: Int32Array): void {
    const words = this.#words;
    const key = hashEntry(0, 0, words[0], words[1]);
    into[0] = hashEntry(key, secondWord(), words[2], words[3]);
    into[1] = secondWord();
  }
}
