// The cache behind learned steps. A state is a vector of slots, each holding the id of a value. An inner node of a tree
// tests one slot, and has an edge for each id that has been seen there. A leaf holds the result of an evaluation that
// read only the slots on its path.
/** The result of a lookup that reaches no leaf. */
export const unknown = -1;

/**
 * Decision trees over the slots of a vector, whose leaves hold natural numbers. A node is a positive number, and a leaf
 * is -1 minus its result. All edges are in one hash table.
 */
export class DecisionTrees {
  /** Two words per tree: its root (0 if it is empty), and the slot that the root tests. */
  readonly #roots: Int32Array;
  /** Four words per edge: the parent node (0 if the entry is free), the id in the slot that it tests, the child, and
   *  the slot that the child tests. */
  #edges = new Int32Array(4 << 8);
  #edgeCount = 0;
  #nodeCount = 0;
  /** The number of edges that lookups have followed; the caller resets it. */
  followed = 0;

  constructor(count: number) {
    this.#roots = new Int32Array(2 * count);
  }

  get bytes(): number {
    return this.#edges.byteLength;
  }

  /** Returns the result of the leaf that the vector `ids` leads to, or `unknown`. A missing edge reads as node 0. */
  lookUp(tree: number, ids: Int32Array): number {
    const edges = this.#edges;
    let node = this.#roots[2 * tree];
    let slot = this.#roots[2 * tree + 1];
    while (node > 0) {
      const at = probe(edges, node, ids[slot]);
      node = edges[at + 2];
      slot = edges[at + 3];
      this.followed++;
    }
    return -1 - node;
  }

  /** Like `lookUp`, and also records which slots the path tests. It writes a 64-bit mask to `masks[offset]` and the
   *  next word, with one bit for each slot modulo 64. */
  trace(tree: number, ids: Int32Array, masks: Int32Array, offset: number): number {
    const edges = this.#edges;
    let node = this.#roots[2 * tree];
    let slot = this.#roots[2 * tree + 1];
    masks[offset] = masks[offset + 1] = 0;
    while (node > 0) {
      masks[offset + ((slot >> 5) & 1)] |= 1 << slot;
      const at = probe(edges, node, ids[slot]);
      node = edges[at + 2];
      slot = edges[at + 3];
      this.followed++;
    }
    return -1 - node;
  }

  /** Adds a leaf for a vector that has none. Precondition: `result` depends only on the slots in `reads`. The path may
   *  test other slots too, so `reads` need not be in a reproducible order. */
  insert(tree: number, ids: Int32Array, reads: readonly number[], result: number): void {
    const tested = new Set<number>();
    // `links[at]` is the reference to the current node, in the roots or in an edge; the next word is its slot
    let links: Int32Array = this.#roots;
    let at = 2 * tree;
    for (let next = 0; links[at] >= 0;) {
      if (links[at] === 0) {
        while (next < reads.length && tested.has(reads[next])) next++;
        links[at] = next === reads.length ? -1 - result : ++this.#nodeCount;
        if (next === reads.length) return;
        links[at + 1] = reads[next];
      }
      const [node, slot] = [links[at], links[at + 1]];
      tested.add(slot);
      at = this.#edge(node, ids[slot]) + 2;
      links = this.#edges;
    }
  }

  /** Returns the offset of an edge in the table, and adds the edge if it is new. */
  #edge(node: number, id: number): number {
    // an edge has four words, so this keeps the table at most half full
    if (8 * this.#edgeCount >= this.#edges.length) this.#grow();
    const at = probe(this.#edges, node, id);
    if (this.#edges[at] === 0) this.#edgeCount++;
    this.#edges[at] = node;
    this.#edges[at + 1] = id;
    return at;
  }

  #grow(): void {
    const old = this.#edges;
    const edges = (this.#edges = new Int32Array(2 * old.length));
    for (let i = 0; i < old.length; i += 4) {
      if (old[i] === 0) continue;
      const at = probe(edges, old[i], old[i + 1]);
      for (let j = 0; j < 4; j++) edges[at + j] = old[i + j];
    }
  }
}

/** Returns the offset of an edge in the table, or that of the free entry where it belongs. */
function probe(edges: Int32Array, node: number, id: number): number {
  const mask = edges.length - 1;
  const mixed = Math.imul(Math.imul(node, 0x9e3779b1) ^ id, 0x85ebca6b);
  let at = ((mixed ^ (mixed >>> 15)) << 2) & mask;
  while (edges[at] !== 0 && (edges[at] !== node || edges[at + 1] !== id)) at = (at + 4) & mask;
  return at;
}
