import type { Value } from "../../../../core/value/value.ts";
import type { Batch } from "../../store/state-batches.ts";
import type { GraphStates } from "../../store/state-graph.ts";
import type { Features, Row } from "../features.ts";
import { differencesOf, RowReader } from "../row-batches.ts";

/** A row can be read only after those before it in its batch. So a read starts at the nearest *mark*, and the states
 *  between two marks are this many. */
const statesPerMark = 64;

/** The row of a state, and the rest of its batch. */
interface Mark {
  readonly row: Row;
  readonly rest: Uint16Array;
}

interface KeptBatch {
  readonly firstNode: number;
  /** They are added as reads need them. The first has no state, and the whole batch as its rest. */
  readonly marks: Mark[];
}

/** The states of the compiled search's graph. It keeps the batches of the queue. */
export class RowStates implements GraphStates {
  readonly #features: Features;
  readonly #batches: KeptBatch[] = [];
  #size = 0;
  #rowBytes = 0;

  /** Precondition: there is no VIEW. */
  constructor(features: Features) {
    this.#features = features;
  }

  get bytes(): number {
    return this.#rowBytes;
  }

  add(batch: Batch): void {
    this.#batches.push({ firstNode: this.#size, marks: [{ row: [], rest: differencesOf(batch) }] });
    this.#size += batch.count;
    this.#rowBytes += batch.bytes.length;
  }

  read(node: number, values: Value[]): void {
    const { firstNode, marks } = this.#batchOf(node);
    const nearest = Math.floor((node - firstNode) / statesPerMark);
    while (marks.length <= nearest) {
      const reader = this.#readerAfter(marks[marks.length - 1]);
      const row = reader.rowAt(statesPerMark - 1);
      marks.push({ row, rest: reader.rest });
      this.#rowBytes += 8 * row.length;
    }
    const row = this.#readerAfter(marks[nearest]).rowAt((node - firstNode) % statesPerMark);
    values.splice(0, Infinity, ...this.#features.view.restrict(this.#features.decode(row)));
  }

  /** One thread numbers the states, in the order of the queue. */
  nodeOf(state: number): number {
    return state;
  }

  #batchOf(node: number): KeptBatch {
    let [low, high] = [0, this.#batches.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (this.#batches[middle].firstNode <= node) low = middle;
      else high = middle;
    }
    return this.#batches[low];
  }

  #readerAfter({ row, rest }: Mark): RowReader {
    return new RowReader(rest, this.#features.all.length, row);
  }
}
