import type { Span } from "../../base/span.ts";
import { compareValues } from "../../core/value/compare.ts";
import { emptySet, emptyTuple } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/value.ts";
import { FALSE, TRUE, type Term } from "../../solver/term/term-table.ts";
import { countTrue } from "./cardinality.ts";
import { cellsOfFunction, cellsOfSet } from "./cells.ts";
import { type Context, Unsupported } from "./context.ts";
import { equal } from "./equal.ts";
import { less } from "./integers.ts";
import { scalarsOf } from "./merge.ts";
import { isFunction, isScalar, partsOf, sortOfPart } from "./parts.ts";
import type { FunctionCell, Ground, Guarded, PlainSym, Sym } from "./sym.ts";

/** Returns when `a` comes before `b` in the order of `compareValues`. Throws `Unsupported` if that takes a comparison of
 *  sets or domains with symbolic elements. Incomparable values are for the caller to report. */
export function precedes(cx: Context, a: Sym, b: Sym, span: Span): Term {
  if (a === b) return FALSE;
  const { terms } = cx.m;
  const quiet: Context = { ...cx, failures: [] };
  return terms.any(
    casesOf(cx, a).flatMap((p) =>
      casesOf(cx, b).map((q) => terms.all([p.guard, q.guard, precedesCase(quiet, p.value, q.value, span)])),
    ),
  );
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
  const [left, right] = [entriesOf(cx, a, span), entriesOf(cx, b, span)];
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
  const [m, n] = [left, right].map((entries) =>
    countTrue(
      cx,
      [...entries.values()].map((c) => c.guard),
    ),
  );
  return terms.ite(equal(cx, m, n, span), result, less(cx, m, n, span));
}

/** A value of the same kind. */
function sampleOf(p: PlainSym): Value {
  if (p.kind === "ground") return p.value;
  return p.kind === "integer" ? 0 : sortOfPart(p) === "set" ? emptySet : emptyTuple;
}

/** A set is ordered like the identity function on it. */
function entriesOf({ m }: Context, p: PlainSym, span: Span): ReadonlyMap<Ground, FunctionCell> {
  const unordered = (): never => {
    throw new Unsupported("the elements have too many possible values to be ordered", span);
  };
  if (p.kind === "lazy" || p.kind === "pointwise") return unordered();
  const cells = isFunction(p) ? cellsOfFunction(m, p) : cellsOfSet(m, p).map((c) => ({ ...c, key: c.value }));
  return new Map(cells.map((c) => [c.key.kind === "ground" ? c.key : unordered(), c]));
}
