import type { StateSym } from "./context.ts";
import { cellsOfFunction, cellsOfSet } from "./cells.ts";
import { isFunction, isSet, partsOf } from "./parts.ts";
import { groupByShape, shapeOf } from "./rich-records.ts";
import type { Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";

/** Returns, for each record shape, the maximum number of cells of that shape in one set or function domain of `state`.
 *  It looks into the values of functions, but not into the elements of sets. */
export function countRecords(m: SymTable, state: StateSym): ReadonlyMap<string, number> {
  const maxCells = new Map<string, number>();
  const seen = new Set<Sym>();
  const count = (elements: readonly Sym[]): void => {
    for (const [shape, { length }] of groupByShape(elements, (element) => shapeOf(m, element)))
      if (shape !== null) maxCells.set(shape, Math.max(maxCells.get(shape) ?? 0, length));
  };
  const visit = (s: Sym | null): void => {
    if (s === null || seen.has(s)) return;
    seen.add(s);
    for (const { value } of partsOf(s)) {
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
