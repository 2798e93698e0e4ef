// Enumerates a set in the order of NOTE(choice order). A lazy set stays lazy, so that a CHOOSE can stop early.
import { remember } from "../../../base/remember.ts";
import { type ChoiceOrder, choiceOrderOf } from "../../../core/value/choice-order.ts";
import { makeFunction, makeSet, makeTuple } from "../../../core/value/construct.ts";
import type { SetValue, Value } from "../../../core/value/value.ts";
import type { Site } from "./failure.ts";
import { finiteSet, set } from "./force.ts";
import { LazySet, type Outcome } from "./lazy.ts";
import {
  type AnySet,
  choices,
  combinations,
  CombinedSet,
  FilteredSet,
  FunctionSet,
  Interval,
  PowerSet,
  ProductSet,
  RecordSet,
  sizeOf,
} from "./lazy-sets.ts";
import type { Machine } from "./machine.ts";
import { SizedSubsets } from "./sized-subsets.ts";

/** Returns a set that may only be enumerated, since its elements are not in the order of values. */
export function inChoiceOrder({ program }: Machine, from: Outcome, operator: string, site: Site): AnySet {
  const found = set(from, operator, site);
  const order = choiceOrderOf(program);
  if (order === null) return found;
  if (found.kind !== "set") return found.finite && mayHoldStrings(found) ? reordered(order)(found) : found;
  const elements = order.sorted(found.elements);
  return elements === found.elements ? found : { kind: "set", elements };
}

/** Like `inChoiceOrder`, for an operator that needs all elements. */
export function listedInChoiceOrder({ program }: Machine, from: Outcome, operator: string, site: Site): SetValue {
  const found = finiteSet(from, operator, site);
  const elements = choiceOrderOf(program)?.sorted(found.elements) ?? found.elements;
  return elements === found.elements ? found : { kind: "set", elements };
}

/** A constant set is wrapped once, so that it is listed if it is enumerated often. */
const reordered = remember(
  (order: ChoiceOrder) => remember((lazy: LazySet) => new ReorderedSet(lazy, order), new WeakMap()),
  new WeakMap(),
);

class ReorderedSet extends LazySet {
  readonly size: number;
  override readonly exact: boolean;
  readonly #original: LazySet;
  readonly #order: ChoiceOrder;

  constructor(original: LazySet, order: ChoiceOrder) {
    super();
    this.size = original.size;
    this.exact = original.exact;
    this.#original = original;
    this.#order = order;
  }

  override get finite(): boolean {
    return true;
  }

  text(): string {
    return this.#original.text();
  }

  has(value: Value, site: Site): boolean {
    return this.#original.has(value, site);
  }

  protected walk(site: Site): Iterable<Value> {
    return walkInOrder(this.#original, this.#order, site);
  }
}

function walkInOrder(lazy: AnySet, order: ChoiceOrder, site: Site): Iterable<Value> {
  const listOf = (operand: AnySet): readonly Value[] => finiteSet(operand, "CHOOSE", site).elements;
  const sorted = (operand: AnySet): readonly Value[] => order.sorted(listOf(operand));
  const functions = (keys: readonly Value[], ranges: readonly AnySet[]): Iterable<Value> =>
    Iterator.from(choices(ranges.map(sorted))).map((values) => makeFunction(keys.map((key, i) => [key, values[i]])));
  if (lazy.kind === "set" || lazy.size === 0) return sorted(lazy);
  if (lazy instanceof Interval) return lazy.elements(site);
  if (lazy instanceof PowerSet) return subsets(sorted(lazy.base), 0, Infinity);
  if (lazy instanceof SizedSubsets) return subsets(sorted(lazy.universe), lazy.k, lazy.k);
  if (lazy instanceof ProductSet) return Iterator.from(choices(lazy.factors.map(sorted))).map(makeTuple);
  if (lazy instanceof RecordSet) return functions(order.sorted(lazy.fields), order.sortedBy(lazy.fields, lazy.sets));
  if (lazy instanceof FunctionSet) {
    const keys = sorted(lazy.domain);
    return functions(
      keys,
      keys.map(() => lazy.range),
    );
  }
  const superset = supersetOf(lazy);
  if (superset === null) return sorted(lazy);
  return Iterator.from(walkInOrder(superset, order, site)).filter((value) => lazy.has(value, site));
}

function* subsets(base: readonly Value[], minSize: number, maxSize: number): Iterable<Value> {
  for (let size = minSize; size <= Math.min(maxSize, base.length); size++)
    for (const chosen of combinations(base, size)) yield makeSet(chosen);
}

/** Returns the operand whose elements a filter, a difference or an intersection tests; null for any other set. */
function supersetOf(lazy: LazySet): AnySet | null {
  if (lazy instanceof FilteredSet) return lazy.base;
  if (!(lazy instanceof CombinedSet) || lazy.operator === "\\union") return null;
  return lazy.operator === "\\intersect" && sizeOf(lazy.left) > sizeOf(lazy.right) ? lazy.right : lazy.left;
}

/** False only if the two orders agree on the set. */
function mayHoldStrings(from: AnySet): boolean {
  if (from.kind === "set") return from.elements.some((value) => typeof value === "string" || isComposite(value));
  if (from instanceof PowerSet) return mayHoldStrings(from.base);
  if (from instanceof ProductSet) return from.factors.some(mayHoldStrings);
  if (from instanceof FunctionSet) return mayHoldStrings(from.domain) || mayHoldStrings(from.range);
  const superset = supersetOf(from);
  return superset === null ? !(from instanceof Interval) : mayHoldStrings(superset);
}

const isComposite = (value: Value): boolean => typeof value === "object" && value.kind !== "model";
