import type { Interchange } from "../../eval/explicit/index.ts";
import { compareValues } from "../../core/value/compare.ts";
import type { ModelValue, Value } from "../../core/value/value.ts";
import { modelValue } from "../../core/value/construct.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { type Permutation, permute } from "./symmetry.ts";

/** What the evaluator has to look out for when states are taken for the same that these permutations make of each
 *  other; undefined: nothing. */
export function interchangeOf(group: readonly Permutation[]): Interchange | undefined {
  return group.length === 0 ? undefined : new GroupInterchange(group);
}

/** The exchanges of a group of permutations, as the evaluator wants to know them. What was computed for a value is kept
 *  with it. */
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
    const found = this.#looksMoved(value);
    this.#moves.set(value, found);
    return found;
  }

  /** Whether it holds a value that moves; the whole may stay the same all the same, as a set of all of them does, but
   *  the order of its parts does not. */
  #looksMoved(value: Exclude<Value, boolean | number | bigint | string>): boolean {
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
