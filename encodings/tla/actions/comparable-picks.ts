import type { Span } from "../../../src/base/span.ts";
import { type Context, type Failure, derive, mayFail, Unsupported, under } from "../context.ts";
import { equal } from "../values/equal.ts";
import { mayBeMixed } from "../values/mixed.ts";
import type { Guarded, Sym } from "../values/sym.ts";

/** Enumerating a set compares its elements, which may fail, whereas a pick sees only one. Throws `Unsupported` unless
 *  two independent picks from the set can always be compared. */
export function requireComparablePicks(cx: Context, a: Guarded<Sym>, b: Guarded<Sym>, span: Span): void {
  if (!mayBeMixed([a, b])) return;
  const failures: Failure[] = [];
  const both = under(derive(cx, { failures }), cx.m.terms.and(a.guard, b.guard));
  if (both !== null) equal(both, a.value, b.value, span);
  if (mayFail(cx, failures))
    throw new Unsupported("a set is not enumerated, and its elements may be of different kinds", span);
}
