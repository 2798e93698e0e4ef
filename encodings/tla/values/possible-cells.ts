// Prunes a symbolic set before a quantifier visits it. A set consists of cells: possible elements, each with a guard. A
// cell whose guard contradicts the current path condition need not be encoded.
import { TRUE } from "../../../src/solver/term/term-table.ts";
import type { Context } from "../context.ts";
import type { Guarded, Sym } from "./sym.ts";

/** Sets with fewer conditional cells are not filtered. */
const minCells = 8;

/** The maximum number of example behaviours to query. Elements that are still undecided then count as possible. */
const maxExamples = 3;

/** Returns the cells that may be present on the path of `cx`. For example, the set of an inner quantifier often
 *  excludes the element of the outer one. Each query after the first asks for a behaviour with any cell that no example
 *  has shown yet; if there is none, all of those are dropped.
 *
 *  Precondition: the result is used only under `cx.path`. A cache must evaluate under a path that all its uses
 *  imply. */
export function possibleCells(cx: Context, cells: readonly Guarded<Sym>[]): readonly Guarded<Sym>[] {
  if (cx.path.parent === null) return cells; // there is no path condition
  let unseen = cells.filter((cell) => cell.guard !== TRUE);
  if (unseen.length < minCells) return cells;
  for (let examples = 0; examples < maxExamples && unseen.length > 0; examples++) {
    const query = [cx.path.term, examples === 0 ? TRUE : cx.m.terms.any(unseen.map((cell) => cell.guard))];
    if (!cx.machine.feasible(query, true)) {
      const impossible = new Set(unseen);
      return cells.filter((cell) => !impossible.has(cell));
    }
    const holds = cx.machine.example(query);
    if (holds === null) return cells;
    unseen = unseen.filter((cell) => !holds(cell.guard));
  }
  return cells;
}
