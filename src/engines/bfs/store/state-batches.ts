import type { Value } from "../../../core/value/value.ts";
import { ByteReader, ByteWriter } from "./byte-writer.ts";
import type { StateCodec } from "./state-codec.ts";

/** States of one level as bytes: for each a number (that in the graph, if there is one, or the label of a candidate), the
 *  length of its values, then these. Not in shared memory, which V8 does not count and therefore frees too late. */
export interface Batch {
  readonly bytes: Uint8Array;
  readonly count: number;
}

/** A batch in the queue. Its states have consecutive positions (see `Predecessors`), from `first` on. */
export interface QueuedBatch extends Batch {
  readonly first: number;
}

/** A thread takes one batch at a time. */
const statesPerBatch = 256;
const bytesPerBatch = 1 << 14;
/** The first batches of a round are small, so that the threads finish a narrow level at about the same time. */
export const smallBatch = 32;
const smallBatches = 64;

/** Collects the states that a thread has found and not expanded. */
export class BatchWriter {
  /** States since the batches were taken, and their bytes. */
  size = 0;
  bytes = 0;
  readonly #codec: StateCodec;
  readonly #startsSmall: boolean;
  readonly #writer = new ByteWriter();
  #batches: Batch[] = [];
  #count = 0;
  #start = 0;

  /** `startsSmall`: the first batches hold 1, 2, 3, ... states, so that several threads can share a small level. */
  constructor(codec: StateCodec, startsSmall = false) {
    this.#startsSmall = startsSmall;
    this.#codec = codec;
  }

  add(state: number, values: readonly Value[]): void {
    this.#codec.writeState(values, this.open(state));
    this.close();
  }

  /** Begins a state; the caller writes its values, and calls `close`. */
  open(state: number): ByteWriter {
    const writer = this.#writer;
    writer.count(state);
    writer.word(0);
    this.#start = writer.at;
    return writer;
  }

  close(): void {
    const writer = this.#writer;
    const start = this.#start;
    writer.setWord(start - 4, writer.at - start);
    this.size++;
    const { length } = this.#batches;
    const capacity = length < smallBatches ? smallBatch : statesPerBatch;
    const isFull = ++this.#count === capacity || (this.#startsSmall && this.#count > length);
    if (isFull || writer.at >= bytesPerBatch) this.#endBatch();
  }

  /** The batches since the last call, in the order of their states. */
  take(): readonly Batch[] {
    this.#endBatch();
    const taken = this.#batches;
    this.#batches = [];
    this.size = 0;
    this.bytes = 0;
    return taken;
  }

  #endBatch(): void {
    this.bytes += this.#writer.at;
    if (this.#count > 0) this.#batches.push({ bytes: this.#writer.take(), count: this.#count });
    this.#count = 0;
  }
}

/** Reads a batch, state by state. */
export class BatchReader {
  readonly #reader = new ByteReader(new Uint8Array(0), 0);
  /** States that are still to be read. */
  left = 0;
  /** The number of the state. */
  state = -1;
  /** Where its values begin in `bytes`. */
  at = 0;

  get bytes(): Uint8Array {
    return this.#reader.bytes;
  }

  /** Where the state ends in `bytes`. */
  get end(): number {
    return this.#reader.at;
  }

  /** The encoded values of the state. */
  get values(): Uint8Array {
    return this.bytes.subarray(this.at, this.#reader.at);
  }

  open(batch: Batch): void {
    this.#reader.bytes = batch.bytes;
    this.#reader.at = 0;
    this.left = batch.count;
  }

  next(): void {
    const reader = this.#reader;
    this.state = reader.count();
    const length = reader.word();
    this.at = reader.at;
    reader.at += length;
    this.left--;
  }

  /** Returns a copy of the unread states, and skips them. */
  takeRest(): Batch {
    const rest = { bytes: this.bytes.slice(this.#reader.at), count: this.left };
    this.left = 0;
    return rest;
  }
}
