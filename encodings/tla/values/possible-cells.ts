// Prunes a symbolic set before a quantifier visits it. A set consists of cells: possible elements, each with a guard. A
// cell whose guard contradicts the current path condition need not be encoded.
import type { Span } from "../../../src/base/span.ts";
import { workwatch } from "../../../src/runtime/index.ts";
import { TRUE } from "../../../src/solver/term/term-table.ts";
import { type Context, under } from "../context.ts";
import type { Guarded, Sym } from "./sym.ts";

/** The budget `filtering` of NOTE(expansions) grows by this share of the work of the quantifier's body. */
const filteringShare = 0.125;

/** Sets with fewer conditional cells are not filtered. */
const minCells = 8;

/** The maximum number of example behaviours to query. Elements that are still undecided then count as possible. */
const maxExamples = 3;

/** Calls `visit` for the cells that may be present on the path of `cx`, each under its guard. For example, the set of an
 *  inner quantifier often excludes the element of the outer one. The queries for the set at `span` are skipped while
 *  those that dropped no cell are over their budget, which grows with the work of the visits; see NOTE(expansions).
 *
 *  Precondition: the results are used only under `cx.path`. A cache must evaluate under a path that all its uses
 *  imply. */
export function forEachPossibleCell(
  cx: Context,
  cells: readonly Guarded<Sym>[],
  span: Span,
  visit: (cell: Guarded<Sym>, present: Context) => void,
): void {
  const visitAll = (some: readonly Guarded<Sym>[]): void => {
    for (const cell of some) {
      const present = under(cx, cell.guard);
      if (present !== null) visit(cell, present);
    }
  };
  const { expansions } = cx.machine;
  const hasPathCondition = cx.path.parent !== null;
  if (!hasPathCondition || cells.length < minCells) return visitAll(cells);
  if (expansions === null) return visitAll(possibleCells(cx, cells));
  const worked = workwatch();
  const isSpent = expansions.left("filtering", span) < 0;
  expansions.hasOverrun ||= isSpent;
  const possible = isSpent ? cells : possibleCells(cx, cells);
  const ofQueries = worked();
  visitAll(possible);
  const inVain = possible.length === cells.length ? ofQueries : 0;
  expansions.waste("filtering", span, inVain - filteringShare * (worked() - ofQueries));
}

/** Each query after the first asks for a behaviour with any cell that no example has shown yet; if there is none, all of
 *  those are dropped. */
function possibleCells(cx: Context, cells: readonly Guarded<Sym>[]): readonly Guarded<Sym>[] {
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
