// The queue of the compiled search. A batch lists each state by the features in which it differs from the one before,
// and its first state by its row. Neighbours are siblings or cousins, so a state takes a few dozen bytes, however many
// features there are.
import { tuning } from "../../../runtime/index.ts";
import { linkBytes, setLink } from "../store/predecessors.ts";
import type { Batch, QueuedBatch } from "../store/state-batches.ts";
import type { Row } from "./features.ts";
import { endOfState } from "./format.ts";

/** Returns the contents of a batch. One from a file may start at an odd address. */
export function differencesOf({ bytes }: Batch): Uint16Array {
  const aligned = bytes.byteOffset % 2 === 0 ? bytes : bytes.slice();
  return new Uint16Array(aligned.buffer, aligned.byteOffset, aligned.length / 2);
}

/** Returns the features that are 1 among the first `count` bytes. */
function rowIn(bits: Uint8Array, count: number): number[] {
  const row: number[] = [];
  const known = bits.subarray(0, count);
  for (let feature = known.indexOf(1); feature >= 0; feature = known.indexOf(1, feature + 1)) row.push(feature);
  return row;
}

/** Reads the rows of a batch, in ascending order of their indices. */
export class RowReader {
  readonly #differences: Uint16Array;
  readonly #bits: Uint8Array;
  /** The number of states that have been passed, and the offset of the following one. */
  #passed = 0;
  #at = 0;

  /** `before` is the row of the state before the first, if the differences start within a batch. */
  constructor(differences: Uint16Array, featureCount: number, before: Row = []) {
    this.#differences = differences;
    this.#bits = new Uint8Array(featureCount);
    for (const feature of before) this.#bits[feature] = 1;
  }

  /** The differences of the states after the one that was read last. */
  get rest(): Uint16Array {
    return this.#differences.subarray(this.#at);
  }

  rowAt(index: number): Row {
    const [differences, bits] = [this.#differences, this.#bits];
    let at = this.#at;
    for (let passed = this.#passed; passed <= index; passed++, at++)
      for (; differences[at] !== endOfState; at++) bits[differences[at]] ^= 1;
    this.#passed = index + 1;
    this.#at = at;
    return rowIn(bits, bits.length);
  }
}

/** A part of a batch: its entries from the empty row on, and then the features of its last state, unless it ends the batch. */
export interface Piece {
  readonly words: Uint16Array;
  readonly count: number;
  readonly links: Uint8Array;
}

const noWords = new Uint16Array(0);

/** Appends states to the queue. It moves through the candidates of the kernel, and queues some of them. */
export class RowWriter {
  /** The number of features so far. */
  readonly #featureCount: () => number;
  readonly #onBatch: (batch: Piece) => void;
  /** The `differences` of the candidates, the offset of the next one, and the last one with a byte for each feature. */
  #source: Uint16Array = new Uint16Array(0);
  #sourceAt = 0;
  readonly #candidate = new Uint8Array(endOfState);
  /** The row of that candidate, once it was needed. */
  #candidateRow: Row | null = null;
  /** The batch. From `#entry` on, it has the way from its last state to the candidate, in so many moves. */
  #output: Uint16Array = new Uint16Array(0);
  #outputCount = 0;
  #entry = 0;
  #moves = 0;
  readonly #isOdd = new Uint8Array(endOfState);
  #states = 0;
  /** The states of the batch that another writer has. */
  #before = 0;
  readonly #batchStates = tuning.compiled.batchStates;
  readonly #links = new DataView(new ArrayBuffer(this.#batchStates * linkBytes));

  /** `onBatch` gets views, which are valid during the call. */
  constructor(featureCount: () => number, onBatch: (batch: Piece) => void) {
    this.#featureCount = featureCount;
    this.#onBatch = onBatch;
  }

  /** The states that `onBatch` has yet to get. */
  get waiting(): number {
    return this.#states;
  }

  /** Runs `write`, and gives `onBatch` all its states, in pieces for a writer in which so many are waiting. */
  writePieces(before: number, write: () => void): void {
    this.#before = before;
    write();
    this.open(noWords);
    this.#entry = this.#outputCount;
    this.flush();
    this.#outputCount = this.#entry = 0;
  }

  /** Queues the states of a piece, as if they had been written here. */
  append({ words, count, links }: Piece): void {
    const firstEnd = words.indexOf(endOfState);
    this.open(noWords);
    this.#move(words.subarray(0, firstEnd));
    if (this.#outputCount + words.length >= this.#output.length) this.#output = grown(this.#output, words.length);
    this.#output.set(words.subarray(firstEnd), this.#outputCount);
    this.#entry = this.#outputCount + words.lastIndexOf(endOfState) + 1 - firstEnd;
    this.#outputCount += words.length - firstEnd;
    new Uint8Array(this.#links.buffer).set(links, this.#states * linkBytes);
    this.#states += count;
    this.#flushIfFull();
  }

  /** Takes the following candidates from these `differences`. */
  open(differences: Uint16Array): void {
    this.#move(this.#row);
    this.#candidate.fill(0, 0, this.#featureCount());
    this.#candidateRow = null;
    this.#source = differences;
    this.#sourceAt = 0;
  }

  /** Moves on to the next candidate. */
  advance(): void {
    const source = this.#source;
    const candidate = this.#candidate;
    let from = this.#sourceAt;
    let to = this.#outputCount;
    if (to + endOfState >= this.#output.length) this.#output = grown(this.#output, endOfState);
    const output = this.#output;
    for (let feature = source[from++]; feature !== endOfState; feature = source[from++]) {
      candidate[feature] ^= 1;
      output[to++] = feature;
    }
    this.#candidateRow = null;
    this.#sourceAt = from;
    this.#outputCount = to;
    this.#moves++;
  }

  /** Makes the state that differs from the candidate in these features the next one. */
  advanceBy(flips: Row): void {
    for (const feature of flips) this.#candidate[feature] ^= 1;
    this.#candidateRow = null;
    this.#move(flips);
  }

  /** Queues the candidate. `low` and `high` are its fingerprint, and `parent` is the position of its predecessor. */
  write(low: number, high: number, parent: number): void {
    this.#close(low, high, parent);
    this.#flushIfFull();
  }

  /** Like `write`, for a state that is not a candidate. `row` may have a feature twice, which cancels out. */
  writeRow(row: Row, low: number, high: number, parent: number): void {
    const detour = [...this.#row, ...row];
    this.#move(detour);
    this.#close(low, high, parent);
    this.#move(detour);
    this.#flushIfFull();
  }

  /** Ends the batch that is being written. */
  flush(): void {
    if (this.#states === 0) return;
    const links = new Uint8Array(this.#links.buffer, 0, this.#states * linkBytes);
    this.#onBatch({ words: this.#output.subarray(0, this.#entry), count: this.#states, links });
    this.#states = this.#before = this.#outputCount = this.#entry = 0;
    this.#move(this.#row);
  }

  #flushIfFull(): void {
    if (this.#before + this.#states >= this.#batchStates) this.flush();
  }

  get #row(): Row {
    this.#candidateRow ??= rowIn(this.#candidate, this.#featureCount());
    return this.#candidateRow;
  }

  #move(features: ArrayLike<number>): void {
    if (this.#outputCount + features.length >= this.#output.length)
      this.#output = grown(this.#output, features.length + 1);
    this.#output.set(features, this.#outputCount);
    this.#outputCount += features.length;
    this.#cancelPairs();
    this.#moves = 1;
  }

  #close(low: number, high: number, parent: number): void {
    if (this.#moves > 1) this.#cancelPairs();
    this.#output[this.#outputCount++] = endOfState;
    this.#entry = this.#outputCount;
    this.#moves = 0;
    setLink(this.#links, this.#states++, low, high, parent);
  }

  #cancelPairs(): void {
    const output = this.#output;
    const isOdd = this.#isOdd;
    const end = this.#outputCount;
    let kept = this.#entry;
    for (let at = kept; at < end; at++) isOdd[output[at]] ^= 1;
    for (let at = kept; at < end; at++) {
      // without a branch, which the processor could not predict
      const feature = output[at];
      output[kept] = feature;
      kept += isOdd[feature];
      isOdd[feature] = 0;
    }
    this.#outputCount = kept;
  }
}

function grown(list: Uint16Array, by: number): Uint16Array {
  const larger = new Uint16Array(2 * (list.length + by));
  larger.set(list);
  return larger;
}

/** Returns the states of a batch from the index `from` on, in parts of at most `size`. */
export function splitBatch(batch: QueuedBatch, size: number, featureCount: number, from = 0): readonly QueuedBatch[] {
  if (from === 0 && batch.count <= size) return [batch];
  const reader = new RowReader(differencesOf(batch), featureCount);
  return Array.from({ length: Math.ceil((batch.count - from) / size) }, (_, i): QueuedBatch => {
    const start = from + i * size;
    const count = Math.min(size, batch.count - start);
    const head = [...reader.rowAt(start), endOfState];
    const { rest } = reader;
    reader.rowAt(start + count - 1);
    const tail = rest.subarray(0, rest.length - reader.rest.length);
    const part = new Uint16Array(head.length + tail.length);
    part.set(head);
    part.set(tail, head.length);
    return { first: batch.first + start, count, bytes: new Uint8Array(part.buffer) };
  });
}

/** Returns a batch of one state, which has this position. */
export function rowAsBatch(row: Row, first: number): QueuedBatch {
  return { first, count: 1, bytes: new Uint8Array(Uint16Array.from([...row, endOfState]).buffer) };
}

/** Returns the rows of every `stride`-th state of a batch. */
export function rowsOf(batch: Batch, featureCount: number, stride: number): readonly Row[] {
  const reader = new RowReader(differencesOf(batch), featureCount);
  return Array.from({ length: Math.ceil(batch.count / stride) }, (_, i) => reader.rowAt(i * stride));
}
