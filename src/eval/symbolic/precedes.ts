import type { Span } from "../../base/span.ts";
import { compareValues } from "../../core/value/compare.ts";
import { emptySet, emptyTuple } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/value.ts";
import { FALSE, TRUE, type Term, not } from "../../solver/term/term-table.ts";
import { cardinality, countTrue } from "./cardinality.ts";
import { cellsOfFunction, cellsOfSet } from "./cells.ts";
import { type Context, Unsupported } from "./context.ts";
import { equal } from "./equal.ts";
import { domainOf } from "./functions.ts";
import { less } from "./integers.ts";
import { scalarsOf } from "./merge.ts";
import { isFunction, isScalar, partsOf, sortOfPart } from "./parts.ts";
import type { FunctionCell, Ground, Guarded, PlainSym, Sym } from "./sym.ts";
import { isLimit } from "./unwinding.ts";

/** Returns the condition that `a` comes before `b` in the order of `compareValues`. Throws `Unsupported` if that takes
 *  a comparison of lazy sets or functions. The caller must report incomparable values. */
export function precedes(cx: Context, a: Sym, b: Sym, span: Span): Term {
  if (a === b) return FALSE;
  const { terms } = cx.m;
  const quiet: Context = { ...cx, failures: [] };
  const cases = casesOf(cx, a).flatMap((p) =>
    casesOf(cx, b).map((q) => terms.all([p.guard, q.guard, precedesCase(quiet, p.value, q.value, span)])),
  );
  cx.failures.push(...quiet.failures.filter(isLimit));
  return terms.any(cases);
}

function casesOf({ m }: Context, s: Sym): readonly Guarded<PlainSym>[] {
  return partsOf(s).flatMap((p) =>
    isScalar(p.value) ? scalarsOf(m, p.value).map((a) => ({ ...a, guard: m.terms.and(p.guard, a.guard) })) : [p],
  );
}

function precedesCase(cx: Context, a: PlainSym, b: PlainSym, span: Span): Term {
  if ((a.kind === "ground" && b.kind === "ground") || sortOfPart(a) !== sortOfPart(b))
    return compareValues(sampleOf(a), sampleOf(b)) < 0 ? TRUE : FALSE;
  if (sortOfPart(a) === "integer") return less(cx, a, b, span);
  const { terms } = cx.m;
  const entries = [entriesOf(cx, a, span), entriesOf(cx, b, span)];
  const [left, right] = entries.map(byGroundKey);
  if (left === null || right === null) return precedesByEntries(cx, a, b, entries, span);
  const descending = [...new Set([...left.keys(), ...right.keys()])].sort((x, y) => compareValues(y.value, x.value));
  // from the least significant criterion up: values, keys, size
  let result: Term = FALSE;
  for (const key of descending) {
    const [x, y] = [left.get(key), right.get(key)];
    if (x === undefined || y === undefined) continue;
    const ties = terms.implies(x.guard, equal(cx, x.value, y.value, span));
    result = terms.ite(ties, result, precedes(cx, x.value, y.value, span));
  }
  for (const key of descending) {
    const [x, y] = [left.get(key)?.guard ?? FALSE, right.get(key)?.guard ?? FALSE];
    result = terms.ite(terms.iff(x, y), result, x);
  }
  const [m, n] = [left, right].map((cells) =>
    countTrue(
      cx,
      [...cells.values()].map((c) => c.guard),
    ),
  );
  return terms.ite(equal(cx, m, n, span), result, less(cx, m, n, span));
}

/** Compares two sets or functions whose keys are symbolic and may be equal. The smaller size wins, then the least key
 *  that only one side has, then the value at the least key where the sides differ. Size: quadratic in the cells. */
function precedesByEntries(
  cx: Context,
  a: PlainSym,
  b: PlainSym,
  [left, right]: readonly (readonly FunctionCell[])[],
  span: Span,
): Term {
  const { terms } = cx.m;
  const matches = (x: FunctionCell, y: FunctionCell): Term =>
    terms.all([x.guard, y.guard, equal(cx, x.key, y.key, span)]);
  const where = (cells: readonly FunctionCell[], test: (x: FunctionCell) => Term): readonly FunctionCell[] =>
    cells.map((x) => ({ ...x, guard: terms.and(x.guard, test(x)) }));
  const missing = (cells: readonly FunctionCell[], others: readonly FunctionCell[]): readonly FunctionCell[] =>
    where(cells, (x) => not(terms.any(others.map((y) => matches(x, y)))));
  /** Returns the condition that some cell of `xs` has a smaller key than all cells of `ys`. */
  const hasLeast = (xs: readonly FunctionCell[], ys: readonly FunctionCell[]): Term =>
    terms.any(
      xs.map((x) => terms.all([x.guard, ...ys.map((y) => terms.implies(y.guard, precedes(cx, x.key, y.key, span)))])),
    );
  const below = (cells: readonly FunctionCell[], others: readonly FunctionCell[]): readonly FunctionCell[] =>
    where(cells, (x) => terms.any(others.map((y) => terms.and(matches(x, y), precedes(cx, x.value, y.value, span)))));
  const onlyLeft = missing(left, right);
  const byValues = isFunction(a) ? hasLeast(below(left, right), below(right, left)) : FALSE;
  const byKeys = terms.ite(terms.any(onlyLeft.map((x) => x.guard)), hasLeast(onlyLeft, missing(right, left)), byValues);
  const [m, n] = [a, b].map((p) => cardinality(cx, isFunction(p) ? domainOf(cx, p, span) : p, span));
  return terms.ite(equal(cx, m, n, span), byKeys, less(cx, m, n, span));
}

/** Returns a concrete value of the same kind as `p`. */
function sampleOf(p: PlainSym): Value {
  if (p.kind === "ground") return p.value;
  return p.kind === "integer" ? 0 : sortOfPart(p) === "set" ? emptySet : emptyTuple;
}

/** A set is ordered like the identity function on it. */
function entriesOf({ m }: Context, p: PlainSym, span: Span): readonly FunctionCell[] {
  if (p.kind === "lazy" || p.kind === "pointwise")
    throw new Unsupported("the elements have too many possible values to be ordered", span);
  return isFunction(p) ? cellsOfFunction(m, p) : cellsOfSet(m, p).map((c) => ({ ...c, key: c.value }));
}

/** Indexes the cells by key; null if some key is symbolic. */
function byGroundKey(cells: readonly FunctionCell[]): ReadonlyMap<Ground, FunctionCell> | null {
  const index = new Map(cells.flatMap((c) => (c.key.kind === "ground" ? [[c.key, c] as const] : [])));
  return index.size === cells.length ? index : null;
}
