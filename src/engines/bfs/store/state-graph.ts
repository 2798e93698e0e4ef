// The state graph that the liveness check searches for fair cycles, in compressed sparse row form.
import type { Value } from "../../../core/value/value.ts";
import type { Moment } from "../../../semantics/evaluator/index.ts";
import { LimitReached, spend, ticks } from "../../../runtime/index.ts";
import type { Disk } from "../disk/disk.ts";
import { BitRows } from "./bit-rows.ts";
import { EdgeTable } from "./edge-table.ts";
import { IntPages } from "./int-pages.ts";
import { KeptBatches } from "./kept-batches.ts";
import type { QueuedBatch } from "./state-batches.ts";

/** The successors of a batch within the constraints. Each state has a number of words, and then those words: its own
 *  bits, and the number and the bits of each successor. The bits are those of NOTE(atoms). */
export type Edges = Int32Array;

/** The edge list of one state that was not expanded, although a later one was. */
export const unexpanded: Edges = Int32Array.of(-1);

/** The numbers of states and edges are 32-bit integers. */
export const maxGraphIndex = 2 ** 31 - 1;

/** Reads the states of a graph, which have the format of the queue that they come from. */
export interface GraphStates {
  /** The memory besides that of the batches. */
  readonly bytes: number;
  /** Called with each new batch. */
  add?(batch: QueuedBatch): void;
  /** Reads the state with this index into `values`. */
  read(batch: QueuedBatch, index: number, values: Value[]): void;
  /** Returns the node of a state, by its number in `Edges`. */
  nodeOf(state: number): number;
}

/** The state graph of a breadth-first search. The node of a state is its position in the store, and a node's edges are
 *  contiguous. The last edge of every expanded node is its stuttering step; other nodes have no edges. Cost: 4 bytes a
 *  node and 4 bytes an edge, plus their bits, and the states. The edges and the states may spill. */
export class StateGraph {
  /** The moment of each node, if the nodes were not expanded in their order; see `Moments`. */
  moments: readonly Required<Moment>[] | null = null;
  /** Its size at the last search for cycles that has found none. */
  searched = 0;
  readonly batches = new KeptBatches();
  /** For each level, the number of nodes up to its end. */
  readonly levels = new IntPages();
  /** For each expanded node, the index of its first edge, and its bits of NOTE(atoms). */
  readonly firstEdges = new IntPages();
  readonly stateBits: BitRows;
  readonly steps: EdgeTable;
  /** The memory of each table that spills, for the parts that are read again. */
  readonly cacheBytes: number;
  readonly #states: GraphStates;
  /** A hash table of the edges of the last node, by their targets, which detects duplicates. It is never cleared: an
   *  edge of an earlier node counts as a free slot. */
  #recentEdges = new Int32Array(0);
  #skipped = 0;
  #expanded = Infinity;

  constructor(states: GraphStates, { stateBits = 0, stepBits = 0 } = {}, cacheBytes = Infinity) {
    this.stateBits = new BitRows(stateBits);
    this.steps = new EdgeTable(stepBits);
    this.cacheBytes = cacheBytes;
    this.#states = states;
  }

  get size(): number {
    return this.batches.size;
  }

  get edges(): number {
    return this.steps.targets.length;
  }

  /** Nodes below this number are initial states. */
  get initial(): number {
    return this.levels.length === 0 ? 0 : this.levels.at(0);
  }

  /** Nodes below this number were expanded. */
  get expanded(): number {
    return Math.min(this.#expanded, this.firstEdges.length);
  }

  /** The lists of edges that it has got, without those that are `unexpanded`. */
  get edgeLists(): number {
    return this.firstEdges.length - this.#skipped;
  }

  /** Returns the node's breadth-first level; initial states have level 1. */
  levelOf(node: number): number {
    let [low, high] = [0, this.levels.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.levels.at(middle) <= node) low = middle + 1;
      else high = middle;
    }
    return low + 1;
  }

  /** Bytes in memory. */
  get bytes(): number {
    return this.stateBytes + this.firstEdges.bytes + this.stateBits.bytes + this.steps.bytes;
  }

  /** The part of `bytes` for the states themselves. */
  get stateBytes(): number {
    return this.batches.bytes + this.#states.bytes;
  }

  /** The part of `bytes` that `spill` would write. */
  get unwrittenBytes(): number {
    return this.batches.unwrittenBytes + this.steps.targets.unwrittenBytes + this.steps.bits.unwrittenBytes;
  }

  /** Whether edges are in files. */
  get isSpilled(): boolean {
    return this.steps.targets.stored.rows > 0;
  }

  /** Adds a node for each state of a batch that has just been queued. */
  add(batch: QueuedBatch): void {
    this.batches.add(batch);
    this.#states.add?.(batch);
  }

  /** Makes the nodes since the last call a level. */
  endLevel(): void {
    this.levels.push(this.size);
  }

  /** Adds the edges of the next unexpanded nodes, each followed by its stuttering step. */
  connect(words: Edges): void {
    if (this.edges + words.length > maxGraphIndex) throw new LimitReached("memory");
    spend(words.length * ticks.graphWord);
    const { firstEdges, stateBits } = this;
    const { targets, bits } = this.steps;
    for (let at = 0; at < words.length;) {
      const node = firstEdges.length;
      const first = targets.length;
      firstEdges.push(first);
      if (words[at] > 0) stateBits.push(words, at + 1);
      else stateBits.pushZeros();
      if (words === unexpanded) return void this.#skipped++;
      const end = at + 1 + words[at];
      if (this.#recentEdges.length < 2 * words[at])
        this.#recentEdges = new Int32Array(2 ** Math.ceil(Math.log2(4 * words[at]))).fill(-1);
      for (at += 1 + stateBits.width; at < end; at += 1 + bits.width) {
        const to = this.#states.nodeOf(words[at]);
        if (to === node || !this.#addEdge(first, to)) continue;
        bits.push(words, at + 1);
      }
      targets.push(node);
      bits.pushZeros();
    }
  }

  /** Gives every unexpanded node its stuttering step, and no other edge. */
  close(): void {
    this.#expanded = this.expanded;
    while (this.firstEdges.length < this.size) this.connect(noSuccessors);
  }

  /** Moves the edges and the states to files. */
  spill(disk: Disk): void {
    for (const part of [this.steps.targets, this.steps.bits, this.batches]) part.spill(disk, this.cacheBytes);
  }

  /** Returns the index of a node's first edge; for node `size`, the number of edges. */
  firstEdge(node: number): number {
    return node < this.firstEdges.length ? this.firstEdges.at(node) : this.edges;
  }

  /** Whether the node has an edge to a different node. */
  leads(node: number): boolean {
    return this.firstEdge(node + 1) - this.firstEdge(node) > 1;
  }

  targetOf(edge: number): number {
    return this.steps.targetOf(edge);
  }

  /** Reads the state of a node into `values`. */
  read(node: number, values: Value[]): void {
    const batch = this.batches.batchOf(node);
    this.#states.read(batch, node - batch.first, values);
  }

  /** Appends an edge unless one from `first` on has the same target, and returns whether it did. */
  #addEdge(first: number, to: number): boolean {
    const recent = this.#recentEdges;
    const { targets } = this.steps;
    const mask = recent.length - 1;
    let slot = Math.imul(to, 0x9e3779b1) >>> Math.clz32(mask);
    for (; recent[slot] >= first; slot = (slot + 1) & mask) if (targets.at(recent[slot]) === to) return false;
    recent[slot] = targets.length;
    targets.push(to);
    return true;
  }
}

/** The edge list of one state without successors. */
const noSuccessors: Edges = new Int32Array(1);
