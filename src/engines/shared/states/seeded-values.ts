import { functionOfSorted, makeTuple, recordOfSorted, setOfSorted } from "../../../core/value/construct.ts";
import { listed } from "../../../core/value/unlisted.ts";
import type { Value } from "../../../core/value/value.ts";

/**
 * Gives a search other fingerprints. Values cache their hashes, so the hash function itself cannot have a seed, and mixing
 * the seed into a finished hash would keep every collision. Instead, each part of a state is replaced by the pair of the
 * seed and that part, which changes every term of NOTE(hash). The mapping is injective, keeps the order of values, and
 * commutes with permutations of model values.
 */
export class SeededValues {
  readonly #seed: number;
  readonly #known = new WeakMap<object, Value>();

  constructor(seed: number) {
    this.#seed = seed;
  }

  readonly of = (value: Value): Value =>
    typeof value === "object"
      ? this.#known.getOrInsertComputed(value, () => makeTuple([this.#seed, this.#withSeededParts(listed(value))]))
      : makeTuple([this.#seed, value]);

  #withSeededParts(value: Value): Value {
    if (typeof value !== "object") return value;
    switch (value.kind) {
      case "model":
        return value;
      case "set":
        return setOfSorted(value.elements.map(this.of));
      case "tuple":
        return makeTuple(value.elements.map(this.of));
      case "record":
        return recordOfSorted(value.fields, value.values.map(this.of));
      case "function":
        return functionOfSorted(value.keys, value.values.map(this.of));
    }
  }
}
