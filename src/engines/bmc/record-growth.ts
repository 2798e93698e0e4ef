// Decides how bounded model checking encodes the records in sets and bags. By default, each possible record has a cell
// (a guarded element) of its own. If there are too many for one shape of record, the search restarts with that shape
// marked as "rich", and those records get symbolic fields; see NOTE(rich records).
import { countRecords, type Machine, type Step } from "../../../encodings/tla/index.ts";
import type { CheckOptions } from "../../semantics/verdict/report.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { tuning } from "../../runtime/index.ts";
import { verdictsOf } from "../../semantics/verdict/conclude.ts";

/** The record shapes that a search encodes symbolically, and the growth at which it adds further shapes. */
export interface RecordEncoding {
  /** For each rich shape, the cells that a set had gained for it when it was enumerated, and in how many steps. */
  readonly richShapes: ReadonlyMap<string, { readonly cells: number; readonly steps: number }>;
  readonly maxRecords: NonNullable<CheckOptions["maxRecords"]>;
}

/** The encoding that enumerates all records, however many there are. */
export const enumerated: RecordEncoding = { richShapes: new Map(), maxRecords: { base: Infinity, perStep: 0 } };

/** Whether a search found no counterexample, and left something undecided that enumerating the records might decide.
 *  Some operators need ground records, such as the enumeration of `[S -> T]` for the elements of S. */
export function mayNeedEnumeration(result: Evidence): boolean {
  const notHolding = verdictsOf(result).filter(({ kind }) => kind !== "holds");
  return (
    notHolding.every((v) => v.kind === "unknown" && v.reason === "incomplete") &&
    notHolding.some((v) => v.kind === "unknown" && v.cause === undefined && v.otherwise === undefined)
  );
}

/** Thrown to restart a search with another encoding. */
export class RecordEncodingChange extends Error {
  readonly encoding: RecordEncoding;
  constructor(encoding: RecordEncoding) {
    super("the search needs another encoding of records");
    this.encoding = encoding;
  }
}

/** Throws `RecordEncodingChange` if the last state shows that some shape of record is better encoded in the other way.
 *  The encoding is kept for the last step, which cannot repay a restart. */
export function reviewRecordEncoding(
  machine: Machine,
  unrolled: readonly Step[],
  encoding: RecordEncoding,
  length: number,
): void {
  const steps = unrolled.length - 1;
  if (steps === 0 || steps + 2 > length || encoding.maxRecords.base === Infinity) return;
  const next = withoutUselessShapes(machine, unrolled, encoding) ?? withGrownShapes(machine, unrolled, encoding);
  if (next !== null) throw new RecordEncodingChange(next);
}

/** Marks as rich the shapes that have gained far more cells than shared cells would need. Null if there are none. */
function withGrownShapes(machine: Machine, unrolled: readonly Step[], encoding: RecordEncoding): RecordEncoding | null {
  const { richShapes, maxRecords } = encoding;
  const steps = unrolled.length - 1;
  const grown = cellsGained(machine, unrolled[0], unrolled[steps])
    .filter(([shape, cells]) => !richShapes.has(shape) && cells > maxRecords.base + maxRecords.perStep * steps)
    .map(([shape, cells]) => [shape, { cells, steps }] as const);
  return grown.length === 0 ? null : { richShapes: new Map([...richShapes, ...grown]), maxRecords };
}

/** Returns to enumeration for the rich shapes that grow almost as fast as they did when enumerated, and raises the limit
 *  on growth. Null if there are none. For example, a set that collects copies of the records in other sets gains new
 *  symbolic cells at each step, whereas enumerated copies coincide. */
function withoutUselessShapes(
  machine: Machine,
  unrolled: readonly Step[],
  encoding: RecordEncoding,
): RecordEncoding | null {
  const { richShapes, maxRecords } = encoding;
  const { minSaving } = maxRecords;
  if (minSaving === undefined || richShapes.size === 0) return null;
  const steps = unrolled.length - 1;
  const gained = new Map(cellsGained(machine, unrolled[steps - 1], unrolled[steps]));
  const useless = new Map(
    [...richShapes].filter(([shape, before]) => (gained.get(shape) ?? 0) * minSaving > before.cells / before.steps),
  );
  if (useless.size === 0) return null;
  const retryAt = [...useless.values()].map(({ cells }) => cells * tuning.bounded.recordRetryFactor);
  return {
    richShapes: new Map([...richShapes].filter(([shape]) => !useless.has(shape))),
    maxRecords: { ...maxRecords, base: Math.max(maxRecords.base, ...retryAt) },
  };
}

/** Returns, for each shape, how many more cells its largest set or bag has after step `to` than after step `from`. */
function cellsGained({ m }: Machine, from: Step, to: Step): (readonly [string, number])[] {
  const before = countRecords(m, from.state);
  return [...countRecords(m, to.state)].map(([shape, cells]) => [shape, cells - (before.get(shape) ?? 0)]);
}
