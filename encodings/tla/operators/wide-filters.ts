import type { Span } from "../../../src/base/span.ts";
import { Inputs } from "../actions/outcome.ts";
import { pick } from "../actions/pick.ts";
import { type Context, derive, mayFail, Unsupported, under } from "../context.ts";
import { isInfinite } from "../values/infinite.ts";
import { partsOf } from "../values/parts.ts";
import type { Sym } from "../values/sym.ts";

/** Throws `Unsupported` if `test` may fail for some element of a wide interval. TLC tests every element, whereas the
 *  encoding would notice only the failures at those that it asks about. */
export function requireTestable(cx: Context, wide: Sym, test: (inside: Context, x: Sym) => unknown, span: Span): void {
  const isolated: Context = derive(cx, { failures: [] });
  for (const { guard, value } of partsOf(wide)) {
    const there = isInfinite(value) ? null : under(isolated, guard);
    const element = there && pick(there, new Inputs(cx.m), value, span);
    const inside = there && element && under(there, element.guard);
    if (element !== null && inside !== null) test(inside, element.value);
  }
  if (mayFail(cx, isolated.failures))
    throw new Unsupported("a filter of a wide interval may be undefined for some element", span);
}
