import { counter } from "../../cardinality/index.ts";
import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, fail, under } from "../context.ts";
import { identical } from "../values/equal.ts";
import { elementsOf } from "../values/expand.ts";
import { isEnumerable, isFiniteSet } from "../values/finiteness.ts";
import { isInfinite } from "../values/infinite.ts";
import { factorsOf } from "../values/lazy-set.ts";
import { merge } from "../values/merge.ts";
import { partsOf } from "../values/parts.ts";
import { arithmetic } from "./integers.ts";
import { countChanges } from "./count-changes.ts";
import { unaryNumber } from "./sequences.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { boundsOf, intervalCardinality, isHuge } from "./intervals.ts";
import { onParts } from "../values/on-parts.ts";

/** Counts the cells whose guards hold. */
type Counter = (cx: Context, cells: readonly Guarded<Sym>[], span: Span) => Sym;

const countGuards: Counter = (cx, cells) =>
  countTrue(
    cx,
    cells.map(({ guard }) => guard),
  );

/** The spec's own Cardinality(s), which a state predicate may add to other numbers; see NOTE(integer terms). */
export function cardinalityInSpec(cx: Context, s: Sym, span: Span): Sym {
  return cardinality(cx, s, span, cx.machine.limits.integerTerms && cx.next === null ? countChanges : countGuards);
}

/** Cardinality(s): a cell counts where it is present and no cell before it is the same element. Size: a sorting network
 *  over the cells. */
export function cardinality(cx: Context, s: Sym, span: Span, count = countGuards): Sym {
  if (!isHuge(cx.m, s) && !partsOf(s).some(({ value }) => isInfinite(value)))
    return count(cx, distinctCells(cx, s, span), span);
  return onParts(cx, [s], (inside, [part]) => {
    const bounds = boundsOf(part);
    if (bounds !== null) return intervalCardinality(inside, bounds, span);
    const isListed = isInfinite(part) ? isEnumerable(inside, part, span) : TRUE;
    const [listed, other] = [under(inside, isListed), under(inside, not(isListed))];
    const ofListed = listed === null ? cx.m.ground(0) : count(listed, distinctCells(listed, part, span), span);
    return other === null ? ofListed : merge(cx.m, isListed, ofListed, countByForm(other, part, span));
  });
}

/** Counts a set that may be finite although it cannot be enumerated, such as `[Nat -> {1}]`. Fails if it is infinite. */
function countByForm(outer: Context, s: Sym, span: Span): Sym {
  const { m } = outer;
  const isFinite = isFiniteSet(outer, s, span);
  fail(outer, not(isFinite), "infinite", span);
  const cx = under(outer, isFinite);
  if (cx === null || s.kind !== "lazy") return m.ground(0);
  const { set } = s;
  if (set.kind === "powerset") return arithmetic(cx, "^", m.ground(2), cardinality(cx, set.base, span), span);
  if (set.kind === "functions") {
    // over an infinite domain, the range has at most one element
    const hasFewKeys = isFiniteSet(cx, set.domain, span);
    const few = under(cx, hasFewKeys);
    const exponent = few === null ? m.ground(1) : merge(m, hasFewKeys, cardinality(few, set.domain, span), m.ground(1));
    return arithmetic(cx, "^", cardinality(cx, set.range, span), exponent, span);
  }
  const factors = factorsOf(set);
  if (factors === null) fail(cx, TRUE, "infinite", span);
  const times = (product: Sym, factor: Sym): Sym => arithmetic(cx, "*", product, cardinality(cx, factor, span), span);
  return (factors ?? []).reduce(times, m.ground(1));
}

function distinctCells(cx: Context, s: Sym, span: Span): readonly Guarded<Sym>[] {
  const all = elementsOf(cx, s, span);
  // ground cells are not compared with earlier ones, so they must come first
  const cells = [...all.filter((c) => c.value.kind === "ground"), ...all.filter((c) => c.value.kind !== "ground")];
  return cells.map((c) => (c.value.kind === "ground" ? c : { ...c, guard: withoutEarlier(cx, c, cells, span) }));
}

/** How many of the terms are true. */
export function countTrue(cx: Context, list: readonly Term[]): Sym {
  return unaryNumber(
    cx,
    counter(
      cx.m.terms,
      list.filter((t) => t !== FALSE),
    ),
  );
}

function withoutEarlier(cx: Context, cell: Guarded<Sym>, cells: readonly Guarded<Sym>[], span: Span): Term {
  const { terms } = cx.m;
  let result = cell.guard;
  for (const other of cells) {
    if (other === cell) break;
    const both = terms.and(cell.guard, other.guard);
    const inside = both === FALSE ? null : under(cx, both);
    if (inside !== null)
      result = terms.and(result, not(terms.and(other.guard, identical(inside, cell.value, other.value, span))));
  }
  return result;
}
