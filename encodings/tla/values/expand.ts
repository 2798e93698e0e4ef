import { invariant } from "../../../src/base/invariant.ts";
import type { Span } from "../../../src/base/span.ts";
import { workwatch } from "../../../src/runtime/index.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { alternativesOf, type Effort, fullEffort } from "./alternatives.ts";
import { cardinality } from "../operators/cardinality.ts";
import { cellsOfSet } from "./cells.ts";
import { type Context, type Failure, Unsupported, derive, fail, possible, under } from "../context.ts";
import { isEmpty, isEnumerable } from "./finiteness.ts";
import { factorsOf, type LazySet } from "./lazy-set.ts";
import { enumerateInterval } from "./enumerate-interval.ts";
import { equal } from "./equal.ts";
import { isInfinite, unlistedIn } from "./infinite.ts";
import { lessOrEqual } from "../operators/integers.ts";
import { member } from "../operators/member.ts";
import { scalarsOf } from "./merge.ts";
import { mayBeMixed, requireAlike, requireAlikeSymbolic } from "./mixed.ts";
import { mostElements } from "./most-elements.ts";
import { type ValueSort, comparable, isScalar, isSet, partsOf, sortOf, sortOfPart } from "./parts.ts";
import { emptyPath } from "../path.ts";
import { richShapeOf } from "./rich-records.ts";
import { extended, type Row } from "./rows.ts";
import type { FunctionCell, Guarded, Lazy, PlainSym, Sym } from "./sym.ts";

/** A set of the given cells. A value that is not ground is listed into ground cells where it may be few values only,
 *  so that sets over small universes are rows of bits with keys. Elements that occur twice share a cell. Elements of
 *  different sorts together are a failure, as in TLC. */
export function setOfCells(
  cx: Context,
  written: readonly Guarded<Sym>[],
  span: Span,
  effort: Effort = fullEffort,
): Sym {
  const cells = written.filter(({ value }) => value !== cx.m.noValue);
  requireComparable(cx, cells, span);
  if (cx.m.unlisted || cells.some((c) => c.value.kind === "pointwise")) requireOrder(cx, cells, span);
  const guards = new Map<Sym, Term>();
  const add = (value: Sym, guard: Term): void => {
    if (guard !== FALSE) guards.set(value, cx.m.terms.or(guards.get(value) ?? FALSE, guard));
  };
  const { expansion, composites, richShapes } = cx.machine.limits;
  let mixed: boolean | null = null; // errors of a comparison are cheaper to find among ground elements
  const most = (value: Sym): number => {
    if (partsOf(value).every((p) => isScalar(p.value) || p.value.kind === "integer")) return expansion;
    mixed ??= mayBeMixed(cells);
    return mixed ? expansion : composites;
  };
  for (const cell of cells) {
    const isKept = cell.value.kind === "ground" || (richShapes.size > 0 && richShapeOf(cx.m, cell.value) !== null);
    const list = isKept ? null : valuesOf(cx, cell, most(cell.value), span, effort);
    if (list === null) add(cell.value, cell.guard);
    else for (const a of list) add(a.value, cx.m.terms.and(cell.guard, a.guard));
  }
  const all = [...guards].map(([value, guard]) => ({ guard, value }));
  if (richShapes.size > 0) requireAlikeSymbolic(cx.m, all);
  requireAlike(cx, all, span);
  return cx.m.set(all);
}

/** Composite elements that have exceeded `Limits.composites`. */
const keptSymbolic = new WeakSet<Sym>();

/** `alternativesOf`, but an element that has stayed symbolic is not tried again by each union in each branch. A place that has
 *  used up the budget of NOTE(expansions) lists only the elements that have few values without feasibility queries. */
function valuesOf(
  cx: Context,
  { guard, value }: Guarded<Sym>,
  limit: number,
  span: Span,
  effort: Effort,
): ReturnType<typeof alternativesOf> {
  const { expansions, limits } = cx.machine;
  if (limit >= limits.expansion) return alternativesOf(cx, value, limit, guard, effort);
  if (keptSymbolic.has(value)) return null;
  const prunes = expansions === null || expansions.left("pruning", span) >= 0;
  const worked = workwatch();
  const list = alternativesOf(cx, value, limit, guard, prunes ? effort : { ...effort, prunes });
  if (list !== null) return list;
  keptSymbolic.add(value);
  expansions?.waste("pruning", span, worked());
  if (!prunes) expansions.hasOverrun = true;
  return null;
}

/** The same elements as ground values, where each may be at most `most` values. */
export function listed(
  cx: Context,
  cells: readonly Guarded<Sym>[],
  most: number,
  span: Span,
  effort?: Effort,
): readonly Guarded<Sym>[] {
  if (cells.every((c) => c.value.kind === "ground")) return cells;
  const { machine } = cx;
  const limits = { ...machine.limits, expansion: most, composites: most, richShapes: new Set<string>() };
  const set = setOfCells(derive(cx, { machine: { ...machine, limits } }), cells, span, effort);
  return partsOf(set).flatMap((p) => cellsOfSet(cx.m, p.value));
}

/** Fails where elements are present that TLC cannot compare. */
export function requireComparable(cx: Context, cells: readonly Guarded<Sym>[], span: Span): void {
  const sorts = new Map<ValueSort, Term[]>();
  for (const c of cells) {
    for (const p of partsOf(c.value)) {
      const guard = cx.m.terms.and(c.guard, p.guard);
      const sort = sortOfPart(p.value);
      if (sort !== null) sorts.getOrInsert(sort, []).push(guard);
      else
        for (const a of scalarsOf(cx.m, p.value))
          sorts.getOrInsert(sortOf(a.value.value), []).push(cx.m.terms.and(guard, a.guard));
    }
  }
  if (sorts.size < 2) return;
  const present = [...sorts].map(([sort, guards]) => ({ sort, guard: cx.m.terms.any(guards) }));
  present.forEach((a, i) =>
    present.slice(i + 1).forEach((b) => {
      if (!comparable(a.sort, b.sort)) fail(cx, cx.m.terms.and(a.guard, b.guard), "compare", span);
    }),
  );
}

/** Fails where elements are present that TLC would have to list to put them in order. */
function requireOrder(cx: Context, cells: readonly Guarded<Sym>[], span: Span): void {
  if (cells.length < 2 || cells.every((c) => unlistedIn(cx.m, c.value) === FALSE)) return;
  cells.forEach((a, i) =>
    cells.slice(i + 1).forEach((b) => {
      const inside = under(cx, cx.m.terms.and(a.guard, b.guard));
      if (inside !== null) equal(inside, a.value, b.value, span);
    }),
  );
}

/** The elements of `s` with the guards under which they are elements. A set that is not one is a failure; an infinite
 *  one as well. */
export function elementsOf(cx: Context, s: Sym, span: Span): readonly Guarded<Sym>[] {
  const parts = partsOf(s);
  if (parts.length === 1 && parts[0].guard === TRUE) return elementsOfPart(cx, parts[0].value, span);
  const guards = new Map<Sym, Term>();
  for (const p of parts) {
    const inside = under(cx, p.guard);
    if (inside === null) continue;
    for (const c of elementsOfPart(inside, p.value, span)) {
      guards.set(c.value, cx.m.terms.or(guards.get(c.value) ?? FALSE, cx.m.terms.and(p.guard, c.guard)));
    }
  }
  return [...guards].map(([value, guard]) => ({ guard, value })).filter((c) => c.guard !== FALSE);
}

function elementsOfPart(cx: Context, p: PlainSym, span: Span): readonly Guarded<Sym>[] {
  if (!isSet(p)) {
    fail(cx, TRUE, "kind", span);
    return [];
  }
  return cellsOfSet(cx.m, p.kind === "lazy" ? expand(cx, p, span) : p);
}

/** Returns the set of the elements of `a` that pass a test, which is evaluated only where the element is present. */
export function keep(cx: Context, a: Sym, span: Span, test: (cx: Context, cell: Guarded<Sym>) => Term): Sym {
  const cells: Guarded<Sym>[] = [];
  for (const c of elementsOf(cx, a, span)) {
    const inside = under(cx, c.guard);
    if (inside !== null) cells.push({ value: c.value, guard: cx.m.terms.and(c.guard, test(inside, c)) });
  }
  return cx.m.set(cells);
}

const expanded = new WeakMap<Lazy, { readonly part: PlainSym; readonly failures: readonly Failure[] }>();

/** A lazy set listed. Throws `Unsupported` where it has too many elements; an infinite one is a failure, as in
 *  TLC. */
export function expand(cx: Context, lazy: Lazy, span: Span): PlainSym {
  let known = expanded.get(lazy);
  if (known === undefined) {
    const failures: Failure[] = [];
    // under no path, so that the result serves every use
    known = { part: expandForm(derive(cx, { path: emptyPath, failures }), lazy.set, span), failures };
    expanded.set(lazy, known);
  }
  for (const f of known.failures) fail(cx, f.guard, f.kind, span);
  return known.part;
}

function expandForm(cx: Context, set: LazySet, span: Span): PlainSym {
  const m = cx.m;
  switch (set.kind) {
    case "powerset":
      return asSet(powerset(cx, elementsOf(cx, set.base, span), span));
    case "functions":
      return productsUnlessEmpty(cx, set, span, (at) => {
        const domain = listed(at, elementsOf(at, set.domain, span), cx.machine.limits.expansion, span);
        return domain.map((key) => {
          const inside = under(at, key.guard);
          return { key, values: inside === null ? [] : elementsOf(inside, set.range, span) };
        });
      });
    case "records":
    case "product": {
      const factors = factorsOf(set) ?? [];
      const keyAt = (i: number): Sym => m.ground(set.kind === "records" ? set.fields[i].name : i + 1);
      const columns = (at: Context): readonly Column[] =>
        factors.map((factor, i) => ({ key: { guard: TRUE, value: keyAt(i) }, values: elementsOf(at, factor, span) }));
      return productsUnlessEmpty(cx, set, span, columns);
    }
    case "sequences":
      fail(cx, not(isEnumerable(cx, m.lazy(set), span)), "infinite", span);
      return asSet(m.set([{ guard: TRUE, value: m.function([]) }]));
    case "interval":
      return asSet(enumerateInterval(cx, set, span));
    case "union":
      return asSet(setOfCells(cx, [...elementsOf(cx, set.left, span), ...elementsOf(cx, set.right, span)], span));
    case "difference":
      return asSet(keep(cx, set.left, span, (inside, c) => not(member(inside, c.value, set.right, span))));
    case "bounded":
      if (!isInfinite(set.set)) return asSet(smallSubsets(cx, set, span));
      fail(cx, TRUE, "infinite", span);
      return asSet(m.set([]));
    case "intersection":
    case "filter":
    case "partial":
    case "naturals":
    case "integers":
    case "reals":
    case "strings":
      fail(cx, TRUE, "infinite", span);
      return asSet(m.set([]));
  }
}

/** Lists a set of functions, records or tuples. Where an operand is empty, an infinite one is not enumerated. */
function productsUnlessEmpty(
  cx: Context,
  set: LazySet,
  span: Span,
  columnsOf: (cx: Context) => readonly Column[],
): PlainSym {
  const { m } = cx;
  const operands = set.kind === "functions" ? [set.domain, set.range] : (factorsOf(set) ?? []);
  if (!operands.some(isInfinite)) return asSet(products(cx, columnsOf(cx), span));
  const whole = m.lazy(set);
  const listable = under(cx, isEnumerable(cx, whole, span));
  const empty = listable === null ? FALSE : m.terms.and(isEnumerable(cx, whole, span), isEmpty(listable, whole, span));
  const inside = under(cx, not(empty));
  const cells = inside === null ? [] : cellsOfSet(m, asSet(products(inside, columnsOf(inside), span)));
  return asSet(m.set(cells.map((cell) => ({ ...cell, guard: m.terms.and(cell.guard, not(empty)) }))));
}

function asSet(s: Sym): PlainSym {
  invariant(s.kind !== "union", "an enumerated set is not a union of kinds");
  return s;
}

function smallSubsets(cx: Context, { set, most }: Extract<LazySet, { kind: "bounded" }>, span: Span): Sym {
  if (mostElements(cx.m, set) > cx.machine.limits.enumeration)
    throw new Unsupported("a set of sets is too large to enumerate", span);
  const isSmall = (s: Sym): Term => lessOrEqual(cx, cardinality(cx, s, span), cx.m.ground(most), span);
  return cx.m.set(elementsOf(cx, set, span).map((c) => ({ ...c, guard: cx.m.terms.and(c.guard, isSmall(c.value)) })));
}

function powerset(cx: Context, base: readonly Guarded<Sym>[], span: Span): Sym {
  if (2 ** base.length > cx.machine.limits.enumeration)
    throw new Unsupported(`a set of 2^${base.length} sets is too large to enumerate`, span);
  let subsets: { guard: Term; cells: Guarded<Sym>[] }[] = [{ guard: TRUE, cells: [] }];
  for (const b of base) {
    subsets = subsets
      .flatMap((s) => [
        s,
        { guard: cx.m.terms.and(s.guard, b.guard), cells: [...s.cells, { guard: TRUE, value: b.value }] },
      ])
      .filter((s) => s.guard !== FALSE);
  }
  return setOfCells(
    cx,
    subsets.map((s) => ({ guard: s.guard, value: cx.m.set(s.cells) })),
    span,
  );
}

interface Column {
  readonly key: Guarded<Sym>;
  readonly values: readonly Guarded<Sym>[];
}

/** The set of functions that take each key to one of its values. A key with a guard is in the domain where the guard
 *  holds. */
function products(cx: Context, columns: readonly Column[], span: Span): Sym {
  let rows: Row<FunctionCell>[] = [{ guard: TRUE, parts: [] }];
  for (const { key, values } of columns) {
    if (key.value.kind !== "ground")
      throw new Unsupported("a set of functions over a domain that is not fixed cannot be enumerated", span);
    const ground = key.value;
    const areMany = rows.length * values.length > cx.machine.limits.expansion;
    if (areMany && key.guard !== TRUE && !possible(cx, key.guard)) continue;
    const cells = values.map(({ guard, value }) => ({ guard, value: { key: ground, guard: TRUE, value } }));
    const next = extended(cx.m, rows, key.guard, () => cells);
    rows = possibleRows(cx, next);
    if (rows.length > cx.machine.limits.enumeration)
      throw new Unsupported(
        `a set of more than ${cx.machine.limits.enumeration} functions is too large to enumerate`,
        span,
      );
  }
  return setOfCells(
    cx,
    rows.map((r) => ({ guard: r.guard, value: cx.m.function(r.parts) })),
    span,
  );
}

/** Drops the rows that no behaviour has, if there are many. A set may have many cells and yet few elements, and its cells
 *  multiply in `[1..Cardinality(S) -> S]`. Stops once there are too many to enumerate. */
function possibleRows<T extends { readonly guard: Term }>(cx: Context, rows: Iterable<T>): T[] {
  const { expansion } = cx.machine.limits;
  const isPossible = (row: T): boolean => row.guard === TRUE || possible(cx, row.guard);
  let kept: T[] = [];
  let count = 0;
  for (const row of rows) {
    if (count++ === expansion) kept = kept.filter(isPossible);
    if (count <= expansion || isPossible(row)) kept.push(row);
    if (kept.length > cx.machine.limits.enumeration) break;
  }
  return kept;
}
