import type { Span } from "../../../src/base/span.ts";
import { hasOpenOrder, orderStrings } from "./fresh-strings.ts";
import { inOrder } from "../operators/choose.ts";
import { areOrdered } from "../operators/combinations.ts";
import type { Context } from "../context.ts";
import { elementsOf } from "../values/expand.ts";
import type { Guarded, Sym } from "../values/sym.ts";

/** The order in which an action under ENABLED visits the elements of sets. TLC uses ascending order, which decides the
 *  errors that it meets. Sorting symbolic cells is costly, so it is done only in a second pass, if something may
 *  fail. */
export interface ElementOrder {
  readonly sorts: boolean;
  /** Set once cells were visited that may be out of order. */
  isArbitrary: boolean;
}

/** Returns the cells of a set, sorted if `order` asks for it. */
export function elementsIn(
  order: ElementOrder | undefined,
  cx: Context,
  set: Sym,
  span: Span,
): readonly Guarded<Sym>[] {
  const cells = elementsOf(cx, set, span);
  if (order !== undefined && hasOpenOrder(cx, cells)) orderStrings(cx, cells, span);
  if (order === undefined || areOrdered([cells])) return cells;
  if (order.sorts) return inOrder(cx, cells, span);
  order.isArbitrary = true;
  return cells;
}
