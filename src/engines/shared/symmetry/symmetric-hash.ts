import { modelValue } from "../../../core/value/construct.ts";
import { fingerprint, hashEntry, hashValue, secondWord } from "../../../core/value/hash.ts";
import { Hashed, ModelNode } from "../../../core/value/nodes.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { MixedSum } from "./image-hashes.ts";
import type { Permutation } from "./symmetry.ts";

/** The id of a `SymmetricHash`, then the two words of a hash for each of its permutations; only the id for a value that
 *  contains no permuted model value. Typed arrays are slow to allocate. A key also keeps its last entry; see
 *  `#addKey`. */
type Hashes = readonly number[];

/** Computes the hash that a value has under each permutation of a group, without building the permuted values. Since a
 *  hash is a sum (NOTE(hash)), only the entries that contain permuted model values are hashed more than once. The
 *  results are kept with the value, so a part that stays the same from state to state costs a lookup. */
export class SymmetricHash {
  static #count = 0;
  readonly #id = SymmetricHash.#count++;
  readonly #group: readonly Permutation[];
  readonly #images = new MixedSum();
  readonly #fixed: Hashes = [this.#id];
  /** The variables of the last state, and their terms. Most are the same in the next state. */
  readonly #lastValues: Value[] = [];
  readonly #lastTerms: (Hashes | null)[] = [];

  /** `group` begins with the identity, the empty map. */
  constructor(group: readonly Permutation[]) {
    this.#group = group;
  }

  /** Writes a fingerprint that all permutations of the state share; see NOTE(image hashes). */
  fingerprint(values: readonly Value[], into: Int32Array): void {
    fingerprint(values, into, 0);
    let sums: number[] | null = null;
    for (let i = 0; i < values.length; i++) sums = this.#addVariable(sums, i, values[i]);
    if (sums === null) return;
    const hashes = rebased(sums, into[0], into[1]);
    this.#images.clear();
    for (let i = 1; i < hashes.length; i += 2) this.#images.add(hashes[i], hashes[i + 1]);
    this.#images.write(into);
  }

  #addVariable(sums: number[] | null, index: number, value: Value): number[] | null {
    if (this.#lastValues[index] !== value) {
      this.#lastTerms[index] = this.#addEntry(null, index + 1, value);
      this.#lastValues[index] = value;
    }
    const terms = this.#lastTerms[index];
    if (terms === null) return sums;
    if (sums === null) return terms.slice();
    spend(1 + (terms.length >> 3));
    for (let i = 1; i < terms.length; i++) sums[i] = (sums[i] + terms[i]) | 0;
    return sums;
  }

  #hashesOf(value: Value): Hashes {
    if (typeof value !== "object") return this.#fixed;
    if (!(value instanceof Hashed)) return this.#compute(value);
    const known = Hashed.permuted(value);
    if (known !== null && known[0] === this.#id) return known;
    const made = this.#compute(value);
    Hashed.storePermuted(value, made);
    return made;
  }

  #compute(value: Exclude<Value, boolean | number | bigint | string>): Hashes {
    let sums: number[] | null = null;
    switch (value.kind) {
      case "model":
        return this.#ofModelValue(modelValue(value.name));
      case "set":
        for (const element of value.elements) sums = this.#addEntry(sums, element, true);
        break;
      case "tuple":
        for (let i = 0; i < value.elements.length; i++) sums = this.#addEntry(sums, i + 1, value.elements[i]);
        break;
      case "record":
      case "function": {
        const keys = value.kind === "record" ? value.fields : value.keys;
        for (let i = 0; i < keys.length; i++) sums = this.#addEntry(sums, keys[i], value.values[i]);
      }
    }
    return sums === null ? this.#fixed : rebased(sums, hashValue(value), secondWord());
  }

  #ofModelValue(value: ModelValue): Hashes {
    spend(this.#group.length * ticks.element);
    const hashes = [this.#id];
    let moves = false;
    for (const permutation of this.#group) {
      const image = permutation.get(value) ?? value;
      moves ||= image !== value;
      hashes.push(hashValue(image), secondWord());
    }
    return moves ? hashes : this.#fixed;
  }

  /** Adds the term of an entry under each permutation to `sums`, unless it is the same under all. Null is all zeros. */
  #addEntry(sums: number[] | null, key: Value, element: Value): number[] | null {
    const keys = this.#hashesOf(key);
    const elements = this.#hashesOf(element);
    const keyMoves = keys !== this.#fixed;
    const elementMoves = elements !== this.#fixed;
    spend(ticks.element + (keyMoves || elementMoves ? this.#group.length * ticks.permutedEntry : 0));
    if (!keyMoves && !elementMoves) return sums;
    const into = sums ?? this.#zeros();
    // the hash of the side that does not move, if there is one
    const first = keyMoves && elementMoves ? 0 : hashValue(keyMoves ? element : key);
    const second = secondWord();
    if (!elementMoves && key instanceof Hashed && !(key instanceof ModelNode))
      return this.#addKey(into, key, keys, first, second);
    for (let i = 1; i < into.length; i += 2) {
      const term = hashEntry(
        keyMoves ? keys[i] : first,
        keyMoves ? keys[i + 1] : second,
        elementMoves ? elements[i] : first,
        elementMoves ? elements[i + 1] : second,
      );
      into[i] = (into[i] + term) | 0;
      into[i + 1] = (into[i + 1] + secondWord()) | 0;
    }
    return into;
  }

  /** Adds the terms of an entry whose element does not move, as in a set or a bag. The key is likely to have the same
   *  element in other values, so the element's hash and the terms are kept after the key's own hashes. */
  #addKey(sums: number[], key: Hashed, keys: Hashes, first: number, second: number): number[] {
    const end = sums.length;
    let known = keys;
    if (keys.length === end || keys[end] !== first || keys[end + 1] !== second) {
      const made = new Array<number>(2 * end + 1);
      for (let i = 0; i < end; i++) made[i] = keys[i];
      made[end] = first;
      made[end + 1] = second;
      for (let i = 1; i < end; i += 2) {
        made[end + 1 + i] = hashEntry(keys[i], keys[i + 1], first, second);
        made[end + 2 + i] = secondWord();
      }
      Hashed.storePermuted(key, made);
      known = made;
    }
    for (let i = 1; i < end; i++) sums[i] = (sums[i] + known[end + 1 + i]) | 0;
    return sums;
  }

  #zeros(): number[] {
    const sums = new Array<number>(1 + 2 * this.#group.length);
    sums[0] = this.#id;
    for (let i = 1; i < sums.length; i++) sums[i] = 0;
    return sums;
  }
}

/** Adds the seed and the entries that do not move to all sums, given the whole hash under the identity. */
function rebased(sums: number[], first: number, second: number): Hashes {
  const a = (first - sums[1]) | 0;
  const b = (second - sums[2]) | 0;
  for (let i = 1; i < sums.length; i += 2) {
    sums[i] = (sums[i] + a) | 0;
    sums[i + 1] = (sums[i + 1] + b) | 0;
  }
  return sums;
}
