import type { Interchange } from "../../eval/explicit/index.ts";
import { compareValues } from "../../core/value/compare.ts";
import type { ModelValue, Value } from "../../core/value/value.ts";
import { modelValue } from "../../core/value/construct.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { type Permutation, permute } from "./symmetry.ts";

/**
 * Returns the `Interchange` with which the evaluator detects order-dependent operations when states are identified up
 * to these permutations. Undefined for an empty group.
 */
export function interchangeOf(group: readonly Permutation[]): Interchange | undefined {
  return group.length === 0 ? undefined : new GroupInterchange(group);
}

/** Implements `Interchange` for an explicit list of permutations. Results are cached per value. */
class GroupInterchange implements Interchange {
  readonly #group: readonly Permutation[];
  readonly #moved = new Set<ModelValue>();
  readonly #moves = new WeakMap<object, boolean>();
  readonly #images = new WeakMap<object, readonly Value[]>();

  /** `group` may leave out the identity. */
  constructor(group: readonly Permutation[]) {
    this.#group = group;
    for (const permutation of group) {
      spend(permutation.size);
      for (const [from, to] of permutation) if (from !== to) this.#moved.add(from);
    }
  }

  moves(value: Value): boolean {
    if (typeof value !== "object") return false;
    const known = this.#moves.get(value);
    if (known !== undefined) return known;
    const found = this.#containsMoved(value);
    this.#moves.set(value, found);
    return found;
  }

  /**
   * Whether the value contains a model value that some permutation moves. The value as a whole may still be fixed, like
   * the set of all such model values, but the order of its parts is not.
   */
  #containsMoved(value: Exclude<Value, boolean | number | bigint | string>): boolean {
    const some = (list: readonly Value[]): boolean => list.some((part) => this.moves(part));
    switch (value.kind) {
      case "model":
        return this.#moved.has(modelValue(value.name));
      case "set":
      case "tuple":
        return some(value.elements);
      case "record":
        return some(value.values);
      case "function":
        return some(value.keys) || some(value.values);
    }
  }

  firsts(values: readonly Value[]): readonly Value[] {
    spend(values.length * this.#group.length * ticks.element);
    const images = values.map((value) => this.#imagesOf(value));
    const found = new Set([values[0]]);
    for (let g = 0; g < this.#group.length; g++) {
      let least = 0;
      for (let i = 1; i < values.length; i++) if (compareValues(images[i][g], images[least][g]) < 0) least = i;
      found.add(values[least]);
    }
    return [...found];
  }

  orders(values: readonly Value[]): readonly (readonly Value[])[] {
    spend(values.length * this.#group.length * ticks.element);
    const images = values.map((value) => this.#imagesOf(value));
    const found = new Map([[values.map((_, i) => i).join(), values]]);
    this.#group.forEach((_, g) => {
      const order = values.map((__, i) => i).sort((a, b) => compareValues(images[a][g], images[b][g]));
      found.set(
        order.join(),
        order.map((i) => values[i]),
      );
    });
    return [...found.values()];
  }

  #imagesOf(value: Value): readonly Value[] {
    if (typeof value !== "object") return this.#group.map(() => value);
    const known = this.#images.get(value);
    if (known !== undefined) return known;
    const made = this.#group.map((p) => permute(value, p));
    this.#images.set(value, made);
    return made;
  }
}
