// Turns an integer interval with symbolic bounds into an enumerated set, whose cells are its possible elements, each
// with the guard under which it is present.
import type { Span } from "../../../src/base/span.ts";
import { count } from "../../../src/solver/term/interval.ts";
import { type Context, Unsupported, derive, fail } from "../context.ts";
import { setOfCells } from "./expand.ts";
import { arithmetic, lessOrEqual } from "../operators/integers.ts";
import { type Bounds, hullOf, isHuge, rangeOf } from "../operators/intervals.ts";
import { partsOf } from "./parts.ts";
import type { Guarded, Sym } from "./sym.ts";
import { fromBigInt } from "./sym-table.ts";
import { unwindingLimit } from "../unwinding.ts";

/** Returns `low..high` as an enumerated set. If it can contain only few integers, each is a cell. Otherwise the cells
 *  are `low`, `low + 1`, and so on. Throws `Unsupported` if both would be too many. */
export function enumerateInterval(cx: Context, bounds: Bounds, span: Span): Sym {
  const { low, high } = bounds;
  const range = hullOf(cx.m, bounds);
  if (range === null) return cx.m.set([]);
  const { low: from, high: to } = range;
  if (from === null || to === null || to - from > cx.machine.limits.enumeration) {
    const length = offsetCount(cx, bounds, span);
    if (length !== null) return byOffsets(cx, bounds, length, span);
    const size = count(range);
    throw new Unsupported(
      size === null
        ? "an interval without known bounds cannot be enumerated"
        : `an interval of ${size} integers is too large to enumerate`,
      span,
    );
  }
  const cells: Guarded<Sym>[] = [];
  for (let n = from; n <= to; n++) {
    const value = cx.m.ground(fromBigInt(n));
    cells.push({ value, guard: cx.m.terms.and(lessOrEqual(cx, low, value, span), lessOrEqual(cx, value, high, span)) });
  }
  return cx.m.set(cells);
}

/** Whether every huge interval in `candidate` can be enumerated by offsets from its lower bound. */
export function isEnumerable(cx: Context, candidate: Sym, span: Span): boolean {
  return partsOf(candidate).every(({ value }) => {
    if (value.kind !== "lazy" || !isHuge(cx.m, value)) return true;
    const { set } = value;
    if (set.kind === "interval") return offsetCount(cx, set, span) !== null;
    if (set.kind === "union") return isEnumerable(cx, set.left, span) && isEnumerable(cx, set.right, span);
    return set.kind === "difference" && isEnumerable(cx, set.left, span);
  });
}

/** Returns the number of offsets to encode: a small static bound on the length, or else the unwinding limit. Returns
 *  null if neither applies. */
function offsetCount(cx: Context, { low, high }: Bounds, span: Span): number | null {
  const { expansion } = cx.machine.limits;
  const width = rangeOf(cx.m, arithmetic(derive(cx, { failures: [] }), "-", high, low, span)); // `..` has checked the bounds
  if (width === undefined || (width.low !== null && width.low >= expansion)) return null;
  if (width.high !== null && width.high < expansion) return Math.max(0, Number(width.high) + 1);
  const limit = unwindingLimit(cx);
  return limit === 0 ? null : limit;
}

/** Returns the set of the first `length` elements, and records a failure for the case that there are more; see
 *  NOTE(unwinding). */
function byOffsets(cx: Context, { low, high }: Bounds, length: number, span: Span): Sym {
  const element = (offset: number): Guarded<Sym> => {
    const value = arithmetic(cx, "+", low, cx.m.ground(offset), span);
    return { value, guard: lessOrEqual(cx, value, high, span) };
  };
  const width = rangeOf(cx.m, arithmetic(cx, "-", high, low, span))?.high ?? null;
  if (width === null || width >= length) fail(cx, element(length).guard, "interval", span);
  return setOfCells(
    cx,
    Array.from({ length }, (_, offset) => element(offset)),
    span,
  );
}
