import { invariant } from "../../base/invariant.ts";
import { sharedBuffer } from "../../search/shared-buffer.ts";

/** A set of fingerprints of 64 bits that all threads of a search share: open addressing with linear probing, two 32-bit
 *  words a slot, at most 70 of 100 slots used, so 12 to 23 bytes a state. A slot is written once: the first word by
 *  compare-and-exchange, then the second; whoever meets a first word without its second waits the few instructions in
 *  between. Zero marks what is not written, so no word of a fingerprint is zero. A set for a graph also keeps the number
 *  of each state, for half as much memory again.
 *
 *  Growing is not concurrent: `grow` is called while no other thread works on the set, and the others `attach` to the
 *  new memory. */
export class FingerprintSet {
  /** Whether the numbers of states are kept. */
  readonly isNumbered: boolean;
  #slots: Int32Array = new Int32Array(0);
  /** The numbers of states, by slot; empty where they are not kept. */
  #numbers: Int32Array = new Int32Array(0);
  #mask = 0; // of the index of a first word, which is even

  constructor(numbered = false, buffer = sharedBuffer((numbered ? 12 : 8) * 4096)) {
    this.isNumbered = numbered;
    this.attach(buffer);
  }

  get buffer(): SharedArrayBuffer {
    return this.#slots.buffer as SharedArrayBuffer; // it was made from one
  }

  get bytes(): number {
    return this.#slots.byteLength + this.#numbers.byteLength;
  }

  /** How many fingerprints the present memory may hold. */
  get capacity(): number {
    return Math.floor((this.#slots.length / 2) * 0.7);
  }

  /** Adds the fingerprint of a state with this number, and comes back with the number; if the fingerprint was there, with
   *  that of its state, or -1 where numbers are not kept. The caller sees to it that `capacity` is not exceeded. */
  insert(first: number, second: number, number: number): number {
    const low = first === 0 ? 1 : first;
    const high = second === 0 ? 1 : second;
    const slots = this.#slots;
    const mask = this.#mask;
    for (let i = (low << 1) & mask; ; i = (i + 2) & mask) {
      let seen = Atomics.load(slots, i);
      if (seen === 0) {
        seen = Atomics.compareExchange(slots, i, 0, low);
        if (seen === 0) {
          if (this.isNumbered) this.#numbers[i >> 1] = number; // others look after they have seen the second word
          Atomics.store(slots, i + 1, high);
          return number;
        }
      }
      if (seen === low && secondWord(slots, i) === high) return this.isNumbered ? this.#numbers[i >> 1] : -1;
    }
  }

  has(first: number, second: number): boolean {
    const low = first === 0 ? 1 : first;
    const high = second === 0 ? 1 : second;
    const slots = this.#slots;
    const mask = this.#mask;
    for (let i = (low << 1) & mask; ; i = (i + 2) & mask) {
      const seen = Atomics.load(slots, i);
      if (seen === 0) return false;
      if (seen === low && secondWord(slots, i) === high) return true;
    }
  }

  /** Doubles the memory; false where the machine has no more. */
  grow(): boolean {
    const old = this.#slots;
    const oldNumbers = this.#numbers;
    if (old.length >= 2 ** 30) return false; // the index of a word has 31 bits
    try {
      this.attach(sharedBuffer(this.bytes * 2));
    } catch (error) {
      if (error instanceof RangeError) return false;
      throw error;
    }
    const slots = this.#slots;
    const mask = this.#mask;
    for (let i = 0; i < old.length; i += 2) {
      const low = old[i];
      if (low === 0) continue;
      let at = (low << 1) & mask;
      while (slots[at] !== 0) at = (at + 2) & mask;
      slots[at] = low;
      slots[at + 1] = old[i + 1];
      if (this.isNumbered) this.#numbers[at >> 1] = oldNumbers[i >> 1];
    }
    return true;
  }

  /** Goes on with memory that another thread has grown. */
  attach(buffer: SharedArrayBuffer): void {
    const slots = buffer.byteLength / (this.isNumbered ? 12 : 8);
    invariant((slots & (slots - 1)) === 0, "the number of slots is a power of two");
    this.#slots = new Int32Array(buffer, 0, 2 * slots);
    if (this.isNumbered) this.#numbers = new Int32Array(buffer, 8 * slots);
    this.#mask = 2 * slots - 1;
  }
}

function secondWord(slots: Int32Array, i: number): number {
  let word = Atomics.load(slots, i + 1);
  while (word === 0) word = Atomics.load(slots, i + 1);
  return word;
}
