import { LRUCache } from "lru-cache";
import type { Interchange, Variants } from "../../../semantics/evaluator/index.ts";
import type { Comparison } from "../../../semantics/evaluator/runtime/asymmetry.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { compareValues } from "../../../core/value/compare.ts";
import { modelValue } from "../../../core/value/construct.ts";
import { hashOf, sameState } from "../../../core/value/state-map.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { isFixedBy, type Permutation, permute } from "./symmetry.ts";
import { type Swaps, twinsIn } from "./twins.ts";
import { somePart } from "../../../core/value/apply.ts";

/** The cache of the orders of candidates, in permutations times lists: some megabytes. */
const orderCacheSize = 2 ** 21;

/**
 * Returns the `Interchange` of a symmetry group; undefined for an empty group. With it, the evaluator detects
 * operations such as CHOOSE whose result depends on the order of permuted values, which would make symmetry reduction
 * unsound.
 *
 * If `comparesOrders` is true, such an operation is accepted if the evaluation around it has the same result in all
 * orders. With that or `findsHiddenErrors`, `group` must be a whole group, and not only its generators. With its
 * `swaps`, NOTE(twins) applies.
 */
export function interchangeOf(
  group: readonly Permutation[],
  comparesOrders = false,
  findsHiddenErrors = false,
  swaps: Swaps | null = null,
): Interchange | undefined {
  return group.length === 0 ? undefined : new GroupInterchange(group, comparesOrders, findsHiddenErrors, swaps);
}

/** In a larger group, the images of an element may cost more than its evaluation, and few elements could be skipped. */
const maxSkippingGroup = 24;

/** Implements `Interchange` for an explicit list of permutations. Results are cached per value. */
class GroupInterchange implements Interchange {
  readonly comparedOrders: number | null;
  readonly findsHiddenErrors: boolean;
  readonly twinsIn: Interchange["twinsIn"];
  readonly #group: readonly Permutation[];
  readonly #moved = new Set<ModelValue>();
  /** Only values without a moved part are cached: the search of any other ends at its first one. */
  readonly #unmoved = new WeakSet<object>();
  readonly #images = new WeakMap<object, readonly Value[]>();
  readonly #firsts = new VariantCache<number>();
  readonly #orders = new VariantCache<readonly number[]>();

  /** `group` leaves out the identity. */
  constructor(group: readonly Permutation[], comparesOrders: boolean, findsHiddenErrors: boolean, swaps: Swaps | null) {
    this.twinsIn = swaps === null ? undefined : (state) => twinsIn(state, group, swaps);
    this.findsHiddenErrors = findsHiddenErrors;
    this.comparedOrders = comparesOrders ? group.length + 1 : null;
    this.#group = group;
    for (const permutation of group) {
      spend(permutation.size);
      for (const [from, to] of permutation) if (from !== to) this.#moved.add(from);
    }
  }

  /** The value as a whole may still be fixed, like the set of all moved model values, but the order of its parts is not. */
  moves(value: Value): boolean {
    if (typeof value !== "object") return false;
    if (value.kind === "model") return this.#moved.has(modelValue(value.name));
    if (this.#unmoved.has(value)) return false;
    if (somePart(value, (part) => this.moves(part))) return true;
    this.#unmoved.add(value);
    return false;
  }

  changes(value: Value): boolean {
    return this.moves(value) && !isFixedBy(this.#group, value);
  }

  mayPrecede(value: Value, earlier: readonly Value[]): boolean {
    if (earlier.length === 0 || this.#group.length > maxSkippingGroup) return true;
    spend(earlier.length * ticks.element);
    const others = earlier.map((other) => this.#imagesOf(other));
    return this.#imagesOf(value).some((image, g) => others.every((images) => compareValues(image, images[g]) < 0));
  }

  firsts(values: readonly Value[], order: Comparison): Variants<number> {
    return this.#firsts.get(values, () =>
      this.#variants(values, order, (compare) =>
        values.reduce<number>((least, _, i) => (compare(i, least) < 0 ? i : least), 0),
      ),
    );
  }

  orders(values: readonly Value[], order: Comparison): Variants<readonly number[]> {
    return this.#orders.get(values, () =>
      this.#variants(values, order, (compare) => values.map((_, i) => i).sort(compare)),
    );
  }

  /**
   * Applies `operation` to the order that each permutation induces, which is given as a comparison of positions in
   * `values`. `all` gets the distinct results, and `indexes` the result of each permutation, with the identity first.
   */
  #variants<T extends number | readonly number[]>(
    values: readonly Value[],
    order: Comparison,
    operation: (compare: (i: number, j: number) => number) => T,
  ): Variants<T> {
    spend(values.length * this.#group.length * ticks.element);
    const images = values.map((value) => this.#imagesOf(value));
    const all = [operation((i, j) => i - j)];
    const known = new Map([[String(all[0]), 0]]);
    const indexes = new Uint32Array(this.#group.length + 1);
    for (let g = 0; g < this.#group.length; g++) {
      const result = operation((i, j) => order(images[i][g], images[j][g]));
      const key = String(result);
      indexes[g + 1] = known.get(key) ?? all.push(result) - 1;
      known.set(key, indexes[g + 1]);
    }
    return { all, indexes };
  }

  #imagesOf(value: Value): readonly Value[] {
    if (typeof value !== "object") return this.#group.map(() => value);
    const known = this.#images.get(value);
    if (known !== undefined) return known;
    const images = this.#group.map((p) => permute(value, p));
    this.#images.set(value, images);
    return images;
  }
}

/** Caches variants by their list of values: a search meets the same candidates in many states. */
class VariantCache<T> {
  readonly #entries = new LRUCache<number, { readonly values: readonly Value[]; readonly variants: Variants<T> }>({
    maxSize: orderCacheSize,
    sizeCalculation: ({ values, variants }) =>
      variants.indexes.length + values.length * (variants.all.length + tuning.memo.maxKeySize),
  });

  get(values: readonly Value[], compute: () => Variants<T>): Variants<T> {
    spend(values.length * ticks.element);
    const hash = hashOf(values);
    const known = this.#entries.get(hash);
    if (known?.values.length === values.length && sameState(known.values, values)) return known.variants;
    const variants = compute();
    this.#entries.set(hash, { values, variants });
    return variants;
  }
}
