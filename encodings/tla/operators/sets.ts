import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, derive, fail, under } from "../context.ts";
import { elementsOf, keep, setOfCells } from "../values/expand.ts";
import { member } from "./member.ts";
import { isInfinite } from "../values/infinite.ts";
import { merge } from "../values/merge.ts";
import { onParts } from "../values/on-parts.ts";
import { isSet, partsOf } from "../values/parts.ts";
import { emptyPath } from "../path.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { boundsOf, intersectInterval, isHuge } from "./intervals.ts";
import { requireTestable } from "./wide-filters.ts";

/** Is some part of `s` a set that must not be listed: infinite, a huge interval, or a set of functions or subsets? */
const hasLazy = ({ m }: Context, s: Sym): boolean =>
  isHuge(m, s) || partsOf(s).some((p) => p.value.kind === "lazy" && p.value.set.kind !== "interval");

/** Fails where `s` is not a set. */
export function requireSet(cx: Context, s: Sym, span: Span): void {
  for (const p of partsOf(s)) if (!isSet(p.value)) fail(cx, p.guard, "kind", span);
}

/** a \union b: concatenation of cells; equal ground cells share a guard. */
export function union(cx: Context, a: Sym, b: Sym, span: Span): Sym {
  if (a === b) {
    requireSet(cx, a, span);
    return a;
  }
  return onParts(cx, [a, b], (inside, [left, right]) => unionOfTwo(inside, left, right, span));
}

function unionOfTwo(cx: Context, a: Sym, b: Sym, span: Span): Sym {
  if (hasLazy(cx, a) || hasLazy(cx, b)) {
    requireSet(cx, a, span);
    requireSet(cx, b, span);
    // as in TLC, what is listed is asked first
    return cx.m.lazy(hasLazy(cx, b) ? { kind: "union", left: a, right: b } : { kind: "union", left: b, right: a });
  }
  return setOfCells(cx, [...elementsOf(cx, a, span), ...elementsOf(cx, b, span)], span);
}

/** a \intersect b: the cells of one that are in the other. */
export function intersection(cx: Context, a: Sym, b: Sym, span: Span): Sym {
  return onParts(cx, [a, b], (inside, [left, right]) => intersectionOfTwo(inside, left, right, span));
}

function intersectionOfTwo(cx: Context, a: Sym, b: Sym, span: Span): Sym {
  if (isInfinite(a) && isInfinite(b)) return cx.m.lazy({ kind: "intersection", left: a, right: b });
  for (const [x, y] of [
    [a, b],
    [b, a],
  ]) {
    const bounds = isHuge(cx.m, x) ? boundsOf(x) : null;
    const common = bounds === null ? null : intersectInterval(cx, bounds, y, span);
    if (common !== null) return cx.m.lazy({ kind: "interval", ...common });
  }
  // a \ (a \ b) stays lazy, and counts as finite
  if (isHuge(cx.m, a) && hasLazy(cx, b)) return difference(cx, a, difference(cx, a, b, span), span);
  const [listed, other] = isInfinite(a) || (hasLazy(cx, a) && !hasLazy(cx, b)) ? [b, a] : [a, b];
  requireSet(cx, other, span);
  return keep(cx, listed, span, (inside, c) => member(inside, c.value, other, span));
}

/** a \ b */
export function difference(cx: Context, a: Sym, b: Sym, span: Span): Sym {
  return onParts(cx, [a, b], (inside, [left, right]) => differenceOfTwo(inside, left, right, span));
}

function differenceOfTwo(cx: Context, a: Sym, b: Sym, span: Span): Sym {
  requireSet(cx, b, span);
  // TLC lists an interval, and asks `b` about every element
  if (isHuge(cx.m, a) && hasLazy(cx, b)) requireTestable(cx, a, (inside, x) => member(inside, x, b, span), span);
  if (hasLazy(cx, a)) {
    requireSet(cx, a, span);
    const removes = (x: Sym): Term => member(derive(cx, { path: emptyPath, failures: [] }), x, b, span);
    return cx.m.lazy({ kind: "difference", left: a, right: b, removes });
  }
  return keep(cx, a, span, (inside, c) => not(member(inside, c.value, b, span)));
}

/** UNION s */
export function unionOfSets(cx: Context, s: Sym, span: Span): Sym {
  if (s.kind === "lazy" && s.set.kind === "powerset" && !isInfinite(s)) return s.set.base;
  return unionOfCells(cx, elementsOf(cx, s, span), span);
}

/** UNION of the set that has these cells, which is not made: its elements are not compared. */
export function unionOfCells(cx: Context, sets: readonly Guarded<Sym>[], span: Span): Sym {
  const cells: Guarded<Sym>[] = [];
  let lazy: Sym | null = null;
  for (const outer of sets) {
    const inside = under(cx, outer.guard);
    if (inside === null) continue;
    if ((outer.guard === TRUE && hasLazy(cx, outer.value)) || partsOf(outer.value).some((p) => isInfinite(p.value))) {
      const there = merge(cx.m, outer.guard, outer.value, cx.m.set([]));
      lazy = lazy === null ? there : inTurn(cx, lazy, there);
      continue;
    }
    for (const c of elementsOf(inside, outer.value, span))
      cells.push({ value: c.value, guard: cx.m.terms.and(outer.guard, c.guard) });
  }
  if (lazy !== null && cells.length === 0) return lazy;
  const listed = setOfCells(
    cx,
    cells.filter((c) => c.guard !== FALSE),
    span,
  );
  return lazy === null ? listed : inTurn(cx, lazy, listed);
}

/** A union that is asked for an element in this order. */
function inTurn(cx: Context, a: Sym, b: Sym): Sym {
  return onParts(cx, [a, b], (_, [left, right]) => cx.m.lazy({ kind: "union", left, right }));
}
