import { growInt32 } from "../../base/grow.ts";
import { spend, ticks } from "../../runtime/index.ts";

/** The terminal nodes: false or the empty set, and true or the end of a state. */
export const ZERO = 0;
export const ONE = 1;

/** The level of the terminals. Levels increase from the root downwards. */
export const bottom = 2 ** 30 - 1;

/** The unique table of a multi-valued decision diagram: nodes with the same level and children are one number.
 *  A node is built on a stack, between `open` and `close`, so operations allocate no arrays. */
export class NodeTable {
  /** A node is the offset of its level, which its arity and its children follow. */
  #words = Int32Array.of(bottom, bottom);
  #end = 2;
  #buckets = new Int32Array(1024);
  #size = 0;
  #stack = new Int32Array(1024);
  #top = 0;

  get bytes(): number {
    return this.#words.byteLength + this.#buckets.byteLength;
  }

  get size(): number {
    return this.#size;
  }

  level(node: number): number {
    return this.#words[node];
  }

  arity(node: number): number {
    return this.#words[node + 1];
  }

  child(node: number, value: number): number {
    return this.#words[node + 2 + value];
  }

  /** Begins a node whose children are ZERO, and returns the stack index of the first one. */
  open(arity: number): number {
    spend(ticks.diagramNode + arity);
    const base = this.#top;
    this.#top += arity;
    if (this.#top > this.#stack.length) this.#stack = growInt32(this.#stack, this.#top);
    for (let i = base; i < this.#top; i++) this.#stack[i] = ZERO;
    return base;
  }

  at(index: number): number {
    return this.#stack[index];
  }

  put(index: number, child: number): void {
    this.#stack[index] = child;
  }

  /** Abandons the node at `base`. */
  drop(base: number): void {
    this.#top = base;
  }

  /** Returns the node that was opened last; ZERO if all its children are. */
  close(level: number, base: number): number {
    const stack = this.#stack;
    const arity = this.#top - base;
    this.#top = base;
    let first = 0;
    while (first < arity && stack[base + first] === ZERO) first++;
    if (first === arity) return ZERO;
    const words = this.#words;
    const mask = this.#buckets.length - 1;
    for (let bucket = hashOf(level, stack, base, arity) & mask; ; bucket = (bucket + 1) & mask) {
      const node = this.#buckets[bucket];
      if (node === ZERO) return this.#insert(bucket, level, base, arity);
      if (words[node] !== level) continue;
      let same = 0;
      while (same < arity && words[node + 2 + same] === stack[base + same]) same++;
      if (same === arity) return node;
    }
  }

  /** Like `close`, at the level of a node that the result often equals. That case needs no lookup. */
  closeLike(node: number, base: number): number {
    for (let i = base; i < this.#top; i++)
      if (this.#stack[i] !== this.child(node, i - base)) return this.close(this.level(node), base);
    this.#top = base;
    return node;
  }

  /** Like `open` and `close`, for code that is not hot. All nodes of a level must have the same arity. */
  make(level: number, arity: number, childOf: (value: number) => number): number {
    const base = this.open(arity);
    for (let value = 0; value < arity; value++) this.put(base + value, childOf(value));
    return this.close(level, base);
  }

  #insert(bucket: number, level: number, base: number, arity: number): number {
    const node = this.#end;
    this.#end += 2 + arity;
    if (this.#end > this.#words.length) this.#words = growInt32(this.#words, this.#end);
    const words = this.#words;
    words[node] = level;
    words[node + 1] = arity;
    for (let i = 0; i < arity; i++) words[node + 2 + i] = this.#stack[base + i];
    this.#buckets[bucket] = node;
    if (2 * ++this.#size > this.#buckets.length) this.#rehash();
    return node;
  }

  #rehash(): void {
    const words = this.#words;
    const buckets = new Int32Array(2 * this.#buckets.length);
    const mask = buckets.length - 1;
    for (let node = 2; node < this.#end; node += 2 + words[node + 1]) {
      let bucket = hashOf(words[node], words, node + 2, words[node + 1]) & mask;
      while (buckets[bucket] !== ZERO) bucket = (bucket + 1) & mask;
      buckets[bucket] = node;
    }
    this.#buckets = buckets;
  }
}

function hashOf(level: number, children: Int32Array, from: number, arity: number): number {
  let hash = Math.imul(level, 0x85ebca6b);
  for (let i = 0; i < arity; i++) {
    hash = Math.imul(hash + children[from + i], 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
