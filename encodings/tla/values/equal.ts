import { spend, ticks } from "../../../src/runtime/index.ts";
import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { cellsOfFunction, cellsOfSet } from "./cells.ts";
import { type Context, derive, dropFailures, fail, inOrder, onlyWhere, under } from "../context.ts";
import { decided } from "../path.ts";
import { expand } from "./expand.ts";
import { equalInfinite } from "./equal-infinite.ts";
import { isEnumerable } from "./finiteness.ts";
import { incomparableIn, isInfinite, unlistedIn } from "./infinite.ts";
import { integerOf } from "./integer-of.ts";
import { member, subset } from "../operators/member.ts";
import { scalarsOf, select } from "./merge.ts";
import { compareAtFirstDifference, leastOf } from "./first-difference.ts";
import { hasLazySet, isMismatch, requireAlikeSets, sameSize } from "./mixed.ts";
import { comparable, isFunction, isInteger, isScalar, isSet, keyValue, partsOf, sortOf, sortOfPart } from "./parts.ts";
import { listed, listedInside } from "../operators/pointwise.ts";
import { IncomparableRecords, richShapeOf } from "./rich-records.ts";
import type { FunctionCell, PlainSym, Sym } from "./sym.ts";
import { isHuge } from "../operators/intervals.ts";
import { equalTotals, unstorableIn } from "../operators/total-functions.ts";

/** a = b. Values that TLC refuses to compare are a failure. */
export function equal(cx: Context, a: Sym, b: Sym, span: Span): Term {
  spend(ticks.symbolicValue);
  if (a === b) return equalItself(cx, a, span);
  if (a.kind !== "union" && b.kind !== "union") return equalParts(cx, a, b, span);
  const terms = cx.m.terms;
  const found: Term[] = [];
  for (const p of partsOf(a)) {
    for (const q of partsOf(b)) {
      const both = terms.and(p.guard, q.guard);
      if (both === FALSE) continue;
      const inside = under(cx, both);
      if (inside !== null) found.push(terms.and(both, equalParts(inside, p.value, q.value, span)));
    }
  }
  return terms.any(found);
}

/** a = b, where values of different kinds are unequal without a failure. */
export function identical(cx: Context, a: Sym, b: Sym, span: Span): Term {
  const before = cx.failures.length;
  const same = equal(cx, a, b, span);
  dropFailures(cx, before, isMismatch);
  return same;
}

function equalParts(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  if (a.kind === "pointwise" || b.kind === "pointwise") return equalPointwise(cx, a, b, span);
  if (a === b) return equalItself(cx, a, span);
  if (isScalar(a) && isScalar(b)) return equalScalars(cx, a, b, span);
  if (a.kind === "integer") return equalInteger(cx, a, b, span);
  if (b.kind === "integer") return equalInteger(cx, b, a, span);
  if (isSet(a) && isSet(b)) return equalSets(cx, a, b, span);
  if (isFunction(a) && isFunction(b)) return equalMappings(cx, a, b, span);
  incomparable(cx, a, b, span);
  return FALSE;
}

/** Compares two functions. Throws `IncomparableRecords` if that may fail for a rich record. */
function equalMappings(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  // one term for both orders, so that `m \in S \ {m}` simplifies to FALSE
  if (a.id > b.id && richShapeOf(cx.m, a) !== null) return equalMappings(cx, b, a, span);
  const before = cx.failures.length;
  const same = equalRecords(cx, a, b, span) ?? equalFunctions(cx, a, b, span);
  if (cx.failures.length > before && (richShapeOf(cx.m, a) ?? richShapeOf(cx.m, b)) !== null)
    throw new IncomparableRecords();
  return same;
}

/** Fails where a scalar of `a` and one of `b` are of sorts that cannot be compared. */
function incomparable(cx: Context, a: PlainSym, b: PlainSym, span: Span): void {
  const sorted = (p: PlainSym) => {
    const sort = sortOfPart(p);
    return sort === null
      ? scalarsOf(cx.m, p).map((s) => ({ guard: s.guard, sort: sortOf(s.value.value) }))
      : [{ guard: TRUE, sort }];
  };
  for (const x of sorted(a))
    for (const y of sorted(b))
      if (!comparable(x.sort, y.sort)) fail(cx, cx.m.terms.and(x.guard, y.guard), "compare", span);
}

function equalScalars(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  if (a.kind === "ground" && b.kind === "ground") {
    if (!comparable(sortOf(a.value), sortOf(b.value))) fail(cx, TRUE, "compare", span);
    return FALSE; // equal ones are one object
  }
  if (a.kind === "bool" && b.kind === "bool") return cx.m.terms.iff(a.term, b.term);
  if (mixed(cx, a, b)) incomparable(cx, a, b, span);
  if (a.kind === "ground" || b.kind === "ground") {
    const [ground, other] = a.kind === "ground" ? [a, b] : [b, a];
    return scalarsOf(cx.m, other).find((s) => s.value === ground)?.guard ?? FALSE;
  }
  const right = new Map(scalarsOf(cx.m, b).map((s) => [s.value, s.guard]));
  return select(
    cx.m.terms,
    scalarsOf(cx.m, a).map((s) => ({ guard: s.guard, value: right.get(s.value) ?? FALSE })),
  );
}

function mixed(cx: Context, a: PlainSym, b: PlainSym): boolean {
  const sorts = new Set([...scalarsOf(cx.m, a), ...scalarsOf(cx.m, b)].map((s) => sortOf(s.value.value)));
  sorts.delete("model");
  return sorts.size > 1;
}

function equalInteger(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  if (a.kind !== "integer") return FALSE;
  if (b.kind === "integer") return cx.m.integers.equal(a.integer, b.integer);
  incomparable(cx, a, b, span);
  const integers = scalarsOf(cx.m, b).filter((s) => isInteger(s.value.value));
  return cx.m.terms.any(
    integers.map((s) => cx.m.terms.and(s.guard, cx.m.integers.equal(a.integer, integerOf(cx.m, s.value)))),
  );
}

/** TLC looks at all that is in a value also to compare it with itself. */
function equalItself(cx: Context, a: Sym, span: Span): Term {
  if (unlistedIn(cx.m, a) === FALSE) return TRUE;
  const whole = listedInside(cx, a, span);
  if (unstorableIn(cx.m, whole) !== FALSE) fail(cx, incomparableIn(cx.m, whole), "infinite", span);
  return TRUE;
}

/** TLC compares a function that it cannot list with untyped model values only. */
function equalPointwise(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  const other = a.kind === "pointwise" ? b : a;
  const models = isScalar(other) ? scalarsOf(cx.m, other).filter((s) => sortOf(s.value.value) === "model") : [];
  const inside = under(cx, not(cx.m.terms.any(models.map((s) => s.guard))));
  if (inside === null) return FALSE;
  const [x, y] = [listed(inside, a, span), listed(inside, b, span)];
  if (x.kind !== "pointwise" && y.kind !== "pointwise") return equal(inside, x, y, span);
  if (cx.m.hasTotals && x.kind === "pointwise" && y.kind === "pointwise") return equalTotals(inside, x, y, span);
  fail(inside, TRUE, "infinite", span);
  return FALSE;
}

function equalSets(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  if (a.kind === "lazy" && b.kind === "lazy" && a.set.kind === "powerset" && b.set.kind === "powerset")
    return equal(cx, a.set.base, b.set.base, span);
  if (!isInfinite(a) && !isInfinite(b)) return equalListed(cx, a, b, span);
  const { terms } = cx.m;
  const areListed = terms.and(isEnumerable(cx, a, span), isEnumerable(cx, b, span));
  const [listable, other] = [under(cx, areListed), under(cx, not(areListed))];
  return terms.ite(
    areListed,
    listable === null ? FALSE : equalListed(listable, a, b, span),
    other === null ? FALSE : equalInfinite(other, a, b, span),
  );
}

function equalListed(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  if (isHuge(cx.m, a) || isHuge(cx.m, b)) return cx.m.terms.and(subset(cx, a, b, span), subset(cx, b, a, span));
  const x = a.kind === "lazy" ? expand(cx, a, span) : a;
  const y = b.kind === "lazy" ? expand(cx, b, span) : b;
  const left = cellsOfSet(cx.m, x);
  const right = cellsOfSet(cx.m, y);
  if ([...left, ...right].some((c) => c.value.kind !== "ground")) return equalCells(cx, x, y, span);
  requireAlikeSets(cx, left, right, span);
  const guards = new Map(right.map((c) => [c.value, c.guard]));
  const same: Term[] = [];
  for (const c of left) {
    same.push(cx.m.terms.iff(c.guard, guards.get(c.value) ?? FALSE));
    guards.delete(c.value);
  }
  for (const guard of guards.values()) same.push(not(guard));
  return cx.m.terms.all(same);
}

/** Sets of elements some of which are not ground: each is within the other. TLC looks at the sizes first, which matters
 *  where the elements cannot be compared. */
function equalCells(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  const { m } = cx;
  const sides = [cellsOfSet(m, a), cellsOfSet(m, b)] as const;
  const before = cx.failures.length;
  const same = m.terms.and(within(cx, sides[0], b, span), within(cx, sides[1], a, span));
  if (sides.every((cells) => cells.every(({ value }) => isOrdered(cx, value)))) {
    dropFailures(cx, before, isMismatch);
    compareAtFirstDifference(cx, a, b, span);
  } else if (cx.failures.length > before) onlyWhere(cx, before, sameSize(cx, ...sides, span));
  return same;
}

/** Whether `precedes` can order the value. */
const isOrdered = ({ m }: Context, s: Sym): boolean => !hasLazySet(s) && unlistedIn(m, s) === FALSE;

/** Every present cell is an element of `s`. */
export function within(
  cx: Context,
  cells: readonly { readonly guard: Term; readonly value: Sym }[],
  s: Sym,
  span: Span,
): Term {
  let isSurelyMissing = false;
  const areAllMembers = inOrder(
    cx,
    cells,
    (c) => {
      const inside = under(cx, c.guard);
      if (inside === null) return TRUE;
      const isMember = member(inside, c.value, s, span);
      isSurelyMissing ||= isMember === FALSE && decided(cx.path, c.guard) === true;
      return cx.m.terms.implies(c.guard, isMember);
    },
    (c) => c.value,
  );
  return isSurelyMissing ? FALSE : areAllMembers;
}

/** Records whose fields are always present are compared without an index. Null for any other functions. */
function equalRecords(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term | null {
  const [left, right] = [cellsOfFunction(cx.m, a), cellsOfFunction(cx.m, b)];
  if (!left.every(isSureField) || !right.every(isSureField)) return null;
  if (left.length !== right.length || left.some((c, i) => c.key !== right[i].key)) return FALSE;
  let i = 0;
  return inOrder(cx, left, (c) => equal(cx, c.value, right[i++].value, span));
}

const isSureField = (c: FunctionCell): boolean => c.guard === TRUE && typeof keyValue(c) === "string";

function equalFunctions(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  if ([a, b].some((f) => cellsOfFunction(cx.m, f).some((c) => c.key.kind !== "ground")))
    return equalByKeys(cx, a, b, span);
  const right = new Map<Sym, FunctionCell>(cellsOfFunction(cx.m, b).map((c) => [c.key, c]));
  const terms = cx.m.terms;
  const [ours, theirs] = [a, b].map((f) => cellsOfFunction(cx.m, f).map((c) => ({ guard: c.guard, value: c.key })));
  requireAlikeSets(cx, ours, theirs, span);
  const domains: Term[] = [];
  const common: [FunctionCell, FunctionCell][] = [];
  for (const c of cellsOfFunction(cx.m, a)) {
    const other = right.get(c.key);
    right.delete(c.key);
    domains.push(other === undefined ? not(c.guard) : terms.iff(c.guard, other.guard));
    if (other !== undefined) common.push([c, other]);
  }
  for (const c of right.values()) domains.push(not(c.guard));
  const sameDomain = terms.all(domains);
  const inside = under(cx, sameDomain);
  if (inside === null) return FALSE;
  return terms.and(
    sameDomain,
    inOrder(
      cx,
      common,
      ([c, d]) => {
        const present = under(inside, c.guard);
        return present === null ? TRUE : terms.implies(c.guard, equal(present, c.value, d.value, span));
      },
      ([c]) => c.key,
    ),
  );
}

/** Functions with keys that are not ground: each present key has an equal one on the other side, with an equal
 *  value. */
function equalByKeys(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  const { terms } = cx.m;
  const left = cellsOfFunction(cx.m, a);
  const right = cellsOfFunction(cx.m, b);
  const before = cx.failures.length;
  const met = left.map((c) =>
    right.map((d) => {
      const both = terms.and(c.guard, d.guard);
      const inside = both === FALSE ? null : under(cx, both);
      return inside === null ? FALSE : terms.and(both, equal(inside, c.key, d.key, span));
    }),
  );
  const keysOf = (cells: readonly FunctionCell[]) => cells.map(({ guard, key }) => ({ guard, value: key }));
  if (cx.failures.length > before) {
    if ([...left, ...right].every(({ key }) => isOrdered(cx, key))) {
      dropFailures(cx, before, isMismatch);
      const [ours, theirs] = [left, right].map((cells) => partsOf(cx.m.set(keysOf(cells)))[0].value);
      compareAtFirstDifference(cx, ours, theirs, span);
    }
    onlyWhere(cx, before, sameSize(cx, left, right, span)); // sizes come first
  }
  const domains = [
    ...left.map((c, i) => terms.implies(c.guard, terms.any(met[i]))),
    ...right.map((d, j) => terms.implies(d.guard, terms.any(met.map((row) => row[j])))),
  ];
  const rows = left.map((c, i) => {
    const own: Context = derive(cx, { failures: [] });
    const agree = right.flatMap((d, j) => {
      const inside = met[i][j] === FALSE ? null : under(own, met[i][j]);
      return inside === null ? [] : [terms.implies(met[i][j], equal(inside, c.value, d.value, span))];
    });
    return { key: c.key, agree, failures: own.failures };
  });
  if (rows.some(({ failures }) => failures.length > 0)) {
    // the values are compared after the domains, and up to the least key at which they differ or fail
    const stops = rows.map(({ key, agree, failures }) => ({
      value: key,
      guard: terms.any([...agree.map(not), ...failures.map(({ guard }) => guard)]),
    }));
    const isReached = leastOf(cx, stops, span);
    rows.forEach(({ failures }, i) => {
      const start = cx.failures.length;
      cx.failures.push(...failures);
      onlyWhere(cx, start, terms.all([...domains, isReached[i]]));
    });
  }
  return terms.all([...domains, ...rows.flatMap(({ agree }) => agree)]);
}
