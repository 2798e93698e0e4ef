import type { Span } from "../../../src/base/span.ts";
import { FALSE } from "../../../src/solver/term/term-table.ts";
import { inChoiceOrder } from "./choose.ts";
import { type Context, under } from "../context.ts";
import { elementsOf } from "../values/expand.ts";
import { refuseOrder, reordersOperand } from "../actions/first-choice.ts";
import { merge } from "../values/merge.ts";
import type { Sym } from "../values/sym.ts";

/** Folds `step` over the elements of a symbolic set in ascending order, starting from `base`. Each possible element
 *  (cell) changes the accumulator only where its guard holds. `commutes`: the order of the elements has no effect. */
export function foldSet(
  cx: Context,
  base: Sym,
  set: Sym,
  span: Span,
  step: (cx: Context, x: Sym, accumulator: Sym) => Sym,
  commutes = false,
): Sym {
  const cells = elementsOf(cx, set, span);
  // the result may depend on the order, so the elements must not be subject to symmetry breaking
  if (!commutes) refuseOrder(cx, cells, reordersOperand);
  let accumulator = base;
  for (const cell of inChoiceOrder(cx, cells, span)) {
    const inside = cell.guard === FALSE ? null : under(cx, cell.guard);
    if (inside !== null) accumulator = merge(cx.m, cell.guard, step(inside, cell.value, accumulator), accumulator);
  }
  return accumulator;
}
