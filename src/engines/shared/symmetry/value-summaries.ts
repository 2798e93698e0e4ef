import { lowestBit } from "../../../base/words.ts";
import { modelValue } from "../../../core/value/construct.ts";
import { functionSeed, hashEntry, hashValue, secondWord, setSeed } from "../../../core/value/hash.ts";
import { Hashed } from "../../../core/value/nodes.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";

/** The initial value of the lists of a summary. Nothing is added to it. */
const none: never[] = [];

/** How a value depends on the points, which are the model values that a group permutes. */
export class Summary {
  readonly owner: number;
  /** A bit for each point that the value contains. */
  points = 0;
  /** The hash without the terms of the entries that contain points; see NOTE(hash). */
  first: number;
  second: number;
  /** Those entries: a key, then its element. Empty for a point itself. */
  entries: Summary[] = none;
  /** A hash that no permutation changes. */
  outline = 0;
  /** For each point, a hash of the places where it occurs. Permuting the value permutes this list. */
  signatures: number[] = none;
  /** The cache of `SortedHash`. */
  images: number[] | null = null;

  constructor(owner: number, first: number, second: number) {
    this.owner = owner;
    this.first = first;
    this.second = second;
  }
}

const maxScalars = 4096;

/** Summarizes values. A summary is kept with its value, so a part that a step leaves unchanged costs a lookup.
 *  Signatures determine fingerprints, so they are part of the checkpoint format. */
export class ValueSummaries {
  static #count = 0;
  readonly #id = ValueSummaries.#count++;
  readonly #points = new Map<ModelValue, Summary>();
  readonly #scalars = new Map<Value, Summary>();
  readonly #true = this.#fixed(true);
  readonly #indexes: Summary[] = [];
  readonly #zeros: readonly number[];

  /** The points are numbered in the order of `orbits.flat()`; there are at most 31. */
  constructor(orbits: readonly (readonly ModelValue[])[]) {
    const points = orbits.flat();
    this.#zeros = Array.from(points, () => 0);
    for (const [i, point] of points.entries()) {
      const summary = new Summary(this.#id, 0, 0);
      summary.points = 1 << i;
      summary.outline = scramble(1 + orbits.findIndex((orbit) => orbit.includes(point)));
      summary.signatures = this.#zeros.with(i, 1);
      this.#points.set(point, summary);
    }
  }

  /** Summarizes a state, or a sequence. */
  ofTuple(values: readonly Value[]): Summary {
    const summary = new Summary(this.#id, functionSeed[0], functionSeed[1]);
    while (this.#indexes.length < values.length) this.#indexes.push(this.#fixed(this.#indexes.length + 1));
    for (let i = 0; i < values.length; i++) this.#add(summary, this.#indexes[i], this.#of(values[i]));
    return summary;
  }

  #of(value: Value): Summary {
    if (typeof value !== "object") return this.#scalars.get(value) ?? this.#newScalar(value);
    if (!(value instanceof Hashed)) return this.#compute(value);
    const known = Hashed.cached(value);
    if (known instanceof Summary && known.owner === this.#id) return known;
    const made = this.#compute(value);
    Hashed.storePermuted(value, made);
    return made;
  }

  #fixed(value: Value): Summary {
    return new Summary(this.#id, hashValue(value), secondWord());
  }

  #newScalar(value: Value): Summary {
    if (this.#scalars.size === maxScalars) this.#scalars.clear();
    const made = this.#fixed(value);
    this.#scalars.set(value, made);
    return made;
  }

  #compute(value: Extract<Value, object>): Summary {
    if (value.kind === "model") return this.#points.get(modelValue(value.name)) ?? this.#fixed(value);
    if (value.kind === "tuple") return this.ofTuple(value.elements);
    const seed = value.kind === "set" ? setSeed : functionSeed;
    const summary = new Summary(this.#id, seed[0], seed[1]);
    if (value.kind === "set") for (const element of value.elements) this.#add(summary, this.#of(element), this.#true);
    else {
      const keys = value.kind === "record" ? value.fields : value.keys;
      for (let i = 0; i < keys.length; i++) this.#add(summary, this.#of(keys[i]), this.#of(value.values[i]));
    }
    return summary;
  }

  /** Adds an entry. Every field is a sum, so the order of the entries does not matter. */
  #add(into: Summary, key: Summary, element: Summary): void {
    spend(ticks.element);
    const points = key.points | element.points;
    if (points === 0) {
      into.first = (into.first + hashEntry(key.first, key.second, element.first, element.second)) | 0;
      into.second = (into.second + secondWord()) | 0;
      return;
    }
    if (into.points === 0) {
      into.entries = [key, element];
      into.signatures = this.#zeros.slice();
    } else into.entries.push(key, element);
    into.points |= points;
    const outline = scramble(scramble(key.outline ^ key.first) ^ element.outline ^ element.first);
    into.outline = (into.outline + outline) | 0;
    for (let rest = points; rest !== 0; rest &= rest - 1) {
      const point = lowestBit(rest);
      const inKey = key.points === 0 ? 0 : Math.imul(key.signatures[point], 0x9e3779b1);
      const inElement = element.points === 0 ? 0 : element.signatures[point];
      into.signatures[point] = (into.signatures[point] + scramble(outline ^ inKey ^ inElement)) | 0;
    }
  }
}

/** A weak hash suffices: a collision of signatures is only one more tie. */
function scramble(word: number): number {
  const product = Math.imul(word ^ (word >>> 15), 0x2c1b3c6d);
  return product ^ (product >>> 13);
}
