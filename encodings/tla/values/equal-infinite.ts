import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, fail, inOrder } from "../context.ts";
import { equal } from "./equal.ts";
import { isEmpty, isEnumerable, isFiniteSet, keepsInfinity, where } from "./finiteness.ts";
import { factorsOf, type LazySet, subsetsOf } from "./lazy-set.ts";
import type { PlainSym, Sym } from "./sym.ts";

/** a = b for two sets of which at least one cannot be enumerated. It is a failure unless their forms decide it. */
export function equalInfinite(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  const unit = cx.m.set([{ guard: TRUE, value: cx.m.function([]) }]); // Seq({})
  const other = a === unit ? b : b === unit ? a : null;
  if (other?.kind === "lazy" && other.set.kind === "sequences") return equal(cx, other.set.base, cx.m.set([]), span);
  if (subsetsOf(a) !== null || subsetsOf(b) !== null) return equalSubsets(cx, a, b, span);
  if (a.kind === "lazy" && b.kind === "lazy") {
    const [s, t] = [a.set, b.set];
    if (s.kind === "sequences" && t.kind === "sequences") return equal(cx, s.base, t.base, span);
    const [left, right] = [operandsOf(s), operandsOf(t)];
    if (s.kind === t.kind && left !== null && right !== null) {
      // an empty operand leaves at most one element, and then the other set has none that is empty
      const hasEmpty = cx.m.terms.any([...left, ...right].map((operand) => isEmpty(cx, operand, span)));
      if (left.length !== right.length || fieldsOf(s) !== fieldsOf(t)) return FALSE;
      return where(cx, not(hasEmpty), (inside) => equalInTurn(inside, left, right, span));
    }
    const numbers = (k: string): boolean => k === "naturals" || k === "integers";
    if (numbers(s.kind) && numbers(t.kind)) return FALSE; // equal ones are one object
  }
  fail(cx, TRUE, "infinite", span);
  return FALSE;
}

function operandsOf(set: LazySet): readonly Sym[] | null {
  if (set.kind === "records")
    return set.fields.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map((field) => field.set);
  return set.kind === "functions" ? [set.domain, set.range] : factorsOf(set);
}

const fieldsOf = (set: LazySet): string | null =>
  set.kind === "records" ? JSON.stringify(set.fields.map(({ name }) => name).sort()) : null;

function equalInTurn(cx: Context, left: readonly Sym[], right: readonly Sym[], span: Span): Term {
  return inOrder(cx, [...left.keys()], (i) => equal(cx, left[i], right[i], span));
}

/** The subsets of one size of an infinite set differ from each finite set, and determine that size and that set. */
function equalSubsets(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  const { terms } = cx.m;
  const isComparable = (s: PlainSym): Term =>
    subsetsOf(s) === null
      ? isEnumerable(cx, s, span)
      : where(cx, keepsInfinity(cx, s, span), (inside) => not(isFiniteSet(inside, s, span)));
  const areComparable = terms.and(isComparable(a), isComparable(b));
  fail(cx, not(areComparable), "infinite", span);
  const [s, t] = [subsetsOf(a), subsetsOf(b)];
  if (s === null || t === null) return FALSE;
  return where(cx, areComparable, (inside) => equalInTurn(inside, [s.size, s.universe], [t.size, t.universe], span));
}
