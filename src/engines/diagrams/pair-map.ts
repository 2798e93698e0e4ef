/** A hash map from pairs of 32-bit integers to integers: the cache of an operation on diagrams. It forgets nothing,
 *  because saturation takes exponential time once its results are evicted. The first key is never 0. */
export class PairMap {
  #entries = new Int32Array(3 * 1024);
  #mask = 1023;
  #size = 0;

  get bytes(): number {
    return this.#entries.byteLength;
  }

  /** Returns `missing` for an unknown pair. */
  get(a: number, b: number): number {
    const at = this.#find(a, b);
    return this.#entries[at] === 0 ? missing : this.#entries[at + 2];
  }

  /** Returns the value. */
  set(a: number, b: number, value: number): number {
    const at = this.#find(a, b);
    const entries = this.#entries;
    if (entries[at] === 0) this.#size++;
    entries[at] = a;
    entries[at + 1] = b;
    entries[at + 2] = value;
    if (3 * this.#size > 2 * this.#mask) this.#grow();
    return value;
  }

  #find(a: number, b: number): number {
    const entries = this.#entries;
    const hash = Math.imul(Math.imul(b, 0x85ebca6b) + a, 0x9e3779b1);
    for (let i = (hash ^ (hash >>> 15)) & this.#mask; ; i = (i + 1) & this.#mask) {
      const key = entries[3 * i];
      if (key === 0 || (key === a && entries[3 * i + 1] === b)) return 3 * i;
    }
  }

  #grow(): void {
    const old = this.#entries;
    this.#entries = new Int32Array(2 * old.length);
    this.#mask = 2 * this.#mask + 1;
    this.#size = 0;
    for (let at = 0; at < old.length; at += 3) if (old[at] !== 0) this.set(old[at], old[at + 1], old[at + 2]);
  }
}

export const missing = -1;
