import { setOfSorted } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import { attempt } from "./demand.ts";
import type { Site } from "./failure.ts";
import { isFiniteSet } from "./finiteness.ts";
import { finiteSet } from "./force.ts";
import { countOf, failSize, type Outcome } from "./lazy.ts";
import { type AnySet, combinations, compareSets, FilteredSet, Interval, PowerSet, sizeOf } from "./lazy-sets.ts";

/** `{T \in SUBSET S : Cardinality(T) = k}`, which defines `kSubset`. It is counted and enumerated without visiting the
 *  other subsets. S is finite, or k is positive. */
export class SizedSubsets extends FilteredSet {
  /** The set S. */
  readonly universe: AnySet;
  readonly k: number;
  override readonly size: number;
  override readonly exact: boolean;

  constructor(base: PowerSet, k: number) {
    super(base, (value) => typeof value === "object" && value.kind === "set" && value.elements.length === k);
    this.universe = base.base;
    this.k = k;
    this.size = approximateBinomial(sizeOf(base.base), k);
    this.exact = base.base.kind === "set" || base.base instanceof Interval;
  }

  override get keepsInfinity(): boolean {
    return true;
  }

  override get comparable(): boolean {
    return this.base.comparable;
  }

  override count(site: Site): bigint {
    const n = countOf(this.universe, site);
    const estimate = approximateBinomial(Number(n), this.k);
    if (estimate === Infinity) failSize(this.text(), estimate, site);
    if (estimate === 0) return 0n;
    let count = 1n;
    for (let i = 0n; i < this.k && i < n - BigInt(this.k); i++) count = (count * (n - i)) / (i + 1n);
    return count;
  }

  protected override orderOf(other: AnySet, site: Site): number | null {
    if (isFiniteSet(this, site)) {
      if (!this.finite || !(other instanceof SizedSubsets) || !other.finite) return null;
      if (this.count(site) === 0n) return 0;
    } else if (other.kind === "set" || other.finite) return 1;
    if (!(other instanceof SizedSubsets)) return null;
    return this.k - other.k || (this.k === 0 ? 0 : compareSets(this.universe, other.universe, site));
  }

  /** As in TLC, a value of any kind may be looked up in an empty one. */
  override has(value: Value, site: Site): boolean {
    return attempt(
      () => super.has(value, site),
      (failure) => {
        if (this.finite && (this.k < 0 || this.k > countOf(this.universe, site))) return false;
        throw failure;
      },
    );
  }

  protected override *walk(site: Site): Iterable<Value> {
    const { elements } = finiteSet(this.universe, "SUBSET", site);
    for (const chosen of combinations(elements, this.k)) yield setOfSorted(chosen);
  }
}

/** The binomial coefficient, which is exact while it is small enough to be enumerated. */
function approximateBinomial(n: number, k: number): number {
  if (k < 0 || k > n) return 0;
  let count = 1;
  for (let i = 0; i < Math.min(k, n - k) && count !== Infinity; i++) count = (count * (n - i)) / (i + 1);
  return count;
}

/** Returns `{T \in base : Cardinality(T) = size()}` as `SizedSubsets`; null where it is to be an ordinary filter, which
 *  raises any error of `size` when it tests an element. */
export function sizedSubsets(base: AnySet, size: () => Outcome): SizedSubsets | null {
  if (!(base instanceof PowerSet)) return null;
  const k = attempt<Outcome | null>(size, () => null);
  return typeof k === "number" && (k > 0 || base.finite) ? new SizedSubsets(base, k) : null;
}
