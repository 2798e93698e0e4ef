// The state graph that the liveness check searches for fair cycles, in compressed sparse row form.
import type { Value } from "../../../core/value/value.ts";
import type { Moment } from "../../../semantics/evaluator/index.ts";
import { LimitReached } from "../../../runtime/index.ts";
import { BitRows } from "./bit-rows.ts";
import { IntPages } from "./int-pages.ts";
import type { Batch } from "./state-batches.ts";

/** The successors of a batch within the constraints. Each state has a number of words, and then those words: its own
 *  bits, and the number and the bits of each successor. The bits are those of NOTE(atoms). */
export type Edges = Int32Array;

/** The edge list of one state that was not expanded, although a later one was. */
export const unexpanded: Edges = Int32Array.of(-1);

/** The numbers of states and edges are 32-bit integers. */
export const maxGraphIndex = 2 ** 31 - 1;

/** The states of a graph, in the format of the queue that they come from. */
export interface GraphStates {
  readonly bytes: number;
  /** Adds a node for each state of the batch. */
  add(batch: Batch): void;
  /** Reads the state of a node into `values`. */
  read(node: number, values: Value[]): void;
  /** Returns the node of a state, by its number in `Edges`. */
  nodeOf(state: number): number;
}

/** The state graph of a breadth-first search, built level by level. Nodes are numbered in the order of discovery, and a
 *  node's edges are contiguous. The last edge of every expanded node is its stuttering step; other nodes have no edges.
 *  Cost: 4 bytes a state besides its `GraphStates`, and 4 bytes an edge, plus their bits. */
export class StateGraph {
  /** The moment of each node, if the nodes were not expanded in their order; see `Moments`. */
  moments: readonly Required<Moment>[] | null = null;
  /** The bits of NOTE(atoms), by node and by edge. */
  readonly stateBits: BitRows;
  readonly stepBits: BitRows;
  readonly #states: GraphStates;
  /** For each expanded node, the index of its first edge. */
  readonly #firstEdge = new IntPages();
  /** For each edge, the node that it leads to. */
  readonly #target = new IntPages();
  /** A hash table of the edges of the last node, by their targets, which detects duplicates. It is never cleared: an
   *  edge of an earlier node counts as a free slot. */
  #recentEdges = new Int32Array(0);
  #size = 0;
  #initial = 0;
  #skipped = 0;
  /** The first node of each level. */
  readonly #levels: number[] = [];
  #expanded = Infinity;

  constructor(states: GraphStates, { stateBits = 0, stepBits = 0 } = {}) {
    this.stateBits = new BitRows(stateBits);
    this.stepBits = new BitRows(stepBits);
    this.#states = states;
  }

  get size(): number {
    return this.#size;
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

  /** The lists of edges that it has got, without those that are `unexpanded`. */
  get edgeLists(): number {
    return this.#firstEdge.length - this.#skipped;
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
    const parts = [this.#states, this.#firstEdge, this.#target, this.stateBits, this.stepBits];
    return parts.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** The part of `bytes` for the states themselves. */
  get stateBytes(): number {
    return this.#states.bytes;
  }

  /** Adds a level: the new states, and the edges from the previous level, batch by batch. */
  grow(edges: readonly Edges[], states: readonly Batch[]): void {
    if (edges.reduce((sum, words) => sum + words.length, this.edges) > maxGraphIndex) throw new LimitReached("memory");
    this.#levels.push(this.size);
    for (const batch of states) this.#add(batch);
    if (this.#firstEdge.length === 0 && edges.length === 0) this.#initial = this.size;
    for (const words of edges.filter(Boolean)) this.#connect(words); // the audit reports a batch that is missing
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

  targetOf(edge: number): number {
    return this.#target.at(edge);
  }

  /** Reads the state of a node into `values`. */
  read(node: number, values: Value[]): void {
    this.#states.read(node, values);
  }

  #add(batch: Batch): void {
    this.#states.add(batch);
    this.#size += batch.count;
  }

  /** Adds the edges of the next unexpanded nodes, each followed by its stuttering step. */
  #connect(words: Edges): void {
    const target = this.#target;
    const { stateBits, stepBits } = this;
    for (let at = 0; at < words.length; ) {
      const node = this.#firstEdge.length;
      const first = target.length;
      this.#firstEdge.push(first);
      if (words[at] > 0) stateBits.push(words, at + 1);
      else stateBits.pushZeros();
      if (words === unexpanded) return void this.#skipped++;
      const end = at + 1 + words[at];
      if (this.#recentEdges.length < 2 * words[at])
        this.#recentEdges = new Int32Array(2 ** Math.ceil(Math.log2(4 * words[at]))).fill(-1);
      for (at += 1 + stateBits.width; at < end; at += 1 + stepBits.width) {
        const to = this.#states.nodeOf(words[at]);
        if (to === node || !this.#addEdge(first, to)) continue;
        stepBits.push(words, at + 1);
      }
      target.push(node);
      stepBits.pushZeros();
    }
  }

  /** Appends an edge unless one from `first` on has the same target, and returns whether it did. */
  #addEdge(first: number, to: number): boolean {
    const recent = this.#recentEdges;
    const mask = recent.length - 1;
    let slot = Math.imul(to, 0x9e3779b1) >>> Math.clz32(mask);
    for (; recent[slot] >= first; slot = (slot + 1) & mask) if (this.#target.at(recent[slot]) === to) return false;
    recent[slot] = this.#target.length;
    this.#target.push(to);
    return true;
  }
}

/** The edge list of one state without successors. */
const noSuccessors: Edges = new Int32Array(1);
