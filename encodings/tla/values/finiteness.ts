// The conditions under which a symbolic set is empty, finite or enumerable. `S \X Nat` is all three where S is empty,
// and `[Nat -> S]` is finite where S has at most one element.
import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, derive, fail, under } from "../context.ts";
import { cardinality } from "../operators/cardinality.ts";
import { less, lessOrEqual } from "../operators/integers.ts";
import { elementsOf } from "./expand.ts";
import { isInfinite } from "./infinite.ts";
import { factorsOf, inhabitedKinds, subsetsOf } from "./lazy-set.ts";
import { isSet, partsOf } from "./parts.ts";
import type { PlainSym, Sym } from "./sym.ts";

/** Applies a test to each alternative of a value. One that is not a set is a failure. */
function onSets(cx: Context, s: Sym, span: Span, test: (cx: Context, part: PlainSym, span: Span) => Term): Term {
  return cx.m.terms.any(
    partsOf(s).map(({ guard, value }) => {
      if (!isSet(value)) fail(cx, guard, "kind", span);
      return isSet(value) ? where(cx, guard, (inside) => test(inside, value, span)) : FALSE;
    }),
  );
}

/** Returns `guard /\ test`, in which the test can fail only under the guard. */
export function where(cx: Context, guard: Term, test: (inside: Context) => Term): Term {
  const inside = under(cx, guard);
  return inside === null ? FALSE : cx.m.terms.and(guard, test(inside));
}

/** Fails where only the enumeration of an infinite set could tell. */
export function isEmpty(cx: Context, s: Sym, span: Span): Term {
  return onSets(cx, s, span, isEmptyPart);
}

function isEmptyPart(cx: Context, s: PlainSym, span: Span): Term {
  const { terms } = cx.m;
  const isListedEmpty = (at: Context): Term => not(terms.any(elementsOf(at, s, span).map(({ guard }) => guard)));
  if (s.kind !== "lazy") return isListedEmpty(cx);
  const { set } = s;
  if (inhabitedKinds.includes(set.kind)) return FALSE;
  if (set.kind === "interval") return less(cx, set.high, set.low, span);
  if (set.kind === "union") return where(cx, isEmpty(cx, set.left, span), (at) => isEmpty(at, set.right, span));
  if (set.kind === "functions")
    return where(cx, isEmpty(cx, set.range, span), (at) => not(isEmpty(at, set.domain, span)));
  const orEmpty = (some: Term, factor: Sym): Term =>
    terms.or(
      some,
      where(cx, not(some), (at) => isEmpty(at, factor, span)),
    );
  return factorsOf(set)?.reduce(orEmpty, FALSE) ?? where(cx, isFiniteSet(cx, s, span), isListedEmpty);
}

/** Encodes IsFiniteSet. It fails for a filter, intersection or difference of infinite sets, which may be finite or not. */
export function isFiniteSet(cx: Context, s: Sym, span: Span): Term {
  return onSets(cx, s, span, isFinitePart);
}

function isFinitePart(cx: Context, s: PlainSym, span: Span): Term {
  if (s.kind !== "lazy" || !isInfinite(s)) return TRUE;
  const { terms } = cx.m;
  const listable = isEnumerable(cx, s, span);
  return terms.or(
    listable,
    where(cx, not(listable), (at) => isFiniteByForm(at, s, span)),
  );
}

function isFiniteByForm(cx: Context, s: Extract<Sym, { kind: "lazy" }>, span: Span): Term {
  const { terms } = cx.m;
  const { set } = s;
  const isFinite = (operand: Sym): Term => isFiniteSet(cx, operand, span);
  const unlessUndecided = (finite: Term, isDecided = finite): Term => {
    fail(cx, not(isDecided), "infinite", span);
    return finite;
  };
  switch (set.kind) {
    case "powerset":
      return isFinite(set.base);
    case "sequences":
      return isEmpty(cx, set.base, span);
    case "functions": {
      const [domain, range] = [set.domain, set.range].map(isFinite);
      const isSingleton = (at: Context): Term =>
        lessOrEqual(at, cardinality(at, set.range, span), cx.m.ground(1), span);
      const ofFew = where(cx, domain, (at) => terms.or(isEmpty(at, set.domain, span), range));
      return terms.or(ofFew, where(cx, terms.and(not(domain), range), isSingleton));
    }
    case "records":
    case "product": {
      const all = terms.all((factorsOf(set) ?? []).map(isFinite));
      return terms.or(
        all,
        where(cx, not(all), (at) => isEmpty(at, s, span)),
      );
    }
    case "union":
      return terms.and(isFinite(set.left), isFinite(set.right));
    case "difference":
      return unlessUndecided(isFinite(set.left), terms.or(isFinite(set.left), isFinite(set.right)));
    case "intersection":
      return unlessUndecided(terms.or(isFinite(set.left), isFinite(set.right)));
    case "filter":
      return unlessUndecided(isFinite(set.base), terms.or(isFinite(set.base), keepsInfinity(cx, s, span)));
    case "bounded":
      return unlessUndecided(FALSE);
    default:
      return FALSE;
  }
}

/** The condition that `s` is a filter which is infinite if its base is. */
export function keepsInfinity(cx: Context, s: Sym, span: Span): Term {
  const subsets = subsetsOf(s);
  return subsets === null ? FALSE : less(cx, cx.m.ground(0), subsets.size, span);
}

/** The condition that empty operands leave a set with infinite ones at most one element, or only sets of such. */
export function isEnumerable(cx: Context, s: Sym, span: Span): Term {
  return onSets(cx, s, span, isEnumerablePart);
}

function isEnumerablePart(cx: Context, s: PlainSym, span: Span): Term {
  if (s.kind !== "lazy" || !isInfinite(s)) return TRUE;
  const { terms } = cx.m;
  const { set } = s;
  const quiet = derive(cx, { failures: [] });
  const enumerable = (operand: Sym): Term => isEnumerable(quiet, operand, span);
  const empty = (operand: Sym): Term => where(quiet, enumerable(operand), (at) => isEmpty(at, operand, span));
  const factors = set.kind === "functions" ? [set.domain, set.range] : factorsOf(set);
  if (factors !== null) return terms.or(terms.all(factors.map(enumerable)), terms.any(factors.map(empty)));
  if (set.kind === "sequences") return empty(set.base);
  if (set.kind === "powerset") return enumerable(set.base);
  if (set.kind === "union") return terms.and(enumerable(set.left), enumerable(set.right));
  return set.kind === "difference" ? enumerable(set.left) : FALSE;
}
