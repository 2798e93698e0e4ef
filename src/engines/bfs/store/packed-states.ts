import type { Value } from "../../../core/value/value.ts";
import { BytePages } from "./byte-pages.ts";
import { IntPages } from "./int-pages.ts";
import { type Batch, BatchReader } from "./state-batches.ts";
import type { StateCodec } from "./state-codec.ts";
import type { GraphStates } from "./state-graph.ts";

/** The states of the interpreter's graph. Cost: 8 bytes a state (12 with several threads) besides its packed values. */
export class PackedStates implements GraphStates {
  readonly #codec: StateCodec;
  readonly #variables: number;
  readonly #reader = new BatchReader();
  /** Copies of the batches. */
  readonly #memory = new BytePages();
  readonly #pages: Uint8Array[] = [];
  /** For each node, the page that holds its encoded state, and the offset in that page. */
  readonly #page = new IntPages();
  readonly #offset = new IntPages();
  /** Maps each thread's state numbers to nodes. Empty with one thread, where the two are equal. */
  readonly #nodes: readonly IntPages[];
  #packedBytes = 0;

  constructor(codec: StateCodec, threads: number, variables: number) {
    this.#codec = codec;
    this.#variables = variables;
    this.#nodes = threads === 1 ? [] : Array.from({ length: threads }, () => new IntPages());
  }

  get bytes(): number {
    return [this.#page, this.#offset, ...this.#nodes].reduce((sum, list) => sum + list.bytes, this.#packedBytes);
  }

  add(batch: Batch): void {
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
      if (threads > 0) this.#nodes[reader.state % threads].push(this.#offset.length);
      this.#page.push(this.#pages.length - 1);
      this.#offset.push(start + reader.at);
    }
  }

  read(node: number, values: Value[]): void {
    values.length = this.#variables;
    this.#codec.readState(this.#pages[this.#page.at(node)], this.#offset.at(node), values);
  }

  /** A state number is `index * threads + thread`, where the index counts the states that the thread has found. */
  nodeOf(state: number): number {
    const threads = this.#nodes.length;
    return threads === 0 ? state : this.#nodes[state % threads].at(Math.floor(state / threads));
  }
}
