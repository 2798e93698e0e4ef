import type { Value } from "../../../core/value/value.ts";
import type { State } from "../../shared/states/expander.ts";
import { BatchReader, type QueuedBatch } from "./state-batches.ts";
import type { StateCodec } from "./state-codec.ts";

/** Access to single states of a queue, whose batches hold packed values or the rows of the compiled search. */
export interface QueueFormat {
  /** Returns a copy of the state with this index, as a batch of its own. */
  readonly single: (batch: QueuedBatch, index: number) => QueuedBatch;
  /** Returns the first state of a batch. */
  readonly read: (batch: QueuedBatch) => State;
}

/** The format of the interpreter's queue. */
export function packedFormat(codec: StateCodec, variables: number): QueueFormat {
  const reader = new BatchReader();
  return {
    single(batch, index) {
      let [start, end] = [0, 0];
      reader.open(batch);
      for (let i = 0; i <= index; i++) {
        reader.next();
        [start, end] = [end, reader.end];
      }
      return { first: batch.first + index, count: 1, bytes: batch.bytes.slice(start, end) };
    },
    read(batch) {
      const state = Array.from({ length: variables }, (): Value => false);
      reader.open(batch);
      reader.next();
      codec.readState(reader.bytes, reader.at, state);
      return state;
    },
  };
}

/** Returns up to so many states of the batches, evenly spread. */
export function spreadStates({ read, single }: QueueFormat, batches: readonly QueuedBatch[], count: number): State[] {
  const stride = Math.ceil(batches.reduce((sum, batch) => sum + batch.count, 0) / count);
  const states: State[] = [];
  let index = 0;
  for (const batch of batches) {
    for (; index < batch.count; index += stride) states.push(read(single(batch, index)));
    index -= batch.count;
  }
  return states;
}
