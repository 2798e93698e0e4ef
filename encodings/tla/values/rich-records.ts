// Record shapes for the symbolic evaluator. The shape of a record is its list of field names. A cell is a possible
// element of a set, or a possible key of a function, with the guard under which it is present.
import { TRUE } from "../../../src/solver/term/term-table.ts";
import { cellsOfFunction } from "./cells.ts";
import { isFunction } from "./parts.ts";
import type { Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";

/** NOTE(rich records): a set or a bag normally has a cell for each record that it may contain. Messages with many fields
 *  have too many possible values for that, so records of the shapes in `Limits.richShapes` are encoded in another way:
 *  - in a set or a domain they keep their symbolic fields, instead of being expanded into their values;
 *  - those that no branch of a merge has together share a cell, so a set grows by the messages of one action per step;
 *  - an \E of an action selects one of them by inputs, and evaluates its body once.
 *  Each of the three is exact for values. Precondition for errors: no comparison of such a record can fail, because
 *  it is made in either order, and in cells that branches share. `IncomparableRecords` is thrown otherwise. */
export class IncomparableRecords extends Error {
  constructor() {
    super("records that are not enumerated may be incomparable");
  }
}

/** The cache of `shapeOf`. */
const shapes = new WeakMap<Sym, string | null>();

/** Returns the shape of the records with these field names, which are in ascending order. */
export const shapeWith = (names: readonly string[]): string => JSON.stringify(names);

/** Returns the shape of a record. Null if `sym` is not a record, or if its field names depend on the state. */
export function shapeOf(m: SymTable, sym: Sym): string | null {
  if (sym.kind === "union" || !isFunction(sym)) return null;
  const known = shapes.get(sym);
  if (known !== undefined) return known;
  const cells = cellsOfFunction(m, sym);
  const names = cells.flatMap(({ key, guard }) =>
    guard === TRUE && key.kind === "ground" && typeof key.value === "string" ? [key.value] : [],
  );
  const shape = names.length > 0 && names.length === cells.length ? shapeWith(names) : null;
  shapes.set(sym, shape);
  return shape;
}

/** Returns the shape of `sym` if it is a rich one, else null. */
export function richShapeOf(m: SymTable, sym: Sym): string | null {
  const shape = m.richShapes.size === 0 ? null : shapeOf(m, sym);
  return shape !== null && m.richShapes.has(shape) ? shape : null;
}
