// TLC compares two sets or functions of one size in ascending order, and stops at the first difference. So values of
// different kinds are an error only if they meet there. This file finds that position among symbolic cells.
import type { Span } from "../../../src/base/span.ts";
import { FALSE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { refuseOrder } from "../actions/first-choice.ts";
import { orderStrings } from "../actions/fresh-strings.ts";
import { everyOrder } from "../../../src/core/value/every-order.ts";
import { type Context, type Failure, derive, under } from "../context.ts";
import { cardinality } from "../operators/cardinality.ts";
import { member } from "../operators/member.ts";
import { cellsOfSet } from "./cells.ts";
import { equal } from "./equal.ts";
import { isMismatch, mayBeMixed } from "./mixed.ts";
import { precedes } from "./precedes.ts";
import type { Guarded, PlainSym, Sym } from "./sym.ts";

/** Fails where two enumerated sets have one size, and their first difference cannot be compared. That is the pair of
 *  their least elements after their common prefix, which ends at the first element that only one side has.
 *  Cost: linear, unless kinds are mixed; then quadratic. */
export function compareAtFirstDifference(cx: Context, a: PlainSym, b: PlainSym, span: Span): void {
  const { terms } = cx.m;
  const [left, right] = [cellsOfSet(cx.m, a), cellsOfSet(cx.m, b)];
  if (!mayBeMixed([...left, ...right])) return;
  const clashes = left.flatMap((x, i) =>
    right.flatMap((y, j) => mismatchesOf(cx, x, y, span).map((failure) => ({ i, j, failure }))),
  );
  if (clashes.length === 0) return;
  if (everyOrder.isOn) for (const { failure } of clashes) cx.failures.push(failure); // see NOTE(every-order)
  const quiet: Context = derive(cx, { failures: [] });
  const outside = (cells: readonly Guarded<Sym>[], other: PlainSym): readonly Guarded<Sym>[] =>
    cells.map(({ guard, value }) => ({ value, guard: terms.and(guard, not(member(quiet, value, other, span))) }));
  const unshared = [...outside(left, b), ...outside(right, a)];
  const isAfterPrefix = (x: Sym): Term =>
    terms.any(unshared.map(({ guard, value }) => terms.and(guard, not(precedes(cx, x, value, span)))));
  const [leastLeft, leastRight] = [left, right].map((cells) =>
    leastOf(
      cx,
      cells.map(({ guard, value }) => ({ value, guard: terms.and(guard, isAfterPrefix(value)) })),
      span,
    ),
  );
  const haveOneSize = equal(cx, cardinality(cx, a, span), cardinality(cx, b, span), span);
  for (const { i, j, failure } of clashes) {
    const guard = terms.all([failure.guard, haveOneSize, leastLeft[i], leastRight[j]]);
    if (guard !== FALSE) cx.failures.push({ ...failure, guard });
  }
}

function mismatchesOf(cx: Context, x: Guarded<Sym>, y: Guarded<Sym>, span: Span): readonly Failure[] {
  const inside = under(derive(cx, { failures: [] }), cx.m.terms.and(x.guard, y.guard));
  if (inside === null) return [];
  equal(inside, x.value, y.value, span);
  return inside.failures.filter(isMismatch);
}

/** Returns for each cell the condition that it is present, and that no present cell precedes it. */
export function leastOf(cx: Context, cells: readonly Guarded<Sym>[], span: Span): readonly Term[] {
  const { terms } = cx.m;
  refuseOrder(cx, cells);
  if (cells.length > 1) orderStrings(cx, cells, span);
  return cells.map(({ guard, value }) =>
    terms.and(
      guard,
      not(terms.any(cells.map((other) => terms.and(other.guard, precedes(cx, other.value, value, span))))),
    ),
  );
}
