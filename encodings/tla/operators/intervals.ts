// Operations on integer intervals that are kept as two symbolic bounds instead of being enumerated. A `Range` is a
// static bound on an integer, where null means unbounded. The hull of an interval is the range of all its possible
// elements.
import type { Range } from "../../../src/solver/term/range.ts";
import type { Span } from "../../../src/base/span.ts";
import { intervalSize } from "../../../src/core/value/sizes.ts";
import { hull, point } from "../../../src/solver/term/interval.ts";
import type { Term } from "../../../src/solver/term/term-table.ts";
import { type Context, defaultLimits } from "../context.ts";
import { arithmetic, lessOrEqual, sortedIntegers } from "./integers.ts";
import type { LazySet } from "../values/lazy-set.ts";
import { merge, scalarsOf } from "../values/merge.ts";
import { cellsOfSet } from "../values/cells.ts";
import { isSet, partsOf } from "../values/parts.ts";
import type { Sym } from "../values/sym.ts";
import type { SymTable } from "../values/sym-table.ts";
import { cardinality } from "./cardinality.ts";
import { intersection } from "./sets.ts";

/** The ends of an interval. */
export type Bounds = Pick<Extract<LazySet, { kind: "interval" }>, "low" | "high">;

/** Returns the bounds of `sym` if it is an interval that was not enumerated. */
export const boundsOf = (sym: Sym): Bounds | null =>
  sym.kind === "lazy" && sym.set.kind === "interval" ? sym.set : null;

/** Returns a range that includes the interval in every state; null if it is always empty. */
export function hullOf(m: SymTable, bounds: Bounds): Range | null {
  const [low, high] = [rangeOf(m, bounds.low)?.low, rangeOf(m, bounds.high)?.high];
  if (low === undefined || high === undefined) return null; // `..` has failed on a bound that is not an integer
  return low !== null && high !== null && low > high ? null : { low, high };
}

/** Returns a range that includes the integers that `sym` may be; undefined if it is never an integer. */
export function rangeOf(m: SymTable, sym: Sym): Range | undefined {
  const ranges = partsOf(sym).flatMap(({ value }) =>
    value.kind === "integer" ? [m.integers.range(value.integer)] : sortedIntegers(scalarsOf(m, value)).map(point),
  );
  return ranges.length === 0 ? undefined : ranges.reduce(hull);
}

/** Returns the bounds of a constant set of at least three consecutive integers; null for any other value. */
export function asRange(m: SymTable, sym: Sym): Range | null {
  if (sym.kind !== "ground" || !isSet(sym)) return null;
  const cells = cellsOfSet(m, sym);
  const integers = sortedIntegers(cells.flatMap(({ value }) => (value.kind === "ground" ? scalarsOf(m, value) : [])));
  if (cells.length < 3 || integers.length < cells.length) return null;
  const [low, high] = [integers[0], integers[integers.length - 1]];
  return intervalSize(low, high) === integers.length ? { low, high } : null;
}

/** Returns the number of integers that the interval may contain in some state, possibly `Infinity`. */
export function hullSize(m: SymTable, bounds: Bounds): number {
  const range = hullOf(m, bounds);
  if (range === null) return 0;
  return range.low === null || range.high === null ? Infinity : intervalSize(range.low, range.high);
}

/** Whether `sym` may be an interval that is too large to enumerate, or a union or difference made from one. */
export function isHuge(m: SymTable, sym: Sym): boolean {
  return partsOf(sym).some(({ value }) => {
    if (value.kind !== "lazy") return false;
    const { set } = value;
    if (set.kind === "interval") return hullSize(m, set) > defaultLimits.enumeration + 1;
    if (set.kind === "union") return isHuge(m, set.left) || isHuge(m, set.right);
    return set.kind === "difference" && isHuge(m, set.left);
  });
}

/** Encodes Cardinality(low..high). */
export function intervalCardinality(cx: Context, { low, high }: Bounds, span: Span): Sym {
  const size = arithmetic(cx, "+", arithmetic(cx, "-", high, low, span), cx.m.ground(1), span);
  return merge(cx.m, lessOrEqual(cx, low, high, span), size, cx.m.ground(0));
}

/** Returns the intersection with another interval, Nat or Int; null for any other set. */
export function intersectInterval(cx: Context, a: Bounds, other: Sym, span: Span): Bounds | null {
  const kind = other.kind === "lazy" ? other.set.kind : null;
  if (kind === "integers") return a;
  const b = kind === "naturals" ? { low: cx.m.ground(0), high: a.high } : boundsOf(other);
  if (b === null) return null;
  return {
    low: merge(cx.m, lessOrEqual(cx, a.low, b.low, span), b.low, a.low),
    high: merge(cx.m, lessOrEqual(cx, a.high, b.high, span), a.high, b.high),
  };
}

/** Returns the condition that the finite set `a` is a subset of `b`. It compares cardinalities, so it visits no element
 *  of a huge interval. */
export function subsetByCount(cx: Context, a: Sym, b: Sym, span: Span): Term {
  return lessOrEqual(cx, cardinality(cx, a, span), cardinality(cx, intersection(cx, a, b, span), span), span);
}
