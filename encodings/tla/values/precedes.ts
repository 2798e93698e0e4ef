// The order of values, as a formula over symbolic values. CHOOSE and folds need it, because TLC enumerates sets in this
// order. Sets and functions are ordered by size, then by their keys, then by their values.
import type { Span } from "../../../src/base/span.ts";
import { compareValues } from "../../../src/core/value/compare.ts";
import { emptySet, emptyTuple } from "../../../src/core/value/construct.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { cardinality, countTrue } from "../operators/cardinality.ts";
import { cellsOfFunction, cellsOfSet } from "./cells.ts";
import { type Context, Unsupported, derive } from "../context.ts";
import { equal } from "./equal.ts";
import { domainOf } from "../operators/functions.ts";
import { less } from "../operators/integers.ts";
import { listed } from "../operators/pointwise.ts";
import { scalarsOf } from "./merge.ts";
import { isFunction, isScalar, partsOf, sortOfPart } from "./parts.ts";
import type { FunctionCell, Ground, Guarded, PlainSym, Sym } from "./sym.ts";
import { isLimit } from "../unwinding.ts";

type Comparison = (a: Value, b: Value) => number;

/** Returns the condition that `a` comes before `b` in the order of `compare`. Throws `Unsupported` if that takes
 *  a comparison of lazy sets or total functions. The caller must report incomparable and undefined values. */
export function precedes(cx: Context, a: Sym, b: Sym, span: Span, compare: Comparison = compareValues): Term {
  if (a === b) return FALSE;
  const { terms } = cx.m;
  const quiet: Context = derive(cx, { failures: [] });
  const cases = casesOf(quiet, a, span).flatMap((part) =>
    casesOf(quiet, b, span).map((otherPart) =>
      terms.all([part.guard, otherPart.guard, precedesCase(quiet, part.value, otherPart.value, span, compare)]),
    ),
  );
  cx.failures.push(...quiet.failures.filter(isLimit));
  return terms.any(cases);
}

/** Splits a value into guarded alternatives, with one for each possible scalar. A finite function gets its cells. */
function casesOf(cx: Context, s: Sym, span: Span): readonly Guarded<PlainSym>[] {
  const { m } = cx;
  return partsOf(listed(cx, s, span)).flatMap((part) =>
    isScalar(part.value)
      ? scalarsOf(m, part.value).map((a) => ({ ...a, guard: m.terms.and(part.guard, a.guard) }))
      : [part],
  );
}

/** `precedes` for one alternative of each side. Values of different kinds are ordered by their kinds. */
function precedesCase(cx: Context, a: PlainSym, b: PlainSym, span: Span, compare: Comparison): Term {
  if ((a.kind === "ground" && b.kind === "ground") || sortOfPart(a) !== sortOfPart(b))
    return compare(sampleOf(a), sampleOf(b)) < 0 ? TRUE : FALSE;
  if (sortOfPart(a) === "integer") return less(cx, a, b, span);
  const { terms } = cx.m;
  const entries = [entriesOf(cx, a, span), entriesOf(cx, b, span)];
  const [left, right] = entries.map(byGroundKey);
  if (left === null || right === null) return precedesByEntries(cx, a, b, entries, span, compare);
  const descending = [...new Set([...left.keys(), ...right.keys()])].sort((inLeft, inRight) =>
    compare(inRight.value, inLeft.value),
  );
  // from the least significant criterion up: values, keys, size
  let result: Term = FALSE;
  for (const key of descending) {
    const [inLeft, inRight] = [left.get(key), right.get(key)];
    if (inLeft === undefined || inRight === undefined) continue;
    const isTie = terms.implies(inLeft.guard, equal(cx, inLeft.value, inRight.value, span));
    result = terms.ite(isTie, result, precedes(cx, inLeft.value, inRight.value, span, compare));
  }
  for (const key of descending) {
    const [inLeft, inRight] = [left.get(key)?.guard ?? FALSE, right.get(key)?.guard ?? FALSE];
    result = terms.ite(terms.iff(inLeft, inRight), result, inLeft);
  }
  const [leftSize, rightSize] = [left, right].map((cells) =>
    countTrue(
      cx,
      [...cells.values()].map((c) => c.guard),
    ),
  );
  return terms.ite(equal(cx, leftSize, rightSize, span), result, less(cx, leftSize, rightSize, span));
}

/** Compares two sets or functions whose keys are symbolic and may be equal. The smaller size wins, then the least key
 *  that only one side has, then the value at the least key where the sides differ. Size: quadratic in the cells. */
function precedesByEntries(
  cx: Context,
  a: PlainSym,
  b: PlainSym,
  [left, right]: readonly (readonly FunctionCell[])[],
  span: Span,
  compare: Comparison,
): Term {
  const { terms } = cx.m;
  const matches = (x: FunctionCell, y: FunctionCell): Term =>
    terms.all([x.guard, y.guard, equal(cx, x.key, y.key, span)]);
  const restricted = (cells: readonly FunctionCell[], test: (x: FunctionCell) => Term): readonly FunctionCell[] =>
    cells.map((x) => ({ ...x, guard: terms.and(x.guard, test(x)) }));
  const withoutMatch = (cells: readonly FunctionCell[], others: readonly FunctionCell[]): readonly FunctionCell[] =>
    restricted(cells, (x) => not(terms.any(others.map((y) => matches(x, y)))));
  /** Returns the condition that some cell of `xs` has a smaller key than all cells of `ys`. */
  const hasLeast = (xs: readonly FunctionCell[], ys: readonly FunctionCell[]): Term =>
    terms.any(
      xs.map((x) =>
        terms.all([x.guard, ...ys.map((y) => terms.implies(y.guard, precedes(cx, x.key, y.key, span, compare)))]),
      ),
    );
  const withSmallerValue = (cells: readonly FunctionCell[], others: readonly FunctionCell[]): readonly FunctionCell[] =>
    restricted(cells, (x) =>
      terms.any(others.map((y) => terms.and(matches(x, y), precedes(cx, x.value, y.value, span, compare)))),
    );
  const onlyLeft = withoutMatch(left, right);
  const byValues = isFunction(a) ? hasLeast(withSmallerValue(left, right), withSmallerValue(right, left)) : FALSE;
  const byKeys = terms.ite(
    terms.any(onlyLeft.map((x) => x.guard)),
    hasLeast(onlyLeft, withoutMatch(right, left)),
    byValues,
  );
  const [leftSize, rightSize] = [a, b].map((part) =>
    cardinality(cx, isFunction(part) ? domainOf(cx, part, span) : part, span),
  );
  return terms.ite(equal(cx, leftSize, rightSize, span), byKeys, less(cx, leftSize, rightSize, span));
}

/** Returns a concrete value of the same kind as `part`. */
function sampleOf(part: PlainSym): Value {
  if (part.kind === "ground") return part.value;
  return part.kind === "integer" ? 0 : sortOfPart(part) === "set" ? emptySet : emptyTuple;
}

/** Returns the cells of a function. A set counts as the identity function on it, which has the same order. */
function entriesOf({ m }: Context, part: PlainSym, span: Span): readonly FunctionCell[] {
  if (part.kind === "lazy" || part.kind === "pointwise")
    throw new Unsupported("the elements have too many possible values to be ordered", span);
  return isFunction(part) ? cellsOfFunction(m, part) : cellsOfSet(m, part).map((c) => ({ ...c, key: c.value }));
}

/** Indexes the cells by key; null if some key is symbolic. */
function byGroundKey(cells: readonly FunctionCell[]): ReadonlyMap<Ground, FunctionCell> | null {
  const index = new Map(cells.flatMap((c) => (c.key.kind === "ground" ? [[c.key, c] as const] : [])));
  return index.size === cells.length ? index : null;
}
