// CHOOSE and the order of sets depend on the order of model values, which each model fixes in a `ModelValueTable`. This
// file remembers the table of each model, so that one process can work with several models.
import { currentTable, type ModelValueTable, withTable } from "../../core/value/model-value-table.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { Model } from "./model.ts";

const tables = new WeakMap<Lowered, ModelValueTable>();

/** Records that the model values of `lowered` are those of the current table. */
export function recordValueOrder(lowered: Lowered): void {
  tables.set(lowered, currentTable());
}

/** Runs `work` with the model values of this model. A client that holds several independent models (see
 *  `readIndependentModel`) calls it around everything that it does with one of them. */
export function withValueOrderOf<T>({ lowered }: Model, work: () => T): T {
  const table = lowered === null ? undefined : tables.get(lowered);
  return table === undefined ? work() : withTable(table, work);
}
