import { hashEntry, hashValue, secondWord } from "../../../core/value/hash.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import type { Permutation } from "./generate-group.ts";
import { lowestBit } from "../../../base/words.ts";
import { MixedSum } from "./image-hashes.ts";
import { type Summary, ValueSummaries } from "./value-summaries.ts";

/** The number of images whose hashes a value keeps. */
const maxImages = 32;

/**
 * Returns the orbits of a group, in the order of the values' names, if `SortedHash` applies to it; otherwise null.
 * The group must contain every permutation that preserves the orbits, since sorting may produce any of them. A rotation
 * of a ring does not qualify. `group` leaves out the identity.
 */
export function sortableOrbits(group: readonly Permutation[]): readonly (readonly ModelValue[])[] | null {
  const images = new Map<ModelValue, Set<ModelValue>>();
  for (const permutation of group) {
    spend(permutation.size);
    for (const [from, to] of permutation) images.set(from, (images.get(from) ?? new Set([from])).add(to));
  }
  const points = [...images.keys()].sort((a, b) => (a.name < b.name ? -1 : 1));
  const orbits = points
    .map((point) => points.filter((other) => images.get(point)?.has(other)))
    .filter((orbit, i) => orbit[0] === points[i]);
  const product = (factors: readonly number[]): number => factors.reduce((a, b) => a * b, 1);
  const isFull = group.length + 1 === product(orbits.flatMap((orbit) => orbit.map((_, i) => i + 1)));
  const hasExactKeys = Number.isSafeInteger(points.length * product(orbits.map(({ length }) => length ** length)));
  return isFull && hasExactKeys && points.length <= 31 ? orbits : null;
}

/**
 * Fingerprints under symmetry that hash few images of a state: those in which the points of each orbit are sorted by
 * their signatures. Symmetric states have the same such images. Only ties give more than one, and two points whose
 * exchange leaves the state unchanged ("twins") are tried in one order.
 */
export class SortedHash {
  readonly #summaries: ValueSummaries;
  /** For each point, the first point of its orbit. */
  readonly #starts: Int32Array;
  /** The two words of each point's hash. */
  readonly #words: Int32Array;
  /** The place values with which the images of some points form one number. */
  readonly #weights: Float64Array;
  /** The permutation that is being tried: the image of each point, and its inverse. */
  readonly #imageOf: Int32Array;
  readonly #order: Int32Array;
  /** For each point, the first of its twins. */
  readonly #twins: Int32Array;
  /** The two words of the hash of the first sorted image. */
  readonly #sorted = new Int32Array(2);
  readonly #images = new MixedSum();
  /** The second word of the last hash. */
  #second = 0;

  /** `orbits` must come from `sortableOrbits`. */
  constructor(orbits: readonly (readonly ModelValue[])[]) {
    const points = orbits.flat();
    const sizes = orbits.flatMap((orbit) => orbit.map(() => orbit.length));
    this.#summaries = new ValueSummaries(orbits);
    this.#starts = Int32Array.from(orbits.flatMap((orbit) => orbit.map(() => points.indexOf(orbit[0]))));
    this.#words = Int32Array.from(points.flatMap((point) => [hashValue(point), secondWord()]));
    this.#weights = Float64Array.from(sizes, (_, i) => sizes.slice(0, i).reduce((a, b) => a * b, 1));
    this.#imageOf = new Int32Array(points.length);
    this.#order = new Int32Array(points.length);
    this.#twins = new Int32Array(points.length);
  }

  /** Writes a fingerprint that all permutations of the state share; see NOTE(image hashes). */
  fingerprint(values: readonly Value[], into: Int32Array): void {
    const state = this.#summaries.ofTuple(values);
    const sorted = this.#sorted;
    this.#images.clear();
    if (state.points !== 0) this.#sort(state.signatures);
    sorted[0] = this.#hashEntries(state);
    sorted[1] = this.#second;
    if (state.points === 0 || this.#areAllTiesTwins(state)) this.#images.add(sorted[0], sorted[1]);
    else this.#tryTies(state, 0);
    this.#images.write(into);
  }

  #sort(signatures: readonly number[]): void {
    const order = this.#order;
    for (let point = 0; point < order.length; point++) {
      let at = point;
      for (; at > this.#starts[point] && signatures[order[at - 1]] > signatures[point]; at--) order[at] = order[at - 1];
      order[at] = point;
    }
    for (let at = 0; at < order.length; at++) this.#imageOf[order[at]] = at;
  }

  #isTie({ signatures }: Summary, i: number, j: number): boolean {
    return this.#starts[i] === this.#starts[j] && signatures[this.#order[i]] === signatures[this.#order[j]];
  }

  #swap(i: number, j: number): void {
    const order = this.#order;
    const point = order[i];
    order[i] = order[j];
    order[j] = point;
    this.#imageOf[order[i]] = i;
    this.#imageOf[point] = j;
  }

  /** Fills `#twins`. */
  #areAllTiesTwins(state: Summary): boolean {
    const [order, twins] = [this.#order, this.#twins];
    let areAll = true;
    for (let j = 0, first = 0; j < order.length; j++) {
      if (!this.#isTie(state, first, j)) first = j;
      let i = first;
      while (i < j && !(twins[order[i]] === order[i] && this.#areTwins(state, i, j))) i++;
      twins[order[j]] = order[i];
      areAll &&= i === first;
    }
    return areAll;
  }

  #areTwins(state: Summary, i: number, j: number): boolean {
    this.#swap(i, j);
    const isSame = this.#hashEntries(state) === this.#sorted[0] && this.#second === this.#sorted[1];
    this.#swap(i, j);
    return isSame;
  }

  /** Hashes the state in all orders of the ties from position `at` on. */
  #tryTies(state: Summary, at: number): void {
    const order = this.#order;
    if (at === order.length) this.#images.add(this.#hashEntries(state), this.#second);
    for (let other = at, tried = 0; other < order.length && this.#isTie(state, at, other); other++) {
      const twin = 1 << this.#twins[order[other]];
      if ((tried & twin) !== 0) continue;
      tried |= twin;
      this.#swap(at, other);
      this.#tryTies(state, at + 1);
      this.#swap(at, other);
    }
  }

  /** Returns the first word of the hash of the value's image. */
  #hash(value: Summary): number {
    if (value.points === 0) {
      this.#second = value.second;
      return value.first;
    }
    if (value.entries.length > 2) return this.#cachedHash(value);
    if (value.entries.length > 0) return this.#hashEntries(value); // a single entry does not repay a cache
    const at = 2 * this.#imageOf[lowestBit(value.points)];
    this.#second = this.#words[at + 1];
    return this.#words[at];
  }

  /** The cache has triples: the images of the value's points as one number, and the two words. */
  #cachedHash(value: Summary): number {
    let key = 0;
    for (let rest = value.points; rest !== 0; rest &= rest - 1) {
      const point = lowestBit(rest);
      key += this.#weights[point] * this.#imageOf[point];
    }
    const { images } = value;
    for (let i = 0; images !== null && i < images.length; i += 3) {
      if (images[i] !== key) continue;
      this.#second = images[i + 2];
      return images[i + 1];
    }
    const first = this.#hashEntries(value);
    if (images === null) value.images = [key, first, this.#second];
    else if (images.length < 3 * maxImages) images.push(key, first, this.#second);
    return first;
  }

  #hashEntries({ first, second, entries }: Summary): number {
    spend(entries.length * ticks.permutedEntry);
    let a = first;
    let b = second;
    for (let i = 0; i < entries.length; i += 2) {
      a = (a + hashEntry(this.#hash(entries[i]), this.#second, this.#hash(entries[i + 1]), this.#second)) | 0;
      b = (b + secondWord()) | 0;
    }
    this.#second = b;
    return a;
  }
}
