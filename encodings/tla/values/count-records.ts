// Measures how many possible records a symbolic state holds, so that the bounded search can tell when to stop
// enumerating them; see NOTE(rich records). A record's shape is its list of field names, and a cell is a possible
// element or key.
import type { StateSym } from "../context.ts";
import { cellsOfFunction, cellsOfSet } from "./cells.ts";
import { isFunction, isSet, partsOf } from "./parts.ts";
import { shapeOf } from "./rich-records.ts";
import type { Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";

/** Returns, for each record shape, the maximum number of cells of that shape in one set or function domain of `state`.
 *  It looks into the values of functions, but not into the elements of sets. */
export function countRecords(m: SymTable, state: StateSym): ReadonlyMap<string, number> {
  const maxCells = new Map<string, number>();
  const seen = new Set<Sym>();
  const count = (elements: readonly Sym[]): void => {
    for (const [shape, { length }] of Map.groupBy(elements, (element) => shapeOf(m, element)))
      if (shape !== null) maxCells.set(shape, Math.max(maxCells.get(shape) ?? 0, length));
  };
  const visit = (sym: Sym | null): void => {
    if (sym === null || seen.has(sym)) return;
    seen.add(sym);
    for (const { value } of partsOf(sym)) {
      if (isSet(value) && value.kind !== "lazy") count(cellsOfSet(m, value).map((cell) => cell.value));
      if (!isFunction(value)) continue;
      const cells = cellsOfFunction(m, value);
      count(cells.map((cell) => cell.key));
      for (const cell of cells) visit(cell.value);
    }
  };
  state.forEach(visit);
  return maxCells;
}
