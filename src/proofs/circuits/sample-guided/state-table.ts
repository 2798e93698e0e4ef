import { spend, ticks } from "../../../runtime/index.ts";
import {
  type BitLiteral,
  bitLiteral,
  bitOf,
  type Cube,
  isPositive,
} from "../../../../encodings/finite-domains/cube.ts";
import { lowestBit, popCount } from "../../../base/words.ts";

/** A set of states, numbered in the order of their arrival. Each is stored as a row of bits, to be looked up, and across
 *  the columns of the bits, so that a cube is tested on 32 states at once. */
export class StateTable {
  readonly bitCount: number;
  /** The words of one row. */
  readonly width: number;
  size = 0;
  rows = new Int32Array(0);
  /** The word of bit `i` for the states from `32 * w` is at `i * stride + w`. */
  columns = new Int32Array(0);
  stride = 0;
  /** The state from which each was reached; -1 for none. */
  #parents = new Int32Array(0);
  /** An open-addressing hash table of the states' numbers plus one. */
  #slots = new Int32Array(0);
  /** The number of states in which each bit is set. */
  readonly #counts: Int32Array;

  constructor(bitCount: number) {
    this.bitCount = bitCount;
    this.width = (bitCount + 31) >> 5;
    this.#counts = new Int32Array(bitCount);
    this.#grow();
  }

  /** Adds the state in which `isSet` holds for the bits, unless it is known, and returns its number. */
  addBits(isSet: (bit: number) => boolean, parent = -1): number {
    const row = new Int32Array(this.width);
    spend(this.bitCount * ticks.cachedStep);
    for (let bit = 0; bit < this.bitCount; bit++) if (isSet(bit)) row[bit >> 5] |= 1 << bit;
    return this.add(row, 0, parent);
  }

  /** Like `addBits`, for the row at an offset. */
  add(source: Int32Array, offset: number, parent: number): number {
    const { width } = this;
    spend(ticks.sampleLookup + width);
    const slot = this.#slotOf(source, offset);
    if (this.#slots[slot] !== 0) return this.#slots[slot] - 1;
    const state = this.size++;
    this.#slots[slot] = this.size;
    this.#parents[state] = parent;
    spend(width * ticks.sampleWord);
    for (let w = 0; w < width; w++) {
      this.rows[state * width + w] = source[offset + w];
      for (let word = source[offset + w]; word !== 0; word &= word - 1) {
        const bit = 32 * w + lowestBit(word);
        this.columns[bit * this.stride + (state >> 5)] |= 1 << state;
        this.#counts[bit]++;
      }
    }
    if (this.size === 32 * this.stride) this.#grow();
    return state;
  }

  satisfies(state: number, literal: BitLiteral): boolean {
    return ((this.rows[state * this.width + (literal >> 6)] >> (literal >> 1)) & 1) !== (literal & 1);
  }

  /** Returns the cube that contains only this state. */
  cubeOf(state: number): Cube {
    return Array.from({ length: this.bitCount }, (_, i) => bitLiteral(i, this.satisfies(state, bitLiteral(i, true))));
  }

  /** Returns the state from which this one was first reached; -1 for none. */
  parentOf(state: number): number {
    return this.#parents[state];
  }

  /** Returns the path by which a state was first reached. */
  pathTo(state: number): readonly number[] {
    const path: number[] = [];
    for (let at = state; at >= 0; at = this.#parents[at]) path.push(at);
    return path.reverse();
  }

  /** Returns up to `limit` states that satisfy all literals, no two from one word. It reads the words that hold the
   *  states in `from..to - 1`, the latest first. */
  find(literals: readonly BitLiteral[], limit: number, from = 0, to = this.size): number[] {
    if (literals.length === 0) return to > from ? [to - 1] : [];
    const { columns, size, stride } = this;
    const first = from >> 5;
    const last = (to - 1) >> 5;
    // four literals are tested without a branch, and in a long scan the rarest
    const sorted = literals.length > 4 && last - first > 200 ? this.#rarestFirst(literals) : literals;
    const count = sorted.length;
    const p = sorted[0];
    const q = sorted[1 % count];
    const r = sorted[2 % count];
    const s = sorted[3 % count];
    const a = (p >> 1) * stride;
    const b = (q >> 1) * stride;
    const c = (r >> 1) * stride;
    const d = (s >> 1) * stride;
    const found: number[] = [];
    let w = last;
    let further = 0;
    for (; w >= first; w--) {
      let word = (columns[a + w] ^ -(p & 1)) & (columns[b + w] ^ -(q & 1));
      word &= (columns[c + w] ^ -(r & 1)) & (columns[d + w] ^ -(s & 1));
      if (word === 0) continue;
      for (let i = 4; i < count && word !== 0; i++, further++)
        word &= columns[(sorted[i] >> 1) * stride + w] ^ -(sorted[i] & 1);
      if (word !== 0 && 32 * w + lowestBit(word) < size && found.push(32 * w + lowestBit(word)) === limit) break;
    }
    spend(ticks.scan + ((last - w + 2 * further) >> 3) * ticks.scannedWords);
    return found;
  }

  /** Returns a function that returns, for each of the `limit` states that falsify the fewest of the literals, the
   *  indexes of the literals that it falsifies. */
  differences(literals: Cube): (states: readonly number[], limit: number) => readonly (readonly number[])[] {
    const { width } = this;
    const [mask, values] = [new Int32Array(width), new Int32Array(width)];
    const indexes = new Int32Array(this.bitCount);
    for (const [i, literal] of literals.entries()) {
      const bit = bitOf(literal);
      mask[bit >> 5] |= 1 << bit;
      if (isPositive(literal)) values[bit >> 5] |= 1 << bit;
      indexes[bit] = i;
    }
    const falsified = (state: number, w: number): number => (this.rows[state * width + w] ^ values[w]) & mask[w];
    return (states, limit) => {
      spend(states.length * (ticks.sampleLookup + width));
      const counted = states.map((state) => {
        let count = 0;
        for (let w = 0; w < width; w++) count += popCount(falsified(state, w));
        return { state, count };
      });
      const nearest = counted.sort((a, b) => a.count - b.count).slice(0, limit);
      return nearest.map(({ state }) => {
        const found: number[] = [];
        for (let w = 0; w < width; w++)
          for (let word = falsified(state, w); word !== 0; word &= word - 1)
            found.push(indexes[32 * w + lowestBit(word)]);
        return found;
      });
    };
  }

  #rarestFirst(literals: readonly BitLiteral[]): readonly BitLiteral[] {
    const count = (l: BitLiteral): number =>
      isPositive(l) ? this.#counts[bitOf(l)] : this.size - this.#counts[bitOf(l)];
    return literals.toSorted((a, b) => count(a) - count(b));
  }

  /** Returns the slot that has the row, or the free one for it. */
  #slotOf(source: Int32Array, offset: number): number {
    const { rows, width } = this;
    const slots = this.#slots;
    let hash = 0;
    for (let w = 0; w < width; w++) {
      hash = Math.imul(hash ^ source[offset + w], 0x9e3779b1);
      hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
      hash ^= hash >>> 13;
    }
    for (let slot = hash & (slots.length - 1); ; slot = (slot + 1) & (slots.length - 1)) {
      if (slots[slot] === 0) return slot;
      const start = (slots[slot] - 1) * width;
      let w = 0;
      while (w < width && rows[start + w] === source[offset + w]) w++;
      if (w === width) return slot;
    }
  }

  #grow(): void {
    const stride = Math.max(32, 2 * this.stride);
    const [rows, parents] = [new Int32Array(32 * stride * this.width), new Int32Array(32 * stride)];
    const columns = new Int32Array(stride * this.bitCount);
    rows.set(this.rows);
    parents.set(this.#parents);
    for (let bit = 0; bit < this.bitCount; bit++)
      columns.set(this.columns.subarray(bit * this.stride, (bit + 1) * this.stride), bit * stride);
    [this.rows, this.#parents, this.columns, this.stride] = [rows, parents, columns, stride];
    this.#slots = new Int32Array(64 * stride);
    for (let state = 0; state < this.size; state++) this.#slots[this.#slotOf(rows, state * this.width)] = state + 1;
  }
}
