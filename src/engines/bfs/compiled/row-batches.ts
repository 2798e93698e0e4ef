// The queue of the compiled search. A batch lists each state by the features in which it differs from the one before,
// and its first state by its row. Neighbours are siblings or cousins, so a state takes a few dozen bytes, however many
// features there are.
import { tuning } from "../../../runtime/index.ts";
import { linkBytes, setLink } from "../predecessors.ts";
import type { Batch } from "../state-batches.ts";
import type { NewStates } from "../state-store.ts";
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

/** Appends states to the queue. It has a current state, the *predecessor*, and takes the others by their differences
 *  from that. */
export class RowWriter {
  /** The number of features so far. */
  readonly #featureCount: () => number;
  readonly #onBatch: (states: NewStates) => void;
  /** The predecessor and the state that was written last, with a byte for each feature. */
  readonly #current = new Uint8Array(endOfState);
  readonly #written = new Uint8Array(endOfState);
  /** A list, with repetitions, of all features in which these two may differ. */
  #touched: Uint16Array = new Uint16Array(0);
  #touchedCount = 0;
  #output: Uint16Array = new Uint16Array(0);
  #outputCount = 0;
  #states = 0;
  readonly #batchStates = tuning.compiled.batchStates;
  readonly #links = new DataView(new ArrayBuffer(this.#batchStates * linkBytes));
  /** The batch of the predecessor, and the offset of its following state. */
  #source: Uint16Array = new Uint16Array(0);
  #sourceAt = 0;

  constructor(featureCount: () => number, onBatch: (states: NewStates) => void) {
    this.#featureCount = featureCount;
    this.#onBatch = onBatch;
  }

  /** The row of the predecessor. */
  get predecessor(): Row {
    return rowIn(this.#current, this.#featureCount());
  }

  /** Takes the following predecessors from this batch. */
  open(batch: Batch): void {
    this.#source = differencesOf(batch);
    this.#sourceAt = 0;
    const row = this.predecessor;
    this.#flip(Uint16Array.from(row), 0, row.length);
  }

  /** Makes the next state of the open batch the predecessor. */
  advance(): void {
    const source = this.#source;
    let end = this.#sourceAt;
    while (source[end] !== endOfState) end++;
    this.#flip(source, this.#sourceAt, end);
    this.#sourceAt = end + 1;
  }

  /** Queues the state that differs from the predecessor in the features from `flips[from]` to before `flips[to]`. `low`
   *  and `high` are its fingerprint, and `parent` is the position of the predecessor. */
  write(flips: Uint16Array, from: number, to: number, low: number, high: number, parent: number): void {
    this.#flip(flips, from, to);
    const count = this.#touchedCount;
    if (this.#outputCount + count >= this.#output.length) this.#output = grown(this.#output, count + 1);
    const touched = this.#touched;
    const current = this.#current;
    const written = this.#written;
    const output = this.#output;
    let at = this.#outputCount;
    for (let i = 0; i < count; i++) {
      // without a branch, which the processor could not predict
      const feature = touched[i];
      output[at] = feature;
      at += current[feature] ^ written[feature];
      written[feature] = current[feature];
    }
    output[at] = endOfState;
    this.#outputCount = at + 1;
    this.#touchedCount = 0;
    this.#flip(flips, from, to);
    setLink(this.#links, this.#states, low, high, parent);
    if (++this.#states >= this.#batchStates) this.flush();
  }

  /** Ends the batch that is being written. */
  flush(): void {
    if (this.#states === 0) return;
    const bytes = new Uint8Array(this.#output.slice(0, this.#outputCount).buffer);
    const links = new Uint8Array(this.#links.buffer, 0, this.#states * linkBytes);
    this.#onBatch({ batches: [{ bytes, count: this.#states }], links });
    this.#states = this.#outputCount = 0;
    this.#written.fill(0, 0, this.#featureCount());
    const row = this.predecessor;
    if (row.length > this.#touched.length) this.#touched = grown(this.#touched, row.length);
    this.#touched.set(row);
    this.#touchedCount = row.length;
  }

  #flip(features: Uint16Array, from: number, to: number): void {
    if (this.#touchedCount + to - from > this.#touched.length) this.#touched = grown(this.#touched, to - from);
    const touched = this.#touched;
    const current = this.#current;
    let at = this.#touchedCount;
    for (let i = from; i < to; i++) {
      const feature = features[i];
      current[feature] ^= 1;
      touched[at++] = feature;
    }
    this.#touchedCount = at;
  }
}

function grown(list: Uint16Array, by: number): Uint16Array {
  const larger = new Uint16Array(2 * (list.length + by));
  larger.set(list);
  return larger;
}

/** Returns the rows of every `stride`-th state of a batch. */
export function rowsOf(batch: Batch, featureCount: number, stride: number): readonly Row[] {
  const bits = new Uint8Array(featureCount);
  const rows: Row[] = [];
  let index = 0;
  for (const feature of differencesOf(batch)) {
    if (feature !== endOfState) bits[feature] ^= 1;
    else if (index++ % stride === 0) rows.push(rowIn(bits, featureCount));
  }
  return rows;
}
