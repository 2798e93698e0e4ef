import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { alternativesOf } from "../values/alternatives.ts";
import { cellsOfFunction } from "../values/cells.ts";
import { type Context, Unsupported, derive, fail, onlyWhere, under } from "../context.ts";
import { equal, identical } from "../values/equal.ts";
import { expand, requireComparable } from "../values/expand.ts";
import { isInfinite } from "../values/infinite.ts";
import { member } from "./member.ts";
import { requireAlike } from "../values/mixed.ts";
import { scalarsOf } from "../values/merge.ts";
import { mergeAll } from "../values/merge.ts";
import { applyPointwise, domainOfPointwise, exceptPointwise, listed } from "./pointwise.ts";
import { isFunction, isScalar, isSequence, partsOf } from "../values/parts.ts";
import { richShapeOf } from "../values/rich-records.ts";
import type { FunctionCell, Guarded, PlainSym, Sym } from "../values/sym.ts";

/** f[x]; outside the domain it is a failure of `kind`. Where there is no cell at all, any value will do. */
export function apply(cx: Context, f: Sym, x: Sym, span: Span): Sym {
  const sure = x.kind === "ground" ? sureCell(cx, f, x) : undefined;
  if (sure !== undefined) return sure.value;
  const results: Guarded<Sym>[] = [];
  for (const p of partsOf(f)) {
    const inside = under(cx, p.guard);
    if (inside === null) continue;
    if (p.value.kind === "pointwise") results.push({ guard: p.guard, value: applyPointwise(inside, p.value, x, span) });
    else if (!isFunction(p.value)) fail(inside, TRUE, "kind", span);
    else
      for (const r of applyPart(inside, p.value, x, span))
        results.push({ guard: cx.m.terms.and(p.guard, r.guard), value: r.value });
  }
  const live = results.filter((r) => r.guard !== FALSE);
  return live.length === 0 ? cx.m.noValue : mergeAll(cx.m, live);
}

/** The cell at a ground key, if it is always present and no symbolic key has to be compared. */
function sureCell(cx: Context, f: Sym, key: Sym): FunctionCell | undefined {
  if (f.kind === "union" || !isFunction(f) || (f.kind === "function" && f.cells.at(-1)?.key.kind !== "ground"))
    return undefined;
  const cell = indexOf(cx, f).get(key);
  return cell?.guard === TRUE ? cell : undefined;
}

const indexes = new WeakMap<PlainSym, ReadonlyMap<Sym, FunctionCell>>();

function indexOf(cx: Context, f: PlainSym): ReadonlyMap<Sym, FunctionCell> {
  const known = indexes.get(f);
  if (known !== undefined) return known;
  const made = new Map<Sym, FunctionCell>(cellsOfFunction(cx.m, f).map((c) => [c.key, c]));
  indexes.set(f, made);
  return made;
}

function applyPart(cx: Context, f: PlainSym, x: Sym, span: Span): Guarded<Sym>[] {
  const results: Guarded<Sym>[] = [];
  const hits: Term[] = [];
  const hit = (guard: Term, cell: FunctionCell): void => {
    hits.push(cx.m.terms.and(guard, cell.guard));
    results.push({ guard, value: cell.value });
  };
  const open = cellsOfFunction(cx.m, f).filter((c) => c.key.kind !== "ground");
  // where another key may turn out equal, only the cell that is present counts
  const counted = (guard: Term, cell: FunctionCell): Term =>
    open.length === 0 ? guard : cx.m.terms.and(guard, cell.guard);
  for (const p of partsOf(x)) {
    const inside = under(cx, p.guard);
    if (inside === null) continue;
    for (const cell of open) {
      const guard = cx.m.terms.and(p.guard, keyHit(inside, p.value, cell, span));
      if (guard !== FALSE) hit(guard, cell);
    }
    if (isScalar(p.value) || p.value.kind === "ground") {
      const index = indexOf(cx, f);
      for (const a of p.value.kind === "ground" ? [{ guard: TRUE, value: p.value }] : scalarsOf(cx.m, p.value)) {
        const cell = index.get(a.value);
        if (cell !== undefined) hit(counted(cx.m.terms.and(p.guard, a.guard), cell), cell);
      }
    } else {
      for (const cell of cellsOfFunction(cx.m, f)) {
        if (cell.key.kind !== "ground") continue;
        const guard = cx.m.terms.and(p.guard, identical(inside, p.value, cell.key, span));
        if (guard !== FALSE) hit(counted(guard, cell), cell);
      }
    }
  }
  if (hits.length !== 1 || hits[0] !== TRUE) failOutside(cx, x, hits, span);
  return results;
}

/** The cells of `f` that may have the key `x`, with when they are present and have it. */
export function cellsAt(cx: Context, f: PlainSym, x: Guarded<Sym>, span: Span): readonly Guarded<FunctionCell>[] {
  const same = indexOf(cx, f).get(x.value);
  // where it is surely present, no other one has its key
  if (same !== undefined && under(cx, not(same.guard)) === null) return [{ guard: same.guard, value: same }];
  const others = othersAt(cx, cellsOfFunction(cx.m, f), x, span);
  return same === undefined || same.guard === FALSE ? others : [{ guard: same.guard, value: same }, ...others];
}

/** Of the cells with another key than `x`, those that turn out to have an equal one, because one of the two is not
 *  ground. They are compared where `x` is. */
function othersAt(
  cx: Context,
  cells: readonly FunctionCell[],
  x: Guarded<Sym>,
  span: Span,
): readonly Guarded<FunctionCell>[] {
  const open = cells.filter((c) => c.key !== x.value && (c.key.kind !== "ground" || x.value.kind !== "ground"));
  const inside = open.length === 0 ? null : under(cx, x.guard);
  if (inside === null) return [];
  return open.map((c) => ({ guard: keyHit(inside, x.value, c, span), value: c })).filter((c) => c.guard !== FALSE);
}

/** When a present cell has the key x. A key that is not ground is an integer or composite; as with ground keys, a value
 *  of another kind misses it without an error. */
function keyHit(cx: Context, x: Sym, cell: FunctionCell, span: Span): Term {
  if (x === cell.key) return cell.guard;
  const isInteger = x.kind === "integer" || cell.key.kind === "integer";
  const inside = !isInteger && partsOf(x).every((p) => isScalar(p.value)) ? null : under(cx, cell.guard);
  if (inside === null) return FALSE;
  return cx.m.terms.and(
    cell.guard,
    identical(isInteger ? derive(inside, { failures: [] }) : inside, x, cell.key, span),
  );
}

/** A choice is surely inside where each of its alternatives hits a cell that is always there. */
function failOutside(cx: Context, x: Sym, hits: readonly Term[], span: Span): void {
  if (x.kind === "choice" || x.kind === "bool") {
    const alternatives = scalarsOf(cx.m, x);
    const sure = new Set(hits);
    if (alternatives.every((a) => sure.has(a.guard))) return;
  }
  fail(cx, not(cx.m.terms.any(hits)), "apply", span);
}

const domains = new WeakMap<PlainSym, Sym>();

/** DOMAIN f; once for each function. */
export function domainOf(cx: Context, f: Sym, span: Span): Sym {
  const results: Guarded<Sym>[] = [];
  for (const p of partsOf(f)) {
    if (p.value.kind === "pointwise") results.push({ guard: p.guard, value: domainOfPointwise(cx, p.value, span) });
    else if (!isFunction(p.value)) fail(cx, p.guard, "kind", span);
    else results.push({ guard: p.guard, value: domainOfPart(cx, p.value) });
  }
  return results.length === 0 ? cx.m.set([]) : mergeAll(cx.m, results);
}

function domainOfPart(cx: Context, f: PlainSym): Sym {
  const known = domains.get(f);
  if (known !== undefined) return known;
  const made = cx.m.set(cellsOfFunction(cx.m, f).map((c) => ({ guard: c.guard, value: c.key })));
  domains.set(f, made);
  return made;
}

/** The function with the given entries. Keys are listed where they may be few values only. Of entries with one key,
 *  the first counts. */
export function functionOf(
  cx: Context,
  entries: readonly { readonly key: Sym; readonly guard: Term; readonly value: Sym }[],
  span: Span,
): Sym {
  const columns = new Map<Sym, Guarded<Sym>[]>();
  const symbolicColumns = new Map<Sym, Guarded<Sym>[]>(); // only these may share a ground key
  const { terms } = cx.m;
  for (const e of entries) {
    for (const k of keysOf(cx, e.key, e.guard, span)) {
      const column = columns.get(k.value) ?? [];
      const present = { guard: terms.and(e.guard, k.guard), value: k.value };
      const isGround = k.value.kind === "ground";
      const others = sameKeys(cx, present, isGround ? symbolicColumns : columns, span);
      const taken = [...column.map((c) => c.guard), ...others];
      const guard = terms.and(present.guard, not(terms.any(taken)));
      if (guard !== FALSE) column.push({ guard, value: e.value });
      columns.set(k.value, column);
      if (!isGround) symbolicColumns.set(k.value, column);
    }
  }
  const cells: FunctionCell[] = [];
  for (const [key, column] of columns) {
    if (column.length > 0)
      cells.push({ key, guard: terms.any(column.map((c) => c.guard)), value: mergeAll(cx.m, column) });
  }
  return cx.m.function(cells);
}

/** The key as ground ones if it may be few values; an integer or composite with many stays as it is. SUBSET S,
 *  [S -> T] and the like are listed. */
function keysOf(cx: Context, written: Sym, guard: Term, span: Span): readonly Guarded<Sym>[] {
  const key = listedKey(cx, written, guard, span);
  if (key.kind === "ground" || richShapeOf(cx.m, key) !== null) return [{ guard: TRUE, value: key }];
  const { expansion, enumeration } = cx.machine.limits;
  const composite = partsOf(key).every(
    (p) => p.value.kind === "set" || p.value.kind === "function" || p.value.kind === "ground",
  );
  const isNarrow = !composite && cx.m.terms.integers.variables === 0;
  const keys = alternativesOf(cx, key, isNarrow ? enumeration : expansion, guard);
  if (keys !== null) return keys;
  return partsOf(key).flatMap((p): readonly Guarded<Sym>[] => {
    if (p.value.kind === "lazy" || p.value.kind === "pointwise")
      throw new Unsupported("the domain of a function has too many possible elements", span);
    if (!isScalar(p.value)) return [p];
    // a scalar alternative gets a ground key, which `keyHit` relies on
    return scalarsOf(cx.m, p.value).map(({ guard, value }) => ({ guard: cx.m.terms.and(p.guard, guard), value }));
  });
}

function listedKey(cx: Context, s: Sym, present: Term, span: Span): Sym {
  const parts = partsOf(s);
  if (!parts.some((p) => p.value.kind === "lazy" && !isInfinite(p.value))) return s;
  return mergeAll(
    cx.m,
    parts.map(({ guard, value }) => {
      if (value.kind !== "lazy" || isInfinite(value)) return { guard, value };
      const inside = under(cx, cx.m.terms.and(present, guard));
      return { guard, value: inside === null ? cx.m.set([]) : expand(inside, value, span) };
    }),
  );
}

/** When one of the other columns has this key too. */
function sameKeys(
  cx: Context,
  key: Guarded<Sym>,
  columns: ReadonlyMap<Sym, readonly Guarded<Sym>[]>,
  span: Span,
): readonly Term[] {
  const others: FunctionCell[] = [];
  for (const [other, column] of columns)
    others.push({ key: other, guard: cx.m.terms.any(column.map((c) => c.guard)), value: other });
  return othersAt(cx, others, key, span).map((c) => c.guard);
}

/** f @@ g: where both are defined, f counts. */
export function override(cx: Context, f: Sym, g: Sym, span: Span): Sym {
  const results: Guarded<Sym>[] = [];
  const right = partsOf(listed(cx, g, span));
  for (const p of partsOf(listed(cx, f, span))) {
    if (!isFunction(p.value)) fail(cx, p.guard, "kind", span);
    else
      for (const q of right) {
        if (!isFunction(q.value)) fail(cx, cx.m.terms.and(p.guard, q.guard), "kind", span);
        else {
          const inside = under(cx, cx.m.terms.and(p.guard, q.guard));
          if (inside !== null)
            results.push({
              guard: cx.m.terms.and(p.guard, q.guard),
              value: overridePart(inside, p.value, q.value, span),
            });
        }
      }
  }
  const live = results.filter((r) => r.guard !== FALSE);
  return live.length === 0 ? cx.m.function([]) : mergeAll(cx.m, live);
}

/** Arguments of two functions that are joined have to be comparable. */
export function requireAlikeKeys(cx: Context, f: PlainSym, g: PlainSym, span: Span): void {
  const keys = [f, g].flatMap((part) => cellsOfFunction(cx.m, part).map((c) => ({ guard: c.guard, value: c.key })));
  requireComparable(cx, keys, span);
  requireAlike(cx, keys, span);
}

function overridePart(cx: Context, f: PlainSym, g: PlainSym, span: Span): Sym {
  const { terms } = cx.m;
  requireAlikeKeys(cx, f, g, span);
  const before = cellsOfFunction(cx.m, f);
  const cells = new Map<Sym, FunctionCell>(before.map((c) => [c.key, c]));
  for (const own of cellsOfFunction(cx.m, g)) {
    const equals = othersAt(cx, before, { guard: own.guard, value: own.key }, span);
    const c = { ...own, guard: terms.and(own.guard, not(terms.any(equals.map((e) => e.guard)))) };
    const first = cells.get(c.key);
    if (first === undefined) cells.set(c.key, c);
    else if (first.guard !== TRUE) {
      cells.set(c.key, {
        key: c.key,
        guard: terms.or(first.guard, c.guard),
        value: mergeAll(cx.m, [
          { guard: first.guard, value: first.value },
          { guard: not(first.guard), value: c.value },
        ]),
      });
    }
  }
  return cx.m.function([...cells.values()]);
}

/** The new value in an EXCEPT; `usesOld`: it depends on the old one. */
export interface Update {
  readonly usesOld: boolean;
  readonly value: (cx: Context, old: Sym) => Sym;
}

/** `[f EXCEPT ![path] = update(old)]`. A key outside the domain changes nothing, as in TLC; one that cannot be compared
 *  with the domain is a failure. `update` is called once for each cell that the path may mean, in the context where it
 *  does. */
export function except(cx: Context, f: Sym, path: readonly Sym[], span: Span, update: Update): Sym {
  if (path.length === 0) return update.value(cx, f);
  const [key, ...rest] = path;
  const results: Guarded<Sym>[] = [];
  for (const p of partsOf(f)) {
    const inside = under(cx, p.guard);
    if (inside === null) continue;
    if (p.value.kind === "pointwise")
      results.push({
        guard: p.guard,
        value: exceptPointwise(inside, p.value, key, span, {
          usesOld: rest.length > 0 || update.usesOld,
          value: (there, old) => except(there, old, rest, span, update),
        }),
      });
    else if (!isFunction(p.value)) fail(inside, TRUE, "kind", span);
    else results.push({ guard: p.guard, value: exceptPart(inside, p.value, key, rest, span, update) });
  }
  return results.length === 0 ? f : mergeAll(cx.m, results);
}

/** When the key of the path is that of the cell, wherever the cell is present. */
function hitOf(cx: Context, key: Sym, cell: FunctionCell, span: Span): Term {
  const before = cx.failures.length;
  const hit = equal(cx, key, cell.key, span);
  onlyWhere(cx, before, cell.guard);
  return hit;
}

function exceptPart(cx: Context, f: PlainSym, key: Sym, rest: readonly Sym[], span: Span, update: Update): Sym {
  // for its failures: two ground keys are not compared below
  if (key.kind === "ground" && indexOf(cx, f).get(key)?.guard !== TRUE) member(cx, key, domainOfPart(cx, f), span);
  const cells = cellsOfFunction(cx.m, f).map((cell) => {
    const hit =
      key.kind === "ground" && cell.key.kind === "ground"
        ? key === cell.key
          ? TRUE
          : FALSE
        : hitOf(cx, key, cell, span);
    const inside = hit === FALSE ? null : under(cx, cx.m.terms.and(hit, cell.guard));
    if (inside === null) return cell;
    const value = except(inside, cell.value, rest, span, update);
    return {
      key: cell.key,
      guard: cell.guard,
      value: mergeAll(cx.m, [
        { guard: hit, value },
        { guard: not(hit), value: cell.value },
      ]),
    };
  });
  return cx.m.function(cells, isSequence(f));
}
