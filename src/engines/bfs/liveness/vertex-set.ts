/** A set of pairs of a node of the state graph and a state of a tableau. It takes one bit for each node and each
 *  tableau state up to the greatest. */
export class VertexSet {
  bytes = 0;
  readonly #words: number;
  readonly #rows: Int32Array[] = [];

  constructor(nodes: number) {
    this.#words = Math.ceil(nodes / 32);
  }

  has(node: number, state: number): boolean {
    return state < this.#rows.length && (this.#rows[state][node >> 5] & (1 << node)) !== 0;
  }

  /** Returns whether the pair is new. */
  add(node: number, state: number): boolean {
    while (this.#rows.length <= state) {
      this.#rows.push(new Int32Array(this.#words));
      this.bytes += 4 * this.#words;
    }
    const row = this.#rows[state];
    if ((row[node >> 5] & (1 << node)) !== 0) return false;
    row[node >> 5] |= 1 << node;
    return true;
  }
}
