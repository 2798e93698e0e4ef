// NOTE(feature hash): the hash of a state is the sum, word by word, of a random key for each slot and its label (Zobrist,
// 1970), so a step adds or subtracts one key for each feature that flips. The variables that a VIEW hides have no keys.
//
// Under symmetry reduction, a state has one hash for each permutation: that of its image. They give the fingerprint as in
// NOTE(image hashes). An exclusive or of the keys would not do. Under k independent swaps, the hashes would be a coset of
// a space with k dimensions, and one coincidence among 2^k would make two such cosets equal.
import { hashEntry, hashValue, secondWord } from "../../../core/value/hash.ts";
import type { Value } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { absent, keyOf, type Label, type Slot, split } from "../../../../encodings/finite-domains/domains.ts";
import type { State } from "../../shared/states/expander.ts";
import { MixedSum } from "../../shared/symmetry/image-hashes.ts";
import { type Permutation, permute } from "../../shared/symmetry/symmetry.ts";
import type { Features, Row } from "./features.ts";

/** Two words for each permutation. */
export type Hashes = Int32Array;

const noFeatures: ReadonlySet<number> = new Set();

/** The keys of features, and the fingerprints that the kernel computes from them. */
export class FeatureHash {
  /** The group, from the identity on. An odd one is listed twice, since the kernel takes two hashes at a time. */
  readonly permutations: readonly Permutation[];
  /** The hashes of the state without features. */
  readonly origin: Hashes;
  readonly #features: Features;
  readonly #seed: number;
  readonly #keys: Hashes[] = [];
  /** The hashes of each slot's path. */
  readonly #paths = new Map<Slot, Hashes>();

  /** `symmetry` is the group without the identity. `seed` is the start of every path, and so changes all keys. */
  constructor(features: Features, symmetry: readonly Permutation[], seed = 0) {
    this.#seed = seed;
    const group: readonly Permutation[] = [new Map(), ...symmetry];
    this.permutations = group.length % 2 === 0 ? group : [...group, ...group];
    this.#features = features;
    this.origin = new Int32Array(2 * this.permutations.length);
    // the first label of a later slot is `absent`, which has no key
    for (const slot of features.domains.slots) this.#addKey(this.origin, slot, slot.labels[0], 1);
  }

  /** Returns the amounts that a feature adds to the hashes. */
  keyOf(feature: number): Hashes {
    while (this.#keys.length <= feature) {
      const { slot, label } = this.#features.all[this.#keys.length];
      const key = new Int32Array(this.origin.length);
      this.#addKey(key, slot, slot.labels[0], -1);
      this.#addKey(key, slot, slot.labels[label], 1);
      this.#keys.push(key);
    }
    return this.#keys[feature];
  }

  of(row: Row): Hashes {
    return this.after(this.origin, noFeatures, row);
  }

  /** Returns the hashes of a successor, from those of its predecessor, which has the features `before`. */
  after(hashes: Hashes, before: ReadonlySet<number>, flips: Row): Hashes {
    spend(flips.length * this.permutations.length);
    const result = hashes.slice();
    for (const feature of flips) {
      const key = this.keyOf(feature);
      const sign = before.has(feature) ? -1 : 1;
      for (let i = 0; i < result.length; i++) result[i] += Math.imul(sign, key[i]);
    }
    return result;
  }

  /** Returns the hash of a state under the identity, from its values and without any features. They include those
   *  of the derived variables. */
  ofValues(state: State): readonly [low: number, high: number] {
    let [low, high] = [0, 0];
    const add = (key: Value, value: Value, parentFirst: number, parentSecond: number): void => {
      const first = hashEntry(hashValue(key), secondWord(), parentFirst, parentSecond);
      const second = secondWord();
      const { label, keys, values } = split(value);
      low = (low + labelKey(first, second, label, this.permutations[0])) | 0;
      high = (high + secondWord()) | 0;
      for (const [i, member] of keys.entries()) add(member, values[i], first, second);
    };
    for (const { variable } of this.#features.domains.roots)
      if (!this.#features.view.hidden.has(variable.id)) add(variable.id, state[variable.id], this.#seed, 0);
    return [low, high];
  }

  #addKey(into: Hashes, slot: Slot, label: Label, sign: 1 | -1): void {
    if (label === absent || this.#features.view.hidden.has(slot.variable.id)) return;
    const path = this.#pathOf(slot);
    spend(this.permutations.length * ticks.slot);
    for (const [i, permutation] of this.permutations.entries()) {
      into[2 * i] += sign * labelKey(path[2 * i], path[2 * i + 1], label, permutation);
      into[2 * i + 1] += sign * secondWord();
    }
  }

  #pathOf(slot: Slot): Hashes {
    let path = this.#paths.get(slot);
    if (path !== undefined) return path;
    const parent = slot.parent && this.#pathOf(slot.parent);
    path = new Int32Array(this.origin.length);
    for (const [i, permutation] of this.permutations.entries()) {
      const key = hashValue(parent === null ? slot.variable.id : permute(keyOf(slot), permutation));
      path[2 * i] = hashEntry(key, secondWord(), parent?.[2 * i] ?? this.#seed, parent?.[2 * i + 1] ?? 0);
      path[2 * i + 1] = secondWord();
    }
    this.#paths.set(slot, path);
    return path;
  }
}

/** Returns the first word of a label's key. Hashing the label's hash again keeps it apart from the keys in a path. */
function labelKey(pathFirst: number, pathSecond: number, label: Label, permutation: Permutation): number {
  const isSymbol = typeof label === "symbol";
  const first = hashValue(isSymbol ? String(label.description) : permute(label, permutation));
  const tagged = hashEntry(isSymbol ? 1 : 2, 0, first, secondWord());
  return hashEntry(tagged, secondWord(), pathFirst, pathSecond);
}

// allocating them would cost more than the sum
const images = new MixedSum();
const fingerprint = new Int32Array(2);

/** Returns the two words of the fingerprint of a state with these hashes. */
export function fingerprintOf(hashes: Hashes): readonly [low: number, high: number] {
  images.clear();
  for (let i = 0; i < hashes.length; i += 2) images.add(hashes[i], hashes[i + 1]);
  images.write(fingerprint);
  return [fingerprint[0], fingerprint[1]];
}

/** Returns the exclusive or of the features' keys in the exact hash, which tells all states apart. */
export function exactDifference(flips: Row): bigint {
  return flips.reduce((sum, feature) => sum ^ joined(hashValue(feature), secondWord()), 0n);
}

export const wordsOf = (value: bigint): readonly [low: number, high: number] => [
  Number(BigInt.asIntN(32, value)),
  Number(BigInt.asIntN(32, value >> 32n)),
];

const joined = (low: number, high: number): bigint => (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);
