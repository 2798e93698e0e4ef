// The state graph that the liveness check searches for fair cycles, in compressed sparse row form.
import type { Value } from "../../core/value/value.ts";
import type { Moment } from "../../semantics/evaluator/index.ts";
import { IntList } from "../../base/int-list.ts";
import { LimitReached } from "../../runtime/index.ts";
import { BitRows } from "./bit-rows.ts";
import { BytePages } from "./byte-pages.ts";
import { type Batch, BatchReader } from "./state-batches.ts";
import type { StateCodec } from "./state-codec.ts";

/** The successors of a batch within the constraints. Each state has a number of words, and then those words: its own
 *  bits, and the number and the bits of each successor. The bits are those of NOTE(atoms). */
export type Edges = Int32Array;

/** The edge list of one state that was not expanded, although a later one was. */
export const unexpanded: Edges = Int32Array.of(-1);

/** The numbers of states and edges are 32-bit integers. */
export const maxGraphIndex = 2 ** 31 - 1;

/** The state graph of a breadth-first search, built level by level. Nodes are numbered in the order of discovery, and a
 *  node's edges are contiguous. The last edge of every expanded node is its stuttering step; other nodes have no edges.
 *  Cost: 16 bytes a state (20 with several threads) besides its packed values, and 4 bytes an edge, plus
 *  their bits. */
export class StateGraph {
  /** The moment of each node, if the nodes were not expanded in their order; see `Moments`. */
  moments: readonly Required<Moment>[] | null = null;
  /** The bits of NOTE(atoms), by node and by edge. */
  readonly stateBits: BitRows;
  readonly stepBits: BitRows;
  readonly #codec: StateCodec;
  readonly #variables: number;
  readonly #reader = new BatchReader();
  /** Copies of the batches. */
  readonly #memory = new BytePages();
  readonly #pages: Uint8Array[] = [];
  /** For each node, the page that holds its encoded state, and the offset in that page. */
  readonly #page = new IntList();
  readonly #offset = new IntList();
  /** For each expanded node, the index of its first edge. */
  readonly #firstEdge = new IntList();
  /** For each edge, the node that it leads to. */
  readonly #target = new IntList();
  /** For each node, the source of the last edge to it. That detects duplicate edges. */
  readonly #seenFrom = new IntList();
  /** Maps each thread's state numbers to nodes. Empty with one thread, where the two are equal. */
  readonly #nodes: readonly IntList[];
  #initial = 0;
  #packedBytes = 0;
  /** The first node of each level. */
  readonly #levels: number[] = [];
  #expanded = Infinity;

  constructor(codec: StateCodec, threads: number, variables: number, { stateWords = 0, stepWords = 0 } = {}) {
    this.stateBits = new BitRows(stateWords);
    this.stepBits = new BitRows(stepWords);
    this.#codec = codec;
    this.#variables = variables;
    this.#nodes = threads === 1 ? [] : Array.from({ length: threads }, () => new IntList());
  }

  get size(): number {
    return this.#offset.length;
  }

  get edges(): number {
    return this.#target.length;
  }

  /** Nodes below this number are initial states. */
  get initial(): number {
    return this.#initial;
  }

  /** Nodes below this number were expanded. */
  get expanded(): number {
    return Math.min(this.#expanded, this.#firstEdge.length);
  }

  /** Returns the node's breadth-first level; initial states have level 1. */
  levelOf(node: number): number {
    let [low, high] = [0, this.#levels.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#levels[middle] <= node) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  get bytes(): number {
    const lists = [this.#page, this.#offset, this.#firstEdge, this.#target, this.#seenFrom, ...this.#nodes];
    return [...lists, this.stateBits, this.stepBits].reduce((sum, list) => sum + list.bytes, this.#packedBytes);
  }

  /** Adds a level: the new states, and the edges from the previous level, batch by batch. */
  grow(edges: readonly Edges[], states: readonly Batch[]): void {
    if (edges.reduce((sum, words) => sum + words.length, this.edges) > maxGraphIndex) throw new LimitReached("memory");
    this.#levels.push(this.size);
    for (const batch of states) this.#add(batch);
    if (this.#firstEdge.length === 0 && edges.length === 0) this.#initial = this.size;
    for (const words of edges) this.#connect(words);
  }

  /** Gives every unexpanded node its stuttering step, and no other edge. */
  close(): void {
    this.#expanded = this.expanded;
    while (this.#firstEdge.length < this.size) this.#connect(noSuccessors);
  }

  /** Returns the index of a node's first edge; for node `size`, the number of edges. */
  firstEdge(node: number): number {
    return node < this.#firstEdge.length ? this.#firstEdge.at(node) : this.#target.length;
  }

  /** Whether the node has an edge to a different node. */
  leads(node: number): boolean {
    return this.firstEdge(node + 1) - this.firstEdge(node) > 1;
  }

  /** The target of each edge, until the graph grows. */
  get targets(): Int32Array {
    return this.#target.buffer;
  }

  targetOf(edge: number): number {
    return this.#target.at(edge);
  }

  /** Reads the state of a node into `values`. */
  read(node: number, values: Value[]): void {
    values.length = this.#variables;
    this.#codec.readState(this.#pages[this.#page.at(node)], this.#offset.at(node), values);
  }

  /** Adds a node for each state of the batch. */
  #add(batch: Batch): void {
    const reader = this.#reader;
    const threads = this.#nodes.length;
    reader.open(batch);
    const memory = this.#memory;
    if (memory.reserve(batch.bytes.length) || this.#pages.length === 0) this.#pages.push(memory.page);
    const start = memory.at;
    memory.page.set(batch.bytes, start);
    memory.at += batch.bytes.length;
    this.#packedBytes += batch.bytes.length;
    while (reader.left > 0) {
      reader.next();
      if (threads > 0) this.#nodes[reader.state % threads].push(this.size);
      this.#page.push(this.#pages.length - 1);
      this.#offset.push(start + reader.at);
      this.#seenFrom.push(-1);
    }
  }

  /** Adds the edges of the next unexpanded nodes, each followed by its stuttering step. */
  #connect(words: Edges): void {
    const target = this.#target;
    const seenFrom = this.#seenFrom;
    const { stateBits, stepBits } = this;
    for (let at = 0; at < words.length; ) {
      const node = this.#firstEdge.length;
      this.#firstEdge.push(target.length);
      if (words[at] > 0) stateBits.push(words, at + 1);
      else stateBits.pushZeros();
      if (words === unexpanded) return;
      const end = at + 1 + words[at];
      for (at += 1 + stateBits.width; at < end; at += 1 + stepBits.width) {
        const to = this.#nodeOf(words[at]);
        if (to === node || seenFrom.at(to) === node) continue;
        seenFrom.set(to, node);
        target.push(to);
        stepBits.push(words, at + 1);
      }
      target.push(node);
      stepBits.pushZeros();
    }
  }

  /** A state number is `index * threads + thread`, where the index counts the states that the thread has found. */
  #nodeOf(state: number): number {
    const threads = this.#nodes.length;
    return threads === 0 ? state : this.#nodes[state % threads].at(Math.floor(state / threads));
  }
}

/** The edge list of one state without successors. */
const noSuccessors: Edges = new Int32Array(1);
