import { emptySet, setOfSorted, sortDistinct } from "../../../core/value/construct.ts";
import { strictCompare } from "../../../core/value/strict.ts";
import type { SetValue, Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { attempt } from "./demand.ts";
import { comparing, Failure, type Site } from "./failure.ts";
import type { LazyFunction } from "./lazy-function.ts";
import { UnlistedSet } from "./unlisted.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { knownHash } from "../../../core/value/hash.ts";
import { requireComparable } from "./hidden-errors.ts";

/** What an expression of compiled code yields: a value, or something that becomes one only where it must. */
export type Outcome = Value | LazySet | LazyFunction;

/** No set with more elements is ever listed. TLC keeps to a million for some sets only: it lists SUBSET (1..20). */
export const maxSetSize = 2 ** 22;

/** A set that is not a list of its elements (yet). `walk` yields them strictly ascending unless `ordered` is false;
 *  then there may also be repetitions. */
export abstract class LazySet {
  // The constructor assigns these: V8 defines fields slowly in a class with so many subclasses, above all private ones.
  declare readonly kind: "lazy-set";
  declare private expanded: SetValue | null;
  declare private walks: number;
  /** Known members by their hash; before that, the number of membership tests. */
  declare private members: (Value | undefined)[] | number;
  /** Counts the membership tests that have evaluated a predicate of the spec. */
  protected static predicateTests = 0;

  /** Number of elements, at most; Infinity where `walk` must not be used. */
  abstract readonly size: number;
  declare readonly ordered: boolean;
  /** Whether there are `size` elements, not fewer: then a large set need not be walked through to know that it is too
   *  large. */
  declare readonly exact: boolean;

  constructor() {
    this.kind = "lazy-set";
    this.expanded = null;
    this.walks = 0;
    this.members = 0;
    this.ordered = true;
    this.exact = true;
  }

  /** As the user would write it. */
  abstract text(): string;
  /** Membership, with TLC's errors for values of a kind that no element has. */
  abstract has(value: Value, site: Site): boolean;
  protected abstract walk(site: Site): Iterable<Value>;

  /** `has` with a cache of members: a type invariant tests the same parts of states again and again.
   *  A test that evaluates a predicate is not cached, since that may have effects. */
  hasCached(value: Value, site: Site): boolean {
    const hash = knownHash(value);
    if (hash === 0) return this.has(value, site);
    if (typeof this.members === "number") {
      if (++this.members < tuning.memo.members / 4) return this.has(value, site);
      this.members = new Array<Value | undefined>(tuning.memo.members).fill(undefined);
    }
    const slot = hash & (this.members.length - 1);
    if (this.members[slot] === value) return true;
    const { predicateTests } = LazySet;
    const isMember = this.has(value, site);
    if (isMember && predicateTests === LazySet.predicateTests) this.members[slot] = value;
    return isMember;
  }

  get finite(): boolean {
    return this.size !== Infinity;
  }

  /** The exact number of elements of a set for which `isFiniteSet` holds. */
  count(site: Site): bigint {
    return BigInt(this.expand(site).elements.length);
  }

  /** Whether an infinite one is compared with at least itself: TLC does so where it need not list it. */
  get comparable(): boolean {
    return false;
  }

  /** Compares it with a set without enumerating either: by size if both are finite, and then by form. Returns a negative
   *  number, zero or a positive one; null if neither decides. */
  compare(other: SetValue | LazySet, site: Site): number | null {
    if (this.finite && (other.kind === "set" || other.finite)) {
      const excess = this.count(site) - countOf(other, site);
      if (excess !== 0n) return excess < 0n ? -1 : 1;
    }
    const order = this.orderOf(other, site);
    if (order !== null || other.kind === "set") return order;
    const reversed = other.orderOf(this, site);
    return reversed === null ? null : -reversed;
  }

  /** The part of `compare` that goes by form. Two finite sets have the same size here. */
  protected orderOf(_other: SetValue | LazySet, _site: Site): number | null {
    return null;
  }

  /** Whether its form shows that it is finite, but has more than `maxSetSize` elements. */
  get isTooLarge(): boolean {
    return this.finite && this.ordered && this.exact && this.size > maxSetSize;
  }

  /** The set as a value: listed, or unlisted where it is infinite or too large. */
  value(site: Site): SetValue {
    return this.finite && !this.isTooLarge ? this.expand(site) : new UnlistedSet(this, site);
  }

  elements(site: Site): Iterable<Value> {
    if (this.expanded !== null) return this.expanded.elements;
    if (!this.finite) this.failEnumeration(site);
    // A set that is gone through again and again, such as a constant one, is worth listing. An error in an element that
    // nobody came to does not count.
    if (++this.walks <= 1 || this.size > 65536) return this.walk(site);
    return attempt<Iterable<Value>>(
      () => this.expand(site).elements,
      () => {
        this.walks = -Infinity; // it would fail again
        return this.walk(site);
      },
    );
  }

  /** Raises the error for a set that is infinite or too large. */
  failEnumeration(site: Site): never {
    if (this.finite) failSize(this.text(), this.size, site);
    throw new Failure(site, (span) => evaluationDiagnostic("E514", { set: this.text() }, span));
  }

  /** All elements as one value. */
  expand(site: Site): SetValue {
    if (this.expanded !== null) return this.expanded;
    const list: Value[] = [];
    if (!this.finite || this.isTooLarge) this.failEnumeration(site);
    for (const element of this.walk(site)) {
      spend(ticks.explicitStep);
      list.push(element);
      if (list.length > maxSetSize) failSize(this.text(), this.size, site);
    }
    if (!this.ordered) comparing(site, () => sortDistinctStrict(list));
    this.expanded = list.length === 0 ? emptySet : setOfSorted(list);
    return this.expanded;
  }
}

/** See `LazySet.count`. */
export function countOf(set: SetValue | LazySet, site: Site): bigint {
  return set.kind === "set" ? BigInt(set.elements.length) : set.count(site);
}

export function failSize(set: string, size: number, site: Site): never {
  throw new Failure(site, (span) =>
    evaluationDiagnostic(
      "E517",
      {
        set,
        size:
          size <= Number.MAX_SAFE_INTEGER
            ? String(size)
            : size === Infinity
              ? "too many"
              : `about ${size.toExponential(1)}`,
        limit: maxSetSize,
      },
      span,
    ),
  );
}

function sortDistinctStrict(list: Value[]): void {
  requireComparable(list);
  const order = strictCompare;
  list.sort(order);
  sortDistinct(list);
}

/** Elements in pieces, so that a loop over a list costs what a loop over an array costs, and a search in a large set
 *  can stop early. */
export class Cursor {
  readonly #iterator: Iterator<Value> | null;
  #list: readonly Value[] | null;
  #piece = 4;

  constructor(elements: Iterable<Value>) {
    this.#list = Array.isArray(elements) ? elements : null;
    this.#iterator = this.#list === null ? elements[Symbol.iterator]() : null;
  }

  next(): readonly Value[] | null {
    if (this.#iterator === null) {
      const list = this.#list;
      this.#list = null;
      return list;
    }
    const piece: Value[] = [];
    while (piece.length < this.#piece) {
      const step = this.#iterator.next();
      if (step.done === true) break;
      piece.push(step.value);
    }
    this.#piece = Math.min(this.#piece * 4, 1024);
    return piece.length === 0 ? null : piece;
  }
}
