// TLC enumerates an interval of any size when it filters it, and so meets the errors of the predicate at every element.
// Talus keeps a filter of a wide interval lazy, so it has to look for those errors separately.
import type { SetValue, Value } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import type { Site } from "./failure.ts";
import { failSize, maxSetSize } from "./lazy.ts";
import { type AnySet, CombinedSet, FilteredSet, Interval } from "./lazy-sets.ts";
import { memberOf } from "./members.ts";

/** The most elements that are tested, if the filters of larger sets are trusted; null if none is trusted. */
let trustedAbove: number | null = null;

/** Runs an evaluation that claims no success, such as a replay. It does not test the elements of sets over `size`. */
export function trustingFilters<T>(run: () => T, size = maxSetSize): T {
  const before = trustedAbove;
  trustedAbove = size;
  try {
    return run();
  } finally {
    trustedAbove = before;
  }
}

/**
 * Calls `test` on every element of a lazy set that TLC would enumerate, for its errors. If there are too many, it
 * returns a test that fails with E517 instead; otherwise `test` itself.
 */
export function withAllTested(base: AnySet, test: (value: Value) => boolean, site: Site): (value: Value) => boolean {
  const parts = listedParts(base) ?? [];
  const size = parts.reduce((sum, part) => sum + (part.kind === "set" ? part.elements.length : part.size), 0);
  if (size > (trustedAbove ?? maxSetSize))
    return (value) => (trustedAbove === null && base.kind !== "set" ? failSize(base.text(), size, site) : test(value));
  for (const part of parts)
    for (const value of part.kind === "set" ? part.elements : part.elements(site)) {
      spend(ticks.explicitStep);
      if (part === base || memberOf(value, base, site)) test(value);
    }
  return test;
}

/** Returns lists and intervals that contain the set; null if TLC keeps it lazy. */
function listedParts(set: AnySet): readonly (SetValue | Interval)[] | null {
  if (set.kind === "set" || set instanceof Interval) return [set];
  if (set instanceof FilteredSet) return listedParts(set.base);
  if (!(set instanceof CombinedSet)) return null;
  const [left, right] = [listedParts(set.left), listedParts(set.right)];
  if (set.operator === "\\union") return left && right && [...left, ...right];
  return set.operator === "\\" ? left : (left ?? right);
}

/** Whether TLC enumerates this set, although it is too wide for Talus to list. */
export const isListedByTlc = (set: AnySet): boolean => listedParts(set) !== null;

/** Whether a test for membership in the set evaluates a predicate of the spec. */
export function hasPredicate(set: AnySet): boolean {
  return (
    set instanceof FilteredSet || (set instanceof CombinedSet && (hasPredicate(set.left) || hasPredicate(set.right)))
  );
}
