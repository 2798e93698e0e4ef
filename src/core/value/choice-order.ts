// NOTE(choice order): CHOOSE, folds and SetToSeq take the elements of a set in TLC's order, in which a string has the
// rank of its first occurrence. Values themselves stay sorted by `compareValues`, so their hashes and their text do not
// depend on a model. With "b" before "a", `[a |-> 2, b |-> 1]` precedes `[a |-> 1, b |-> 2]`.
import { remember } from "../../base/remember.ts";
import { compareValues, domainList, kindRank, rangeList } from "./compare.ts";
import { anyUnlisted, isUnlisted } from "./unlisted.ts";
import type { Value } from "./value.ts";

/** An order of all strings. Those that are not `ranked`, since the spec computes them, come last and alphabetically. */
export interface StringOrder {
  readonly ranked: readonly string[];
  /** The computed strings descend. */
  readonly reversesComputed?: boolean | undefined;
}

/** The order of `compareValues`, but with strings in a `StringOrder` at any depth. */
export class ChoiceOrder {
  readonly #ranks: ReadonlyMap<string, number>;
  readonly #direction: number;
  /** For each list in canonical order, the positions of its values in this order; null if the two are the same. */
  readonly #positionsOf = remember((keys: readonly Value[]) => {
    const sorted = keys.map((_, i) => i).sort((i, j) => this.compare(keys[i], keys[j]));
    return sorted.every((position, i) => position === i) ? null : sorted;
  }, new WeakMap());

  constructor({ ranked, reversesComputed }: StringOrder) {
    this.#ranks = new Map(ranked.map((text, i) => [text, i]));
    this.#direction = reversesComputed === true ? -1 : 1;
  }

  readonly compare = (a: Value, b: Value): number => {
    if (a === b) return 0;
    if (typeof a === "string" && typeof b === "string") return this.#compareStrings(a, b);
    if (typeof a !== "object" || typeof b !== "object" || a.kind === "model" || b.kind === "model")
      return compareValues(a, b);
    if (anyUnlisted && isUnlisted(a, b)) return compareValues(a, b);
    if (a.kind === "set" && b.kind === "set")
      return this.#compareLists(this.sorted(a.elements), this.sorted(b.elements));
    if (a.kind === "set" || b.kind === "set") return compareValues(a, b);
    if (a.kind === "tuple" && b.kind === "tuple") return this.#compareLists(a.elements, b.elements);
    const [left, right] = [domainList(a), domainList(b)];
    return (
      this.#compareLists(this.sorted(left), this.sorted(right)) ||
      this.#compareLists(this.sortedBy(left, rangeList(a)), this.sortedBy(right, rangeList(b)))
    );
  };

  /** Returns the elements of a set, or the keys of a function, in this order: the same array if that changes nothing. */
  sorted<T extends Value>(values: readonly T[]): readonly T[] {
    return this.sortedBy(values, values);
  }

  /** Returns `items` in the order of their `keys`, which are ascending by `compareValues`. */
  sortedBy<T>(keys: readonly Value[], items: readonly T[]): readonly T[] {
    // the kinds that can hold a string come last
    if (keys.length < 2 || kindRank(keys[keys.length - 1]) < kindRank("")) return items;
    const positions = this.#positionsOf(keys);
    return positions === null ? items : positions.map((i) => items[i]);
  }

  #compareStrings(a: string, b: string): number {
    const [left, right] = [this.#ranks.get(a), this.#ranks.get(b)];
    if (left !== undefined || right !== undefined) return (left ?? Infinity) - (right ?? Infinity);
    return a < b ? -this.#direction : this.#direction;
  }

  #compareLists(a: readonly Value[], b: readonly Value[]): number {
    if (a === b || a.length !== b.length) return a.length - b.length;
    for (let i = 0; i < a.length; i++) {
      const order = this.compare(a[i], b[i]);
      if (order !== 0) return order;
    }
    return 0;
  }
}

const orderOf = remember((strings: StringOrder) => new ChoiceOrder(strings), new WeakMap());

/** Returns the order of a program's choices; null if it is that of `compareValues`. */
export const choiceOrderOf = ({ stringOrder }: { readonly stringOrder?: StringOrder }): ChoiceOrder | null =>
  stringOrder === undefined ? null : orderOf(stringOrder);
