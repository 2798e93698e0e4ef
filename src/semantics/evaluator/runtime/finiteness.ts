// Decides whether a lazy set is empty or finite. An infinite operand does not make a set infinite: `{} \X Nat` has no
// element, and `[{} -> Nat]`, `Seq({})` and `[Nat -> {1}]` have one.
import { emptySet } from "../../../core/value/construct.ts";
import { attempt } from "./demand.ts";
import type { Site } from "./failure.ts";
import { maxWithoutWitnesses } from "./force.ts";
import { countOf } from "./lazy.ts";
import {
  type AnySet,
  CombinedSet,
  FilteredSet,
  FunctionSet,
  PowerSet,
  ProductSet,
  RecordSet,
  SequenceSet,
  sizeOf,
  UnionSet,
} from "./lazy-sets.ts";

const factorsOf = (set: AnySet): readonly AnySet[] | null =>
  set instanceof ProductSet ? set.factors : set instanceof RecordSet ? set.sets : null;

function unitedIn(set: AnySet): readonly AnySet[] | null {
  if (set instanceof UnionSet) return set.parts;
  return set instanceof CombinedSet && set.operator === "\\union" ? [set.left, set.right] : null;
}

/** Raises E514 where only the enumeration of an infinite set could tell. */
export function isEmpty(set: AnySet, site: Site): boolean {
  if (set.kind === "set" || set.size === 0) return sizeOf(set) === 0;
  if (set instanceof FunctionSet) return isEmpty(set.range, site) && !isEmpty(set.domain, site);
  const [factors, parts] = [factorsOf(set), unitedIn(set)];
  if (factors !== null) return factors.some((factor) => isEmpty(factor, site));
  if (parts !== null) return parts.every((part) => isEmpty(part, site));
  if (set.exact || (!set.finite && !isFiniteSet(set, site))) return false;
  return Iterator.from(set.elements(site)).next().done === true;
}

/** Raises E514 for a filter, intersection or difference of infinite sets, which may be finite or not. */
export function isFiniteSet(set: AnySet, site: Site): boolean {
  if (set.kind === "set" || set.finite) return true;
  const isFinite = (operand: AnySet): boolean => isFiniteSet(operand, site);
  if (set instanceof PowerSet || (set instanceof FilteredSet && set.keepsInfinity)) return isFinite(set.base);
  if (set instanceof SequenceSet) return isEmpty(set.base, site);
  if (set instanceof FunctionSet) {
    const { domain, range } = set;
    if (isFinite(domain)) return isEmpty(domain, site) || isFinite(range);
    return isFinite(range) && countOf(range, site) <= 1n;
  }
  const [factors, parts] = [factorsOf(set), unitedIn(set)];
  if (factors !== null) return factors.map(isFinite).every(Boolean) || isEmpty(set, site);
  if (parts !== null) return parts.map(isFinite).every(Boolean);
  const operands = set instanceof CombinedSet ? [set.left, set.right] : set instanceof FilteredSet ? [set.base] : [];
  if (operands.length === 0) return false;
  const [left, right = false] = operands.map(isFinite);
  const isDifference = set instanceof CombinedSet && set.operator === "\\";
  if (!left && !right) set.expand(site); // fails
  return left || !isDifference;
}

/** Returns `{}` for a small lazy operand that is empty, so that the size of a set that is built from it is finite. */
export function emptyIfSo(operand: AnySet, site: Site): AnySet {
  if (operand.kind === "set" || operand.size > maxWithoutWitnesses) return operand;
  return attempt(
    () => (isEmpty(operand, site) ? emptySet : operand),
    () => operand, // a test of membership may avoid the error
  );
}
