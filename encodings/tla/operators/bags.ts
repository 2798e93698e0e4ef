import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { cellsOfFunction } from "../values/cells.ts";
import { type Context, fail, under } from "../context.ts";
import { countTrue } from "./cardinality.ts";
import { elementsOf } from "../values/expand.ts";
import { foldSet } from "./fold-set.ts";
import { apply, cellsAt, domainOf, functionOf, requireAlikeKeys } from "./functions.ts";
import { arithmetic, lessOrEqual, requireInteger } from "./integers.ts";
import { member } from "./member.ts";
import { merge, mergeAll, scalarsOf } from "../values/merge.ts";
import { isFunction, isInteger, partsOf } from "../values/parts.ts";
import { listed } from "./pointwise.ts";
import type { FunctionCell, Guarded, PlainSym, Sym } from "../values/sym.ts";

// Bags are functions to integers above zero. As in TLC, only \oplus and BagCardinality insist on that; the others take
// functions whose values are integers where they are looked at.

/** When `s` is a function to integers above zero. As in TLC there is an answer for every value: what is not a function is
 *  not a bag. */
export function isBag(cx: Context, value: Sym, span: Span): Term {
  const { terms } = cx.m;
  const s = listed(cx, value, span);
  for (const p of partsOf(s)) if (p.value.kind === "pointwise") fail(cx, p.guard, "infinite", span);
  return terms.any(
    partsOf(s).map((p) => (isFunction(p.value) ? terms.and(p.guard, not(isNoBag(cx, p.value, span))) : FALSE)),
  );
}

function isNoBag(cx: Context, f: PlainSym, span: Span): Term {
  return cx.m.terms.any(
    cellsOfFunction(cx.m, f).map((c) => cx.m.terms.and(c.guard, not(aboveZero(cx, c.value, span)?.guard ?? FALSE))),
  );
}

/** The integers above zero that `s` may be, and when it is one of them; null if it never is. */
function aboveZero(cx: Context, s: Sym, span: Span): Guarded<Sym> | null {
  const { m } = cx;
  const above: Guarded<Sym>[] = [];
  const others: Term[] = [];
  for (const { guard, value } of partsOf(s)) {
    if (value.kind === "integer") {
      above.push({ guard, value });
      others.push(m.terms.and(guard, lessOrEqual(cx, value, m.ground(0), span)));
      continue;
    }
    const scalars = scalarsOf(m, value);
    if (scalars.length === 0) others.push(guard);
    for (const a of scalars) {
      const both = m.terms.and(guard, a.guard);
      if (isInteger(a.value.value) && a.value.value > 0) above.push({ guard: both, value: a.value });
      else others.push(both);
    }
  }
  if (above.length === 0) return null;
  return others.length === 0
    ? { guard: TRUE, value: s }
    : { guard: not(m.terms.any(others)), value: mergeAll(m, above) };
}

/** Computes a result for each function that `s` may be. What is not a function with a finite domain is a failure. */
function onFunctions(cx: Context, s: Sym, span: Span, result: (inside: Context, f: PlainSym) => Sym): Sym {
  const results: Guarded<Sym>[] = [];
  for (const { guard, value } of partsOf(listed(cx, s, span))) {
    const inside = under(cx, guard);
    if (inside === null) continue;
    if (isFunction(value)) results.push({ guard, value: result(inside, value) });
    else fail(inside, TRUE, value.kind === "pointwise" ? "infinite" : "kind", span);
  }
  return results.length === 0 ? cx.m.function([]) : mergeAll(cx.m, results);
}

export function bagToSet(cx: Context, bag: Sym, span: Span): Sym {
  return domainOf(
    cx,
    onFunctions(cx, bag, span, (_, f) => f),
    span,
  );
}

export function setToBag(cx: Context, set: Sym, span: Span): Sym {
  const one = cx.m.ground(1);
  return functionOf(
    cx,
    elementsOf(cx, set, span).map((c) => ({ key: c.value, guard: c.guard, value: one })),
    span,
  );
}

export function copiesIn(cx: Context, element: Sym, bag: Sym, span: Span): Sym {
  const isIn = member(cx, element, bagToSet(cx, bag, span), span);
  const there = under(cx, isIn);
  if (there === null) return cx.m.ground(0);
  const copies = apply(there, bag, element, span);
  requireInteger(there, TRUE, copies, span);
  return merge(cx.m, isIn, copies, cx.m.ground(0));
}

export function bagIn(cx: Context, element: Sym, bag: Sym, span: Span): Term {
  return member(cx, element, bagToSet(cx, bag, span), span);
}

export function bagCardinality(cx: Context, bag: Sym, span: Span): Sym {
  return onFunctions(cx, bag, span, (inside, f) => {
    fail(inside, isNoBag(inside, f, span), "kind", span);
    const unary: Term[] = [];
    const many: FunctionCell[] = [];
    for (const c of cellsOfFunction(cx.m, f)) {
      const copies = inUnary(inside, c);
      if (copies === null) many.push(c);
      else unary.push(...copies);
    }
    return many.reduce<Sym>(
      (sum, c) => {
        const present = under(inside, c.guard);
        return present === null ? sum : merge(cx.m, c.guard, arithmetic(present, "+", sum, c.value, span), sum);
      },
      countTrue(inside, unary),
    );
  });
}

/** When there is a first copy, a second one and so on; null where there may be more than a few. */
function inUnary({ m }: Context, { guard, value }: FunctionCell): readonly Term[] | null {
  const numbers = value.kind === "union" ? [] : scalarsOf(m, value).filter((a) => isInteger(a.value.value));
  const most = Math.max(...numbers.map((a) => Number(a.value.value)));
  if (numbers.length === 0 || most > 4) return null;
  return Array.from({ length: Math.max(0, most) }, (_, n) => {
    const fewer = numbers.filter((a) => Number(a.value.value) <= n).map((a) => a.guard);
    return m.terms.and(guard, not(m.terms.any(fewer)));
  });
}

/** The cells of `f` with the copies that `g` has of the same element added or subtracted, and those of `g` where `f` does
 *  not have the element. */
function combined(cx: Context, f: PlainSym, g: PlainSym, operator: "+" | "-", span: Span) {
  const { m } = cx;
  requireAlikeKeys(cx, f, g, span);
  const [mine, others] = [cellsOfFunction(m, f), cellsOfFunction(m, g)];
  const cells = new Map<Sym, FunctionCell>(mine.map((c) => [c.key, c]));
  const rest = others.map((other) => {
    const hits = cellsAt(cx, f, { guard: other.guard, value: other.key }, span);
    for (const { guard, value: cell } of hits) {
      const both = m.terms.and(guard, other.guard);
      const inside = under(cx, both);
      const before = cells.get(cell.key);
      if (inside === null || before === undefined) continue;
      const value = merge(m, both, arithmetic(inside, operator, cell.value, other.value, span), before.value);
      cells.set(cell.key, { ...cell, value });
    }
    return { ...other, guard: m.terms.and(other.guard, not(m.terms.any(hits.map((h) => h.guard)))) };
  });
  return { cells, rest };
}

/** B1 (+) B2 */
export function addBags(cx: Context, left: Sym, right: Sym, span: Span): Sym {
  for (const bag of [left, right]) fail(cx, not(isBag(cx, bag, span)), "kind", span);
  return sum(cx, left, right, span);
}

/** B1 (+) B2 for functions: copies are added where both have an element. */
function sum(cx: Context, left: Sym, right: Sym, span: Span): Sym {
  const { m } = cx;
  return onFunctions(cx, left, span, (inside, f) =>
    onFunctions(inside, right, span, (there, g) => {
      const { cells, rest } = combined(there, f, g, "+", span);
      for (const c of rest.filter(({ guard }) => guard !== FALSE)) {
        const same = cells.get(c.key) ?? c;
        const value = merge(m, c.guard, c.value, same.value);
        cells.set(c.key, { key: c.key, guard: m.terms.or(same.guard, c.guard), value });
      }
      return m.function([...cells.values()]);
    }),
  );
}

/** B1 (-) B2 */
export function subtractBags(cx: Context, left: Sym, right: Sym, span: Span): Sym {
  const { m } = cx;
  return onFunctions(cx, left, span, (inside, f) =>
    onFunctions(inside, right, span, (there, g) => {
      for (const c of cellsOfFunction(m, f)) requireInteger(there, c.guard, c.value, span);
      const cells = [...combined(there, f, g, "-", span).cells.values()];
      return m.function(
        cells.flatMap(({ key, guard, value }) => {
          const above = aboveZero(there, value, span);
          return above === null ? [] : [{ key, guard: m.terms.and(guard, above.guard), value: above.value }];
        }),
      );
    }),
  );
}

/** B1 \sqsubseteq B2 */
export function isSubBag(cx: Context, left: Sym, right: Sym, span: Span): Term {
  const { terms } = cx.m;
  return not(
    terms.any(
      partsOf(subtractBags(cx, left, right, span)).flatMap((p) =>
        cellsOfFunction(cx.m, p.value).map((c) => terms.and(p.guard, c.guard)),
      ),
    ),
  );
}

/** The sum of a set of bags. */
export function bagUnion(cx: Context, bags: Sym, span: Span): Sym {
  return foldSet(cx, cx.m.function([]), bags, span, (inside, bag, union) => sum(inside, union, bag, span));
}

/** The images under `map`, with the copies of all that have one image added up. */
export function bagOfAll(cx: Context, bag: Sym, span: Span, map: (inside: Context, element: Sym) => Sym): Sym {
  return onFunctions(cx, bag, span, (inside, f) =>
    cellsOfFunction(cx.m, f).reduce<Sym>((images, c) => {
      const present = under(inside, c.guard);
      if (present === null) return images;
      const image = functionOf(present, [{ key: map(present, c.key), guard: c.guard, value: c.value }], span);
      return sum(inside, images, image, span);
    }, cx.m.function([])),
  );
}
