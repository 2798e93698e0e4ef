import type { VariableId } from "../../../core/ir/ir.ts";
import { tuning } from "../../../runtime/index.ts";
import { sharedBuffer } from "../../shared/states/shared-buffer.ts";
import { exactDifference, wordsOf } from "./feature-hash.ts";
import type { Features } from "./features.ts";
import { endOfState } from "./format.ts";

/** Returns an empty table for a memo: two words for each slot, which the low bits of a hash select. Threads may share it
 *  without locks. A torn slot has the words of two hashes, which is no more likely to match than any other pair. */
export function newMemoTable(maxBytes = Infinity): Int32Array {
  const bits = Math.min(tuning.compiled.invariantMemoBits, Math.floor(Math.log2(maxBytes / 8)));
  return new Int32Array(sharedBuffer(8 << Math.max(0, bits)));
}

/** Follows a state by a 64-bit hash of the variables that an invariant reads, and remembers the hashes under which it has
 *  held. Precondition: the invariant has no effect but Print, so that those variables determine its value. */
export class InvariantMemo {
  readonly #features: Features;
  readonly #variables: ReadonlySet<VariableId>;
  /** Two words for each feature, which are 0 for the other variables. */
  #keys = new Int32Array(0);
  readonly #held: Int32Array;
  readonly #hash = new Int32Array(2);

  constructor(features: Features, variables: ReadonlySet<VariableId>, table: Int32Array) {
    this.#features = features;
    this.#variables = variables;
    this.#held = table;
  }

  get bytes(): number {
    return this.#held.byteLength;
  }

  get hasHeld(): boolean {
    const slot = this.#slot;
    return this.#held[slot] === this.#hash[0] && this.#held[slot + 1] === this.#hash[1];
  }

  /** Moves to the state without features. */
  reset(): void {
    const [{ all }, known] = [this.#features, this.#keys];
    this.#hash.set([0, 1]); // an empty slot is 0
    if (known.length === 2 * all.length) return;
    this.#keys = new Int32Array(2 * all.length);
    this.#keys.set(known);
    for (let feature = known.length / 2; feature < all.length; feature++)
      if (this.#variables.has(all[feature].slot.variable.id))
        this.#keys.set(wordsOf(exactDifference([feature])), 2 * feature);
  }

  /** Moves to the state of a batch that begins at this offset, and returns the offset of the next. */
  advance(differences: Uint16Array, start: number): number {
    const keys = this.#keys;
    const hash = this.#hash;
    let at = start;
    for (let feature = differences[at++]; feature !== endOfState; feature = differences[at++]) {
      hash[0] ^= keys[2 * feature];
      hash[1] ^= keys[2 * feature + 1];
    }
    return at;
  }

  remember(): void {
    const slot = this.#slot;
    this.#held[slot] = this.#hash[0];
    this.#held[slot + 1] = this.#hash[1];
  }

  /** Remembers all states of a batch, and returns the number of those that it did not know. */
  rememberAll(differences: Uint16Array): number {
    let misses = 0;
    this.reset();
    for (let at = 0; at < differences.length;) {
      at = this.advance(differences, at);
      if (this.hasHeld) continue;
      this.remember();
      misses++;
    }
    return misses;
  }

  get #slot(): number {
    return (this.#hash[0] << 1) & (this.#held.length - 1);
  }
}
