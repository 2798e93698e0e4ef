// Decides how bounded model checking encodes the records in sets and bags. By default, each possible record has a cell
// (a guarded element) of its own. If there are too many for one shape of record, the search restarts with that shape
// marked as "rich", and those records get symbolic fields; see NOTE(rich records).
import { countRecords, type Machine, type Step } from "../../eval/symbolic/index.ts";
import type { CheckOptions } from "../../eval/verdict/report.ts";
import { allVerdicts, type Result } from "../../eval/verdict/result.ts";
import { tuning } from "../../runtime/index.ts";

/** The record shapes that a search encodes symbolically, and the growth at which it adds further shapes. */
export interface RecordEncoding extends Pick<CheckOptions, "maxRecords"> {
  readonly richShapes: ReadonlySet<string>;
}

/** The encoding that enumerates all records, however many there are. */
export const enumerated: RecordEncoding = { richShapes: new Set(), maxRecords: { base: Infinity, perStep: 0 } };

/** Whether a search found no counterexample, and left something undecided that enumerating the records might decide.
 *  Some operators need ground records, such as the enumeration of `[S -> T]` for the elements of S. */
export function mayNeedEnumeration(result: Result): boolean {
  const notHolding = allVerdicts(result).filter(({ kind }) => kind !== "holds");
  return (
    notHolding.every((v) => v.kind === "unknown" && v.reason === "incomplete") &&
    notHolding.some((v) => v.kind === "unknown" && v.cause === undefined && v.otherwise === undefined)
  );
}

/** Thrown to restart a search with these shapes as its `Limits.richShapes`. */
export class TooManyRecords extends Error {
  readonly shapes: ReadonlySet<string>;
  constructor(shapes: ReadonlySet<string>) {
    super("a set has too many possible records to enumerate them");
    this.shapes = shapes;
  }
}

/** Throws `TooManyRecords` if a set or a bag has gained far more cells for one shape of record, from the initial state
 *  to the last one, than shared cells would need. Enumeration is faster for fewer. It is also kept for the
 *  last step, which cannot repay a restart. */
export function requireFewRecords({ m }: Machine, unrolled: readonly Step[], options: CheckOptions): void {
  const steps = unrolled.length - 1;
  const { base, perStep } = options.maxRecords ?? tuning.bounded.maxRecords;
  if (steps === 0 || steps + 2 > options.length || base === Infinity) return;
  const initial = countRecords(m, unrolled[0].state);
  const grown = [...countRecords(m, unrolled[steps].state)]
    .filter(([shape, cells]) => !m.richShapes.has(shape) && cells - (initial.get(shape) ?? 0) > base + perStep * steps)
    .map(([shape]) => shape);
  if (grown.length > 0) throw new TooManyRecords(new Set([...m.richShapes, ...grown]));
}
