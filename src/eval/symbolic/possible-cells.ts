import { FALSE, TRUE } from "../../solver/term/term-table.ts";
import { type Context, under } from "./context.ts";
import type { Guarded, Sym } from "./sym.ts";

/** Smaller sets are not filtered. */
const few = 8;

/** The maximum number of example behaviours to query. Elements that are still undecided then count as possible. */
const mostExamples = 3;

/** Returns the cells that may be present on the path of `cx`. For example, the set of an inner quantifier often
 *  excludes the element of the outer one. Each query after the first asks at once for all cells that no example
 *  behaviour has shown. Precondition: the result is used only under `cx.path`. A cache must evaluate under a path that
 *  all its uses imply. */
export function possibleCells(cx: Context, cells: readonly Guarded<Sym>[]): readonly Guarded<Sym>[] {
  if (cx.path.parent === null) return cells;
  let unseen = cells.filter((c) => c.guard !== TRUE);
  if (unseen.length < few) return cells;
  for (let examples = 0; examples < mostExamples && unseen.length > 0; examples++) {
    const asked = [cx.path.term, examples === 0 ? TRUE : cx.m.terms.any(unseen.map((c) => c.guard))];
    if (!cx.machine.feasible(asked, true)) {
      const impossible = new Set(unseen);
      return cells.filter((c) => !impossible.has(c));
    }
    const holds = cx.machine.example(asked);
    if (holds === null) return cells;
    unseen = unseen.filter((c) => !holds(c.guard));
  }
  return cells;
}

/** Announces the first query of `possibleCells` for the `inner` cells, under each of the `outer` ones. */
export function expectPossibleCells(cx: Context, outer: readonly Guarded<Sym>[], inner: readonly Guarded<Sym>[]): void {
  if (inner.length >= few) cx.machine.expect(() => outer.map(({ guard }) => [under(cx, guard)?.path.term ?? FALSE]));
}
