import type { Span } from "../../../src/base/span.ts";
import { type ChoiceOrder, choiceOrderOf } from "../../../src/core/value/choice-order.ts";
import { ticks, ticksPerSecond, workwatch } from "../../../src/runtime/index.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, type Failure, derive, fail, under } from "../context.ts";
import { identical } from "../values/equal.ts";
import { listed, setOfCells } from "../values/expand.ts";
import { doubt, refuseOrder, reordersOperand } from "../actions/first-choice.ts";
import { less } from "./integers.ts";
import { isInteger, partsOf } from "../values/parts.ts";
import { cellsOfSet } from "../values/cells.ts";
import { mergeAll } from "../values/merge.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { precedes } from "../values/precedes.ts";
import { orderStrings } from "../actions/fresh-strings.ts";

/** CHOOSE x \in S : P(x), for the cells of S. As in TLC, P is not asked of elements after the first that satisfies it,
 *  and so cannot fail there. */
export function chooseWhere(
  cx: Context,
  cells: readonly Guarded<Sym>[],
  span: Span,
  holds: (inside: Context, x: Sym) => Term,
): Sym {
  const failures: Failure[] = [];
  const found: Guarded<Sym>[] = [];
  for (const cell of cells) {
    const inside = under(derive(cx, { failures }), cell.guard);
    if (inside !== null)
      found.push({ value: cell.value, guard: cx.m.terms.and(cell.guard, holds(inside, cell.value)) });
  }
  if (failures.length === 0) return chooseFirst(cx, found, span);
  if (cx.machine.hasCheapDoubts === true) {
    const [groups, live] = [reordersOperand(cx, cells), found.filter(({ guard }) => guard !== FALSE)];
    doubt(cx, groups, cx.m.terms.any(failures.map(({ guard }) => guard)));
    doubt(cx, groups, atLeastTwo(cx, live), live);
  } else refuseOrder(cx, cells, reordersOperand);
  const results: Guarded<Sym>[] = [];
  let none: Term = TRUE;
  for (const cell of inChoiceOrder(cx, cells, span)) {
    const present = cx.m.terms.and(none, cell.guard);
    const inside = under(cx, present);
    if (inside === null) continue;
    const guard = cx.m.terms.and(present, holds(inside, cell.value));
    if (guard !== FALSE) results.push({ guard, value: cell.value });
    none = cx.m.terms.and(none, not(guard));
  }
  fail(cx, none, "choose", span);
  return results.length === 0 ? cx.m.noValue : mergeAll(cx.m, results);
}

/** The least of the cells that are present, in the order of NOTE(choice order): CHOOSE as a function of its set and
 *  predicate, the same in every state and in the explicit evaluator. None present is a failure. Throws `Unsupported`
 *  where cells cannot be ordered. */
function chooseFirst(cx: Context, cells: readonly Guarded<Sym>[], span: Span): Sym {
  const results: Guarded<Sym>[] = [];
  let none: Term = TRUE;
  const live = cells.filter((c) => c.guard !== FALSE);
  if (live.length === 1) {
    fail(cx, not(live[0].guard), "choose", span);
    return live[0].value;
  }
  doubt(cx, reordersOperand(cx, live), atLeastTwo(cx, live), live);
  for (const cell of inChoiceOrder(cx, live, span)) {
    const guard = cx.m.terms.and(none, cell.guard);
    if (guard !== FALSE) results.push({ guard, value: cell.value });
    none = cx.m.terms.and(none, not(cell.guard));
    if (none === FALSE) break;
  }
  fail(cx, none, "choose", span);
  return results.length === 0 ? cx.m.noValue : mergeAll(cx.m, results);
}

/** When two cells are present. */
function atLeastTwo({ m: { terms } }: Context, cells: readonly Guarded<Sym>[]): Term {
  let some: Term = FALSE;
  let two: Term = FALSE;
  for (const { guard } of cells) {
    two = terms.or(two, terms.and(some, guard));
    some = terms.or(some, guard);
  }
  return two;
}

/** The cells in the order in which CHOOSE, folds and SetToSeq take them. */
export const inChoiceOrder = (cx: Context, cells: readonly Guarded<Sym>[], span: Span): readonly Guarded<Sym>[] =>
  inOrder(cx, cells, span, choiceOrderOf(cx.machine.program));

/** Sorts ground cells, which are in the order of `compareValues`. */
function sortGround(cells: readonly Guarded<Sym>[], order: ChoiceOrder | null): readonly Guarded<Sym>[] {
  const values = cells.flatMap(({ value }) => (value.kind === "ground" ? [value.value] : []));
  return order?.sortedBy(values, cells) ?? cells;
}

/** The cells in ascending order, each element once: ground cells as they are, integers by a comparison of all pairs;
 *  other cells are listed, or also compared if that exceeds the budget of NOTE(expansions), or they have too many values. */
export function inOrder(
  cx: Context,
  cells: readonly Guarded<Sym>[],
  span: Span,
  order: ChoiceOrder | null = null,
): readonly Guarded<Sym>[] {
  if (cells.length <= 1) return cells;
  orderStrings(cx, cells, span);
  const joined: Guarded<Sym>[] = [];
  for (const p of partsOf(setOfCells(cx, cells, span))) joined.push(...cellsOfSet(cx.m, p.value));
  if (joined.every((c) => c.value.kind === "ground")) return sortGround(joined, order);
  if (joined.every((c) => isIntegers(c.value))) return sortCells(cx, joined, less, span);
  const { expansions, limits } = cx.machine;
  const allowance = expansions === null ? Infinity : Math.max(0, expansions.left("listing", span));
  const worked = workwatch();
  const isSpent = (): boolean => worked() > allowance + sortingSeconds(joined.length);
  const all = listed(cx, joined, limits.enumeration, span, { prunes: true, isSpent });
  if (all.every((c) => c.value.kind === "ground")) return sortGround(all, order);
  if (expansions !== null) {
    expansions.hasOverrun ||= isSpent();
    expansions.waste("listing", span, worked());
  }
  return sortCells(cx, joined, (at, a, b) => precedes(at, a, b, span, order?.compare), span);
}

/** Estimates the work of `sortCells`, which counts the cells below each one in unary. */
const sortingSeconds = (cells: number): number => (2 * cells ** 3 * ticks.term) / ticksPerSecond;

const isIntegers = (s: Sym): boolean =>
  s.kind === "integer" ||
  (s.kind === "ground" && isInteger(s.value)) ||
  (s.kind === "choice" && s.alternatives.every((a) => isInteger(a.value.value)));

/** Each cell goes to the place that counts the present cells below it; of equal ones the first counts. */
function sortCells(
  cx: Context,
  cells: readonly Guarded<Sym>[],
  isBelow: typeof less,
  span: Span,
): readonly Guarded<Sym>[] {
  const { terms } = cx.m;
  const same = (c: Guarded<Sym>, d: Guarded<Sym>): Term => {
    const inside = under(cx, terms.and(c.guard, d.guard));
    return inside === null ? FALSE : identical(inside, c.value, d.value, span);
  };
  const present: Term[] = [];
  cells.forEach((c, i) =>
    present.push(terms.all([c.guard, ...cells.slice(0, i).map((d, j) => not(terms.and(present[j], same(c, d))))])),
  );
  const places: Guarded<Sym>[][] = cells.map(() => []);
  cells.forEach((c, i) => {
    let rank: Term[] = [present[i]];
    cells.forEach((d, j) => {
      const below = i === j ? FALSE : terms.and(present[j], isBelow(cx, d.value, c.value, span));
      const next: Term[] = [];
      for (let n = 0; n <= rank.length; n++)
        next.push(
          terms.or(
            n < rank.length ? terms.and(rank[n], not(below)) : FALSE,
            n > 0 ? terms.and(rank[n - 1], below) : FALSE,
          ),
        );
      rank = next;
    });
    rank.forEach((guard, n) => {
      if (guard !== FALSE) places[n].push({ guard, value: c.value });
    });
  });
  return places
    .filter((p) => p.length > 0)
    .map((p) => ({ guard: terms.any(p.map((q) => q.guard)), value: mergeAll(cx.m, p) }));
}
