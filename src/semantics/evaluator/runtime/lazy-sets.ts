import { spend, ticks } from "../../../runtime/index.ts";
import {
  emptySet,
  emptyTuple,
  functionOfSorted,
  makeTuple,
  modelType,
  nextInteger,
  recordOfSorted,
  setOfSorted,
} from "../../../core/value/construct.ts";
import { compareValues, equalValues } from "../../../core/value/compare.ts";
import { domainList, rangeList } from "../../../core/value/apply.ts";
import type { SetValue, Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { strictCompare, strictEqual } from "../../../core/value/strict.ts";
import { comparing, Failure, show, type Site } from "./failure.ts";
import { isEmpty, isFiniteSet } from "./finiteness.ts";
import { countOf, failSize, LazySet } from "./lazy.ts";
import { areMembers, memberOf } from "./members.ts";
import { intervalSize, isPowerTooLarge } from "../../../core/value/sizes.ts";
import { demand } from "./demand.ts";
import { leavesRange } from "./totals.ts";
import { requireComparable } from "./hidden-errors.ts";
import { everyOrder } from "../../../core/value/every-order.ts";

export type AnySet = SetValue | LazySet;

export function textOf(set: AnySet): string {
  return set.kind === "set" ? show(set) : set.text();
}

export function sizeOf(set: AnySet): number {
  return set.kind === "set" ? set.elements.length : set.size;
}

function listOf(set: AnySet, site: Site): readonly Value[] {
  return set.kind === "set" ? set.elements : set.expand(site).elements;
}

/** Returns the size `base ^ exponent` of the set. Raises E517 if that exceeds the limit of integers. */
function power(base: bigint, exponent: bigint, set: LazySet, site: Site): bigint {
  if (isPowerTooLarge(base, exponent)) failSize(set.text(), Infinity, site);
  return base ** exponent;
}

/** Returns the size of a finite set of tuples or records, one of whose factors may be infinite if another is empty. */
function countProduct(factors: readonly AnySet[], site: Site): bigint {
  const isFinite = (factor: AnySet): boolean => isFiniteSet(factor, site);
  if (factors.some((factor) => sizeOf(factor) === 0) || !factors.every(isFinite)) return 0n;
  return factors.reduce((count, factor) => count * countOf(factor, site), 1n);
}

function valueOf(set: AnySet, site: Site): SetValue {
  return set.kind === "set" ? set : set.value(site);
}

export function compareSets(a: AnySet, b: AnySet, site: Site): number {
  return comparing(site, () => strictCompare(valueOf(a, site), valueOf(b, site)));
}

/** Puts an empty set first. Returns null if neither is empty. */
function compareEmptiness(a: AnySet, b: AnySet, site: Site): number | null {
  const [isLeftEmpty, isRightEmpty] = [isEmpty(a, site), isEmpty(b, site)];
  return isLeftEmpty || isRightEmpty ? Number(isRightEmpty) - Number(isLeftEmpty) : null;
}

/** Compares the operands of two constructors in turn. They determine a set that is not empty. */
function compareOperands(left: readonly AnySet[], right: readonly AnySet[], site: Site): number {
  return left.reduce((order, set, i) => order || compareSets(set, right[i], site), left.length - right.length);
}

function isComparable(set: AnySet): boolean {
  return set.kind === "set" || set.finite || set.comparable;
}

/** What TLC does when it is asked for the membership of a value that has another kind than all elements: untyped model
 *  values are not elements. */
export function wrongKind(value: Value, set: LazySet, site: Site): false {
  if (typeof value === "object" && value.kind === "model" && modelType(value) === null) return false;
  return failMembership(value, set, site);
}

function failMembership(value: Value, set: LazySet, site: Site): never {
  throw new Failure(site, (span) => evaluationDiagnostic("E525", { value: show(value), set: set.text() }, span));
}

/** low..high, when it is too long to be listed at once. */
export class Interval extends LazySet {
  readonly low: number | bigint;
  readonly high: number | bigint;
  readonly size: number;
  constructor(low: number | bigint, high: number | bigint) {
    super();
    this.low = low;
    this.high = high;
    this.size = intervalSize(low, high);
  }
  override count(): bigint {
    return BigInt(this.high) - BigInt(this.low) + 1n;
  }
  text(): string {
    return `${this.low}..${this.high}`;
  }
  has(value: Value, site: Site): boolean {
    if (typeof value === "number" || typeof value === "bigint") return value >= this.low && value <= this.high;
    return this.size === 0 ? false : wrongKind(value, this, site);
  }
  protected *walk(): Iterable<Value> {
    for (let i = this.low; i <= this.high; i = nextInteger(i)) yield i;
  }
}

/** Nat, Int, Real, STRING and Any. */
export class InfiniteSet extends LazySet {
  readonly name: "Nat" | "Int" | "Real" | "STRING" | "Any";
  readonly size = Infinity;
  /** On the STRING of a `Gen`: only strings with this `typeSuffix` are drawn. */
  readonly suffix: string | undefined;
  constructor(name: "Nat" | "Int" | "Real" | "STRING" | "Any", suffix?: string) {
    super();
    this.name = name;
    this.suffix = suffix;
  }
  text(): string {
    return this.name;
  }
  override get comparable(): boolean {
    return this.name !== "Any";
  }
  protected override orderOf(other: AnySet): number | null {
    if (!(other instanceof InfiniteSet) || this.name === "Any") return null;
    if (this.name === other.name) return 0;
    return this.name === "Nat" && other.name === "Int" ? -1 : this.name === "Int" && other.name === "Nat" ? 1 : null;
  }
  has(value: Value, site: Site): boolean {
    if (this.name === "Any") return true;
    if (this.name === "STRING") return typeof value === "string" || wrongKind(value, this, site);
    if (typeof value === "number" || typeof value === "bigint") return this.name !== "Nat" || value >= 0;
    return wrongKind(value, this, site);
  }
  protected walk(): Iterable<Value> {
    return [];
  }
}

/** SUBSET base. Ascending means by size, then like words over the elements of the base. */
export class PowerSet extends LazySet {
  readonly base: AnySet;
  readonly size: number;
  constructor(base: AnySet) {
    super();
    this.base = base;
    this.size = 2 ** sizeOf(base);
  }
  override count(site: Site): bigint {
    return power(2n, countOf(this.base, site), this, site);
  }
  override get finite(): boolean {
    return sizeOf(this.base) !== Infinity;
  }
  text(): string {
    return `SUBSET ${textOf(this.base)}`;
  }
  override get comparable(): boolean {
    return isComparable(this.base);
  }
  protected override orderOf(other: AnySet, site: Site): number | null {
    return other instanceof PowerSet ? compareSets(this.base, other.base, site) : null;
  }
  has(value: Value, site: Site): boolean {
    if (typeof value !== "object" || value.kind !== "set") return failMembership(value, this, site); // model values too
    return areMembers(value.elements, this.base, site);
  }
  protected *walk(site: Site): Iterable<Value> {
    const base = listOf(this.base, site);
    for (let size = 0; size <= base.length; size++)
      for (const chosen of combinations(base, size)) yield setOfSorted(chosen);
  }
}

/** All sublists of one size, in lexicographic order. */
export function* combinations(base: readonly Value[], size: number): Iterable<Value[]> {
  if (size < 0 || size > base.length) return;
  const chosen: number[] = [];
  for (let i = 0; i < size; i++) chosen.push(i); // `Array.from` would cost more than the few subsets of a small set
  for (;;) {
    yield chosen.map((i) => base[i]);
    let at = size - 1;
    while (at >= 0 && chosen[at] === base.length - size + at) at--;
    if (at < 0) return;
    chosen[at]++;
    for (let i = at + 1; i < size; i++) chosen[i] = chosen[i - 1] + 1;
  }
}

/** All ways to take one element of each factor, the last one changing fastest. */
export function* choices(factors: readonly (readonly Value[])[]): Iterable<Value[]> {
  if (factors.some((f) => f.length === 0)) return;
  const at = factors.map(() => 0);
  for (;;) {
    yield factors.map((f, i) => f[at[i]]);
    let i = factors.length - 1;
    while (i >= 0 && at[i] === factors[i].length - 1) at[i--] = 0;
    if (i < 0) return;
    at[i]++;
  }
}

function product(sizes: readonly number[]): number {
  return sizes.includes(0) ? 0 : sizes.reduce((a, b) => a * b, 1);
}

/** [domain -> range]. */
export class FunctionSet extends LazySet {
  readonly domain: AnySet;
  readonly range: AnySet;
  readonly size: number;
  /** With an empty range there is one function or none, as the domain is empty or not. `isUndecided` says that only the
   *  enumeration of the domain could tell. */
  constructor(domain: AnySet, range: AnySet, isUndecided = false) {
    super();
    this.domain = domain;
    this.range = range;
    const keys = sizeOf(domain);
    const values = sizeOf(range);
    this.size = keys === 0 || isUndecided ? 1 : values === 0 ? 0 : keys === Infinity ? Infinity : values ** keys;
  }
  override count(site: Site): bigint {
    if (this.size === 0) return 0n;
    if (isEmpty(this.domain, site)) return 1n;
    const values = countOf(this.range, site);
    return values <= 1n ? values : power(values, countOf(this.domain, site), this, site);
  }
  override get finite(): boolean {
    return (
      sizeOf(this.domain) === 0 ||
      sizeOf(this.range) === 0 ||
      (sizeOf(this.domain) !== Infinity && sizeOf(this.range) !== Infinity)
    );
  }
  text(): string {
    return `[${textOf(this.domain)} -> ${textOf(this.range)}]`;
  }
  override get comparable(): boolean {
    return isComparable(this.domain) && isComparable(this.range);
  }
  protected override orderOf(other: AnySet, site: Site): number | null {
    if (!(other instanceof FunctionSet)) return null;
    return (
      compareEmptiness(this.domain, other.domain, site) ??
      compareEmptiness(this.range, other.range, site) ??
      compareOperands([this.domain, this.range], [other.domain, other.range], site)
    );
  }
  has(value: Value, site: Site): boolean {
    spend(2 * ticks.explicitStep);
    if (typeof value !== "object" || value.kind === "model" || value.kind === "set")
      return wrongKind(value, this, site);
    if (demand.keepsTotals && leavesRange(value, this.range, site)) return false;
    const keys = domainList(value);
    const isListed = this.domain.kind === "set" || this.domain.finite;
    if (!isListed && (this.size === 0 || !isFiniteSet(this.domain, site))) return false;
    const domain = listOf(this.domain, site);
    if (domain !== keys) requireComparable(domain, keys);
    if (
      domain.length !== keys.length ||
      !(domain === keys || comparing(site, () => domain.every((key, i) => strictEqual(key, keys[i]))))
    )
      return false;
    return areMembers(rangeList(value), this.range, site);
  }
  protected *walk(site: Site): Iterable<Value> {
    if (this.size === 0) return;
    const keys = listOf(this.domain, site);
    const range = keys.length === 0 ? [] : listOf(this.range, site);
    for (const values of choices(keys.map(() => range))) yield functionOfSorted(keys, values);
  }
}

/** [a: S, b: T]; `fields` is strictly ascending and shared with the records. */
export class RecordSet extends LazySet {
  readonly fields: readonly string[];
  readonly sets: readonly AnySet[];
  readonly size: number;
  constructor(fields: readonly string[], sets: readonly AnySet[]) {
    super();
    this.fields = fields;
    this.sets = sets;
    this.size = product(sets.map(sizeOf));
  }
  override count(site: Site): bigint {
    return countProduct(this.sets, site);
  }
  override get comparable(): boolean {
    return this.sets.every(isComparable);
  }
  protected override orderOf(other: AnySet, site: Site): number | null {
    if (!(other instanceof RecordSet)) return null;
    const byFields = compareValues(makeTuple(this.fields), makeTuple(other.fields));
    return compareEmptiness(this, other, site) ?? (byFields || compareOperands(this.sets, other.sets, site));
  }
  text(): string {
    return `[${this.fields.map((f, i) => `${f}: ${textOf(this.sets[i])}`).join(", ")}]`;
  }
  has(value: Value, site: Site): boolean {
    spend(2 * ticks.explicitStep);
    if (typeof value !== "object" || value.kind !== "record") {
      return typeof value === "object" && value.kind === "tuple" && value.elements.length === 0
        ? false
        : wrongKind(value, this, site);
    }
    if (
      value.fields !== this.fields &&
      (value.fields.length !== this.fields.length || value.fields.some((f, i) => f !== this.fields[i]))
    )
      return false;
    for (let i = 0; i < this.sets.length; i++) if (!memberOf(value.values[i], this.sets[i], site)) return false;
    return true;
  }
  protected *walk(site: Site): Iterable<Value> {
    if (this.size === 0) return;
    for (const values of choices(this.sets.map((s) => listOf(s, site)))) yield recordOfSorted(this.fields, values);
  }
}

const isNumber = (value: Value): boolean => typeof value === "number" || typeof value === "bigint";

/** S \X T \X ... */
export class ProductSet extends LazySet {
  readonly factors: readonly AnySet[];
  readonly size: number;
  constructor(factors: readonly AnySet[]) {
    super();
    this.factors = factors;
    this.size = product(factors.map(sizeOf));
  }
  override count(site: Site): bigint {
    return countProduct(this.factors, site);
  }
  override get comparable(): boolean {
    return this.factors.every(isComparable);
  }
  protected override orderOf(other: AnySet, site: Site): number | null {
    if (!(other instanceof ProductSet)) return null;
    return compareEmptiness(this, other, site) ?? compareOperands(this.factors, other.factors, site);
  }
  text(): string {
    return this.factors.map(textOf).join(" \\X ");
  }
  has(value: Value, site: Site): boolean {
    // TLC compares a function of other integers with tuples, but not with sequences
    if (typeof value === "object" && value.kind === "function" && value.keys.every(isNumber)) return false;
    if (typeof value !== "object" || value.kind !== "tuple") return wrongKind(value, this, site);
    if (value.elements.length !== this.factors.length) return false;
    for (let i = 0; i < this.factors.length; i++) if (!memberOf(value.elements[i], this.factors[i], site)) return false;
    return true;
  }
  protected *walk(site: Site): Iterable<Value> {
    if (this.size === 0) return;
    for (const values of choices(this.factors.map((s) => listOf(s, site)))) yield makeTuple(values);
  }
}

/** Seq(S). */
export class SequenceSet extends LazySet {
  readonly base: AnySet;
  readonly size: number;
  constructor(base: AnySet) {
    super();
    this.base = base;
    this.size = sizeOf(base) === 0 ? 1 : Infinity;
  }
  text(): string {
    return `Seq(${textOf(this.base)})`;
  }
  override get comparable(): boolean {
    return isComparable(this.base);
  }
  protected override orderOf(other: AnySet, site: Site): number | null {
    if (other instanceof SequenceSet) return compareSets(this.base, other.base, site);
    const isOfEmptySet = other.kind === "set" && equalValues(other, setOfSorted([emptyTuple]));
    return isOfEmptySet ? compareSets(this.base, emptySet, site) : null;
  }
  has(value: Value, site: Site): boolean {
    if (typeof value !== "object" || value.kind !== "tuple") return wrongKind(value, this, site);
    for (const element of value.elements) if (!memberOf(element, this.base, site)) return false;
    return true;
  }
  protected walk(): Iterable<Value> {
    return [emptyTuple];
  }
}

/** A union, intersection or difference one side of which is infinite or large. */
export class CombinedSet extends LazySet {
  readonly operator: "\\union" | "\\intersect" | "\\";
  readonly left: AnySet;
  readonly right: AnySet;
  readonly size: number;
  override readonly ordered: boolean;
  override readonly exact = false;
  constructor(operator: "\\union" | "\\intersect" | "\\", left: AnySet, right: AnySet) {
    super();
    this.operator = operator;
    this.left = left;
    this.right = right;
    const l = sizeOf(left);
    const r = sizeOf(right);
    this.size = operator === "\\union" ? l + r : operator === "\\" ? l : Math.min(l, r);
    this.ordered = operator !== "\\union";
  }
  text(): string {
    return `(${textOf(this.left)} ${this.operator} ${textOf(this.right)})`;
  }
  has(value: Value, site: Site): boolean {
    const inLeft = memberOf(value, this.left, site);
    if (this.operator === "\\union") return inLeft || memberOf(value, this.right, site);
    return inLeft && memberOf(value, this.right, site) === (this.operator === "\\intersect");
  }
  protected *walk(site: Site): Iterable<Value> {
    const swap = this.operator === "\\intersect" && sizeOf(this.left) > sizeOf(this.right);
    const [walked, other] = swap ? [this.right, this.left] : [this.left, this.right];
    if (this.operator === "\\union") {
      yield* listOf(this.left, site);
      yield* listOf(this.right, site);
      return;
    }
    const elements = walked.kind === "set" ? walked.elements : walked.elements(site);
    for (const value of elements) if (memberOf(value, other, site) === (this.operator === "\\intersect")) yield value;
  }
}

/** A union of sets some of which are lazy. */
export class UnionSet extends LazySet {
  readonly parts: readonly AnySet[];
  readonly size: number;
  override readonly ordered = false;
  constructor(parts: readonly AnySet[]) {
    super();
    this.parts = parts;
    this.size = parts.reduce((n, part) => n + sizeOf(part), 0);
  }
  text(): string {
    return `UNION {${this.parts.map(textOf).join(", ")}}`;
  }
  has(value: Value, site: Site): boolean {
    if (everyOrder.isOn) return this.parts.filter((part) => memberOf(value, part, site)).length > 0;
    return this.parts.some((part) => memberOf(value, part, site));
  }
  protected *walk(site: Site): Iterable<Value> {
    for (const part of this.parts) yield* listOf(part, site);
  }
}

/** {x \in base : test(x)}. */
export class FilteredSet extends LazySet {
  readonly base: LazySet;
  readonly size: number;
  override readonly ordered: boolean;
  override readonly exact: boolean = false;
  readonly #test: (value: Value) => boolean;
  constructor(base: LazySet, test: (value: Value) => boolean) {
    super();
    this.base = base;
    this.size = base.size;
    this.ordered = base.ordered;
    this.#test = test;
  }
  override get finite(): boolean {
    return this.base.finite;
  }
  /** Whether it is known to be infinite if its base is. */
  get keepsInfinity(): boolean {
    return false;
  }
  text(): string {
    return `{x \\in ${this.base.text()}: ...}`;
  }
  has(value: Value, site: Site): boolean {
    LazySet.predicateTests++;
    return this.base.has(value, site) && this.#test(value);
  }
  protected *walk(site: Site): Iterable<Value> {
    for (const value of this.base.elements(site)) if (this.#test(value)) yield value;
  }
}
