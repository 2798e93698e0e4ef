import type { Span } from "../../base/span.ts";
import { inOrder } from "./choose.ts";
import { areOrdered } from "./combinations.ts";
import type { Context } from "./context.ts";
import { elementsOf } from "./expand.ts";
import type { Guarded, Sym } from "./sym.ts";

/** How a walk under ENABLED takes the elements of sets. TLC takes them in ascending order, which decides the errors
 *  that it meets. Sorting cells that are not ground is costly, so only a second walk does it, where something may fail. */
export interface ElementOrder {
  readonly sorts: boolean;
  /** Set when cells were taken that may be out of order. */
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
  if (order === undefined || areOrdered([cells])) return cells;
  if (order.sorts) return inOrder(cx, cells, span);
  order.isArbitrary = true;
  return cells;
}
