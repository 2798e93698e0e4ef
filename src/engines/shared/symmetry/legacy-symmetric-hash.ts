import { spend, ticks } from "../../../runtime/index.ts";
import { modelValue } from "../../../core/value/construct.ts";
import { legacyHash, legacySecondLane, mixFirstLane, mixSecondLane } from "../../../core/value/legacy-hash.ts";
import { Hashed } from "../../../core/value/nodes.ts";
import type { Value } from "../../../core/value/value.ts";
import type { Permutation } from "./symmetry.ts";

/**
 * The hash of a value under all permutations. The first item is the id of the `LegacySymmetricHash` that computed it.
 * Each permutation then has two 32-bit words, called lanes. It is a plain array, since typed arrays are slow to
 * allocate.
 */
type Lanes = readonly number[];

/** The maximum number of primitive values whose hashes are cached. */
const maxPrimitives = 1 << 16;

/**
 * Computes fingerprints under symmetry as in checkpoints of format 1, so that those can still be resumed. It has the
 * weakness that `legacy-hash.ts` describes. Its results, and so its arbitrary seeds, must never change.
 */
export class LegacySymmetricHash {
  /** Ids from -1 upwards belong to other hashes. */
  static #nextId = -2;
  readonly #id = LegacySymmetricHash.#nextId--;
  readonly #group: readonly Permutation[];
  readonly #primitives = new Map<Value, Lanes>();
  readonly #fields = new WeakMap<readonly string[], Lanes>();

  /** `group` includes the identity, as an empty map. */
  constructor(group: readonly Permutation[]) {
    this.#group = group;
  }

  /** Writes to `into` the smallest fingerprint of the values over all permutations. */
  fingerprint(values: readonly Value[], into: Int32Array): void {
    const lanes = this.#uniform(values.length, 0x71374491);
    for (const value of values) mix(lanes, this.#lanes(value));
    for (let i = 1; i < lanes.length; i += 2) {
      if (i > 1 && (lanes[i] > into[0] || (lanes[i] === into[0] && lanes[i + 1] >= into[1]))) continue;
      into[0] = lanes[i];
      into[1] = lanes[i + 1];
    }
  }

  #lanes(value: Value): Lanes {
    spend(ticks.edge + this.#group.length);
    if (typeof value !== "object") return this.#ofPrimitive(value);
    if (!(value instanceof Hashed)) return this.#compute(value);
    const known = Hashed.permuted(value);
    if (known !== null && known[0] === this.#id) return known;
    const computed = this.#compute(value);
    Hashed.storePermuted(value, computed);
    return computed;
  }

  #ofPrimitive(value: Value): Lanes {
    const known = this.#primitives.get(value);
    if (known !== undefined) return known;
    const computed = this.#uniform(legacyHash(value), legacySecondLane());
    if (this.#primitives.size < maxPrimitives) this.#primitives.set(value, computed);
    return computed;
  }

  #ofFields(fields: readonly string[]): Lanes {
    const known = this.#fields.get(fields);
    if (known !== undefined) return known;
    const computed = this.#ofPrimitive(fields.join("\n"));
    this.#fields.set(fields, computed);
    return computed;
  }

  /** Returns a hash with the same two words for every permutation. */
  #uniform(a: number, b: number): number[] {
    const lanes = new Array<number>(1 + 2 * this.#group.length);
    lanes[0] = this.#id;
    for (let i = 1; i < lanes.length; i += 2) {
      lanes[i] = a;
      lanes[i + 1] = b;
    }
    return lanes;
  }

  #compute(value: Exclude<Value, boolean | number | bigint | string>): Lanes {
    switch (value.kind) {
      case "model": {
        const images = this.#group.map((p) => p.get(modelValue(value.name)) ?? value);
        return [this.#id, ...images.flatMap((image) => [legacyHash(image), legacySecondLane()])];
      }
      case "set": {
        const lanes = this.#uniform(0x7ed55d16, value.elements.length);
        for (const element of value.elements) add(lanes, this.#lanes(element));
        return lanes;
      }
      case "tuple":
        return this.#list(0x165667b1, value.elements);
      case "record":
        return mix(this.#list(0x4cf5ad43, value.values), this.#ofFields(value.fields));
      case "function": {
        const lanes = this.#uniform(0x27d4eb2f, value.keys.length);
        value.keys.forEach((key, i) => add(lanes, mix(this.#list(0x2c1b3c6d, [key]), this.#lanes(value.values[i]))));
        return lanes;
      }
    }
  }

  #list(seed: number, list: readonly Value[]): number[] {
    const lanes = this.#uniform(seed, list.length);
    for (const element of list) mix(lanes, this.#lanes(element));
    return lanes;
  }
}

/** Combines `next` into `lanes`, in a way that depends on the order of the calls. */
function mix(lanes: number[], next: Lanes): number[] {
  for (let i = 1; i < lanes.length; i += 2) {
    lanes[i] = mixFirstLane(lanes[i], next[i]);
    lanes[i + 1] = mixSecondLane(lanes[i + 1], next[i + 1]);
  }
  return lanes;
}

/** Combines `next` into `lanes`, in a way that does not depend on the order of the calls. */
function add(lanes: number[], next: Lanes): void {
  for (let i = 1; i < lanes.length; i += 2) {
    lanes[i] = (lanes[i] + mixFirstLane(0x3c6ef372, next[i])) | 0;
    lanes[i + 1] = (lanes[i + 1] + mixSecondLane(0x510e527f, next[i + 1])) | 0;
  }
}
