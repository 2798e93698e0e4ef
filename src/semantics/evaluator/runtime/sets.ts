import { emptySet, makeInteger, makeTuple, setOfSorted } from "../../../core/value/construct.ts";
import { KindMismatch, strictCompare } from "../../../core/value/strict.ts";
import type { SetValue, Value } from "../../../core/value/value.ts";
import { resetBetweenCalls, spend, ticks } from "../../../runtime/index.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { attempt } from "./demand.ts";
import { Failure, failKind, type Site } from "./failure.ts";
import { emptyIfSo, isEmpty, isFiniteSet } from "./finiteness.ts";
import { finiteSet, force, set, showOutcome } from "./force.ts";
import { failSize, maxSetSize, type Outcome } from "./lazy.ts";
import {
  type AnySet,
  CombinedSet,
  FilteredSet,
  FunctionSet,
  InfiniteSet,
  Interval,
  PowerSet,
  ProductSet,
  RecordSet,
  SequenceSet,
  sizeOf,
  UnionSet,
} from "./lazy-sets.ts";
import { areMembers, checkKinds, memberOf, memberOfListed, mergeLists, selectLists } from "./members.ts";
import { cachedOperation, keep, kept, slotOf } from "./operation-cache.ts";
import { anyUnlisted } from "../../../core/value/unlisted.ts";
import { integer } from "./scalars.ts";
import { requireComparable } from "./hidden-errors.ts";
import { hasPredicate, isListedByTlc, withAllTested } from "./wide-filters.ts";

/** Adds a value of `{e : x \in S}` to its list. S may be huge, so the limit applies before the list is complete. */
export function collect(list: Outcome[], value: Outcome, site: Site): void {
  if (list.push(value) > maxSetSize) failSize("built here", Infinity, site);
}

/** The set of these values, in any order and with repetitions; the array now belongs to it. Refuses to mix kinds, as
 *  TLC does. */
export function makeSetOf(list: Value[], site: Site): SetValue {
  if (list.length > maxSetSize) failSize("built here", list.length, site);
  if (list.length === 0) return emptySet;
  requireComparable(list);
  if (list.length > 2) return sortedSet(list, site);
  const left = list[0];
  const right = list[list.length - 1]; // {x} is {x, x}
  const slot = slotOf(cachedOperation.set, left, right);
  const known = kept(slot, cachedOperation.set, left, right);
  if (known !== undefined) return known as SetValue; // what this operation has kept
  return keep(slot, cachedOperation.set, left, right, sortedSet(list, site));
}

function sortedSet(list: Value[], site: Site): SetValue {
  try {
    let ascending = true;
    for (let i = 1; i < list.length && ascending; i++) ascending = strictCompare(list[i - 1], list[i]) < 0;
    if (ascending) return setOfSorted(list);
    list.sort(strictCompare);
    let kept = 1;
    for (let i = 1; i < list.length; i++) {
      if (strictCompare(list[kept - 1], list[i]) !== 0) list[kept++] = list[i];
    }
    list.length = kept;
    return setOfSorted(list);
  } catch (error) {
    if (error instanceof KindMismatch) failKind(site, error.left, error.right);
    throw error;
  }
}

export function sorted(list: readonly Value[]): SetValue {
  return setOfSorted(list);
}

export function member(value: Outcome, container: Outcome, site: Site): boolean {
  const lazy = set(container, "\\in", site);
  if (lazy.kind === "set") {
    if (typeof value === "object" && (value.kind === "lazy-set" || value.kind === "lazy-function"))
      return memberOfListed(force(value, site), lazy, site);
    return memberOfListed(value, lazy, site);
  }
  if (lazy instanceof PowerSet && typeof value === "object" && value.kind === "lazy-set")
    return subset(value, lazy.base, site);
  return memberOf(force(value, site), lazy, site);
}

/** `value \in left \operator right`, without listing that set unless a lazy operand may fail. */
export function memberOfCombination(
  value: Outcome,
  operator: "\\union" | "\\intersect" | "\\",
  a: Outcome,
  b: Outcome,
  site: Site,
): boolean {
  const left = set(a, operator, site);
  const right = set(b, operator, site);
  const element = force(value, site);
  const areListed = left.kind === "set" && right.kind === "set";
  if (areListed) checkKinds(left.elements, right.elements, site);
  if (operator === "\\union") {
    const [first, second] = inTurn(left, right);
    return memberOf(element, first, site) || memberOf(element, second, site);
  }
  try {
    if (areListed) return memberOf(element, left, site) && memberOf(element, right, site) === (operator !== "\\");
  } catch (error) {
    // TLC compares only with the elements of the result, which may lack the incomparable one
    if (!(error instanceof Failure)) throw error;
  }
  return member(element, (operator === "\\" ? difference : intersect)(left, right, site), site);
}

/** The operands of a union as TLC asks them for an element: what is listed first. */
function inTurn(left: AnySet, right: AnySet): readonly [AnySet, AnySet] {
  return left.kind !== "set" && right.kind === "set" ? [right, left] : [left, right];
}

/** As in TLC, only an element of the first operand asks what the second one is. */
export function subset(left: Outcome, right: Outcome, site: Site): boolean {
  if (left instanceof PowerSet && right instanceof PowerSet) return subset(left.base, right.base, site);
  if (left instanceof Interval && (right instanceof Interval || right instanceof InfiniteSet))
    return right.has(left.low, site) && right.has(left.high, site);
  if (left instanceof Interval && left.size > maxSetSize && set(right, "\\subseteq", site).kind === "set") return false;
  const small = finiteSet(left, "\\subseteq", site);
  if (small.elements.length === 0) return true;
  const large = set(right, "\\subseteq", site);
  return areMembers(small.elements, large, site);
}

export function union(a: Outcome, b: Outcome, site: Site): Outcome {
  const left = set(a, "\\union", site);
  const right = set(b, "\\union", site);
  if (left.kind === "set" && right.kind === "set") {
    requireComparable(left.elements, right.elements);
    const slot = slotOf(cachedOperation.union, left, right);
    const known = kept(slot, cachedOperation.union, left, right);
    if (known !== undefined) return known;
    const merged = mergeLists(left.elements, right.elements, site);
    return keep(
      slot,
      cachedOperation.union,
      left,
      right,
      merged === left.elements ? left : merged === right.elements ? right : setOfSorted(merged),
    );
  }
  return new CombinedSet("\\union", ...inTurn(left, right));
}

export function intersect(a: Outcome, b: Outcome, site: Site): Outcome {
  const left = set(a, "\\intersect", site);
  const right = set(b, "\\intersect", site);
  if (left instanceof Interval && right instanceof Interval)
    return interval(left.low > right.low ? left.low : right.low, left.high < right.high ? left.high : right.high, site);
  if (left.kind === "set" && right.kind === "set") return selected(cachedOperation.intersect, left, right, site);
  const [wide, filter] = isListedByTlc(left) ? [left, right] : [right, left];
  if (needsTests(wide, filter)) return filteredSet(wide, (value) => memberOf(value, filter, site), site);
  if (isEnumerated(left) === isEnumerated(right)) return new CombinedSet("\\intersect", left, right);
  const [listed, lazy] = isEnumerated(left) ? [left, right] : [right, left];
  return filteredSet(listed, (value) => memberOf(value, lazy, site), site);
}

export function difference(a: Outcome, b: Outcome, site: Site): Outcome {
  const left = set(a, "\\", site);
  const right = set(b, "\\", site);
  if (left.kind === "set" && right.kind === "set") return selected(cachedOperation.difference, left, right, site);
  if (!needsTests(left, right) && (!isEnumerated(left) || isEnumerated(right)))
    return new CombinedSet("\\", left, right);
  return filteredSet(left, (value) => !memberOf(value, right, site), site);
}

function selected(
  operation: typeof cachedOperation.intersect | typeof cachedOperation.difference,
  left: SetValue,
  right: SetValue,
  site: Site,
): Value {
  requireComparable(left.elements, right.elements);
  const slot = slotOf(operation, left, right);
  const known = kept(slot, operation, left, right);
  if (known !== undefined) return known;
  const elements = selectLists(left.elements, right.elements, operation === cachedOperation.intersect, site);
  return keep(slot, operation, left, right, elements === left.elements ? left : setOfSorted(elements));
}

/** The tuple of these values; the array now belongs to it. */
export function makeTupleOf(list: Value[]): Value {
  if (list.length !== 2) return makeTuple(list);
  const [left, right] = list;
  const slot = slotOf(cachedOperation.tuple, left, right);
  return (
    kept(slot, cachedOperation.tuple, left, right) ?? keep(slot, cachedOperation.tuple, left, right, makeTuple(list))
  );
}

const intervals = new Map<number, SetValue>();
resetBetweenCalls(() => intervals.clear());

export function interval(a: Outcome, b: Outcome, site: Site): Outcome {
  const low = integer(a, "..", site);
  const high = integer(b, "..", site);
  if (low > high) return emptySet;
  if (typeof low === "bigint" || typeof high === "bigint" || high - low >= 64) return new Interval(low, high);
  const key = low >= 0 && high < 1024 ? low * 1024 + high : -1;
  const known = intervals.get(key);
  if (known !== undefined) return known;
  const made = setOfSorted(Array.from({ length: high - low + 1 }, (_, i) => low + i));
  if (key >= 0) intervals.set(key, made);
  return made;
}

export function powerSet(base: Outcome, site: Site): Outcome {
  return new PowerSet(set(base, "SUBSET", site));
}

/** The operands of a constructor of sets, for which an empty one outweighs an infinite one. */
function factors(operands: readonly Outcome[], operator: string, site: Site): readonly AnySet[] {
  const sets = operands.map((operand) => set(operand, operator, site));
  return sets.every((one) => one.kind === "set" || one.finite) ? sets : sets.map((one) => emptyIfSo(one, site));
}

export function functionSet(domain: Outcome, range: Outcome, site: Site): Outcome {
  const [keys, values] = factors([domain, range], "->", site);
  if (sizeOf(values) > 0) return new FunctionSet(keys, values);
  return attempt(
    () => new FunctionSet(isEmpty(keys, site) ? emptySet : keys, values),
    () => new FunctionSet(keys, values, true),
  );
}

export function recordSet(fields: readonly string[], sets: readonly Outcome[], site: Site): Outcome {
  return new RecordSet(fields, factors(sets, "a set of records", site));
}

export function productSet(sets: readonly Outcome[], site: Site): Outcome {
  return new ProductSet(factors(sets, "\\X", site));
}

export function sequenceSet(base: Outcome, site: Site): Outcome {
  return new SequenceSet(emptyIfSo(set(base, "Seq", site), site));
}

/** `{x \in base : test(x)}`. Where TLC tests every element at once, so does this, and meets the same errors. */
export function filteredSet(base: AnySet, test: (value: Value) => boolean, site: Site): Outcome {
  if (base.kind !== "set" && !isEnumerated(base)) return new FilteredSet(base, withAllTested(base, test, site));
  const { elements } = finiteSet(base, "a set constructor", site);
  spend(ticks.explicitStep * elements.length);
  return setOfSorted(elements.filter((value) => test(value)));
}

/** Whether TLC evaluates a predicate of the set `filter` for every element of the other. */
const needsTests = (wide: AnySet, filter: AnySet): boolean =>
  !isEnumerated(wide) && isListedByTlc(wide) && !isListedByTlc(filter) && hasPredicate(filter);

/** The widest interval that the symbolic evaluator enumerates too; see `isHuge` there. */
const maxEnumeratedInterval = 2 ** 14 + 1;

/** Whether TLC holds the set as a list or an interval, unless that interval is very wide. */
function isEnumerated(s: AnySet): boolean {
  if (s instanceof CombinedSet) return isEnumerated(s.left) && isEnumerated(s.right);
  return s.kind === "set" || (s instanceof Interval && s.size <= maxEnumeratedInterval);
}

export function bigUnion(sets: Outcome, site: Site): Outcome {
  const outer = finiteSet(sets, "UNION", site);
  if (anyUnlisted) return unionOf(outer.elements, site);
  const all: Value[] = [];
  for (const inner of outer.elements) {
    if (typeof inner !== "object" || inner.kind !== "set")
      throw new Failure(site, (span) =>
        evaluationDiagnostic("E511", { operator: "UNION", value: showOutcome(inner) }, span),
      );
    if (outer.elements.length === 1) return inner;
    for (const element of inner.elements) all.push(element);
  }
  return makeSetOf(all, site);
}

/** The union of the parts, which are listed only if they all are values. */
export function unionOf(parts: readonly Outcome[], site: Site): Outcome {
  const sets = parts.map((part) => set(part, "UNION", site));
  if (sets.length === 1) return sets[0];
  const all: Value[] = [];
  for (const part of sets) {
    if (part.kind !== "set") return new UnionSet(sets);
    for (const element of part.elements) all.push(element);
  }
  return makeSetOf(all, site);
}

export function cardinality(value: Outcome, site: Site): Value {
  if (typeof value === "object" && value.kind === "set") return value.elements.length;
  const lazy = set(value, "Cardinality", site);
  if (lazy.kind === "set") return lazy.elements.length;
  const isCountable = attempt(
    () => isFiniteSet(lazy, site),
    () => false,
  );
  if (!isCountable)
    throw new Failure(site, (span) =>
      evaluationDiagnostic("E526", { operator: "Cardinality", value: showOutcome(value) }, span),
    );
  return makeInteger(lazy.count(site));
}

export function isFinite(value: Outcome, site: Site): boolean {
  return isFiniteSet(set(value, "IsFiniteSet", site), site);
}
