// The queue of the compiled search, as checkpoints and the audit see it.
import { CannotResume, type CompiledQueue } from "../checkpoint/checkpoint.ts";
import type { Batch } from "../store/state-batches.ts";
import type { StateStore } from "../store/state-store.ts";
import { fingerprintOf } from "./feature-hash.ts";
import type { FeatureTools } from "./feature-tools.ts";
import type { Row } from "./features.ts";
import { differencesOf, RowReader, rowAsBatch } from "./row-batches.ts";
import { featuresToValue } from "./stored-features.ts";

export function compiledQueue({ features, hash }: FeatureTools, store: StateStore): CompiledQueue {
  const rowAt = (batch: Batch, index: number): Row =>
    new RowReader(differencesOf(batch), features.all.length).rowAt(index);
  return {
    single: (batch, index) => rowAsBatch(rowAt(batch, index), batch.first + index),
    read: (batch) => features.view.restrict(features.decode(rowAt(batch, 0))),
    features: () => featuresToValue(features),
    // the last row depends on all differences of the batch
    verify: (batch) => {
      const row = rowAt(batch, batch.count - 1);
      if (fingerprintOf(hash.of(row)).join() !== store.fingerprintAt(batch.first + batch.count - 1).join())
        throw new CannotResume("this build of Talus gives its states other fingerprints");
    },
  };
}
