import { FALSE, TRUE } from "../../solver/term/term-table.ts";
import { type Context, under } from "./context.ts";
import type { Guarded, Sym } from "./sym.ts";

/** Sets with fewer conditional cells are not filtered. */
const minCells = 8;

/** The maximum number of example behaviours to query. Elements that are still undecided then count as possible. */
const maxExamples = 3;

/** Returns the cells that may be present on the path of `cx`. For example, the set of an inner quantifier often
 *  excludes the element of the outer one. Each query after the first asks at once for all cells that no example
 *  behaviour has shown. Precondition: the result is used only under `cx.path`. A cache must evaluate under a path that
 *  all its uses imply. */
export function possibleCells(cx: Context, cells: readonly Guarded<Sym>[]): readonly Guarded<Sym>[] {
  if (cx.path.parent === null) return cells;
  let unseen = cells.filter((c) => c.guard !== TRUE);
  if (unseen.length < minCells) return cells;
  for (let examples = 0; examples < maxExamples && unseen.length > 0; examples++) {
    const query = [cx.path.term, examples === 0 ? TRUE : cx.m.terms.any(unseen.map((c) => c.guard))];
    if (!cx.machine.feasible(query, true)) {
      const impossible = new Set(unseen);
      return cells.filter((c) => !impossible.has(c));
    }
    const holds = cx.machine.example(query);
    if (holds === null) return cells;
    unseen = unseen.filter((c) => !holds(c.guard));
  }
  return cells;
}

/** Tells the helper threads which queries `possibleCells` will make first: one under each of the `outer` cells. */
export function expectPossibleCells(cx: Context, outer: readonly Guarded<Sym>[], inner: readonly Guarded<Sym>[]): void {
  if (inner.length >= minCells)
    cx.machine.expect(() => outer.map(({ guard }) => [under(cx, guard)?.path.term ?? FALSE]));
}
