import { counter } from "../../cardinality/index.ts";
import type { Span } from "../../../src/base/span.ts";
import { FALSE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, under } from "../context.ts";
import { identical } from "../values/equal.ts";
import { elementsOf } from "../values/expand.ts";
import { unaryNumber } from "./sequences.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { boundsOf, intervalCardinality, isHuge } from "./intervals.ts";
import { onParts } from "../values/on-parts.ts";

/** Cardinality(s): a cell counts where it is present and no cell before it is the same element. Size: a sorting network
 *  over the cells. */
export function cardinality(cx: Context, s: Sym, span: Span): Sym {
  if (!isHuge(cx.m, s)) return countElements(cx, s, span);
  return onParts(cx, [s], (inside, [part]) => {
    const bounds = boundsOf(part);
    return bounds === null ? countElements(inside, part, span) : intervalCardinality(inside, bounds, span);
  });
}

function countElements(cx: Context, s: Sym, span: Span): Sym {
  const all = elementsOf(cx, s, span);
  // ground cells are not compared with earlier ones, so they must come first
  const cells = [...all.filter((c) => c.value.kind === "ground"), ...all.filter((c) => c.value.kind !== "ground")];
  const counted = cells.map((c) => (c.value.kind === "ground" ? c.guard : withoutEarlier(cx, c, cells, span)));
  return countTrue(cx, counted);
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
