// A comparison stops at the first difference, which may hide a later pair of different kinds. Under symmetry breaking,
// that pair may come first in a behaviour that the search skips. See NOTE(every-order).
import { domainList, rangeList } from "../../../src/core/value/apply.ts";
import { equalValues } from "../../../src/core/value/compare.ts";
import { mayMismatch } from "../../../src/core/value/every-order.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { doubt } from "../actions/first-choice.ts";
import type { Context } from "../context.ts";
import { comparable, sortOf } from "./parts.ts";
import type { Ground, Guarded } from "./sym.ts";

/** Raises a `Doubt` where both cells are present, if a permutation may make their comparison fail. */
export function doubtComparison(cx: Context, a: Guarded<Ground>, b: Guarded<Ground>): void {
  const { exchanges } = cx.machine;
  const failsWith = (movesIndices: boolean): boolean => failsInSomeOrder(a.value.value, b.value.value, movesIndices);
  if (exchanges.length === 0 || !failsWith(true)) return;
  const groups = failsWith(false) ? exchanges : exchanges.filter(({ names }) => names !== undefined);
  if (groups.length > 0) doubt(cx, groups, cx.m.terms.and(a.guard, b.guard));
}

/** False only if the values are comparable in every order of their elements and keys. The fields of a record keep their
 *  order. So do the indices of a tuple, unless `movesIndices`: a function of integer names may be a tuple. */
export function failsInSomeOrder(a: Value, b: Value, movesIndices: boolean): boolean {
  if (!comparable(sortOf(a), sortOf(b))) return true;
  if (typeof a !== "object" || typeof b !== "object" || a.kind === "model" || b.kind === "model") return false;
  if (a === b || !mayMismatch(a, b)) return false;
  const fails = (x: Value, y: Value): boolean => failsInSomeOrder(x, y, movesIndices);
  const somePairFails = (xs: readonly Value[], ys: readonly Value[]): boolean =>
    xs.some((x) => ys.some((y) => fails(x, y)));
  if (a.kind === "set" || b.kind === "set") {
    if (a.kind !== "set" || b.kind !== "set") return true;
    return a.elements.length === b.elements.length && somePairFails(a.elements, b.elements);
  }
  const [keys, others] = [domainList(a), domainList(b)];
  if (keys.length !== others.length || keys.some((key, i) => !equalValues(key, others[i])))
    return !(a.kind === "record" && b.kind === "record") && somePairFails(keys, others);
  const [left, right] = [rangeList(a), rangeList(b)];
  if (a.kind === "function" || (a.kind === "tuple" && movesIndices)) return left.some((x, i) => fails(x, right[i]));
  const first = left.findIndex((x, i) => !equalValues(x, right[i]));
  return first >= 0 && fails(left[first], right[first]);
}
