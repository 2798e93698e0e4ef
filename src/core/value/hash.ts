import { spend, ticks } from "../../runtime/index.ts";
import { spendOnInteger, spendOnText } from "./sizes.ts";
import { Hashed } from "./nodes.ts";
import { listed } from "./unlisted.ts";
import type { Value } from "./value.ts";

// NOTE(hash): a hash has 64 bits, in two words, and depends on the value alone. That of a composite value is a seed
// plus the sum of `hashEntry(key, element)` over its entries, word by word, as in Zobrist hashing. The key is the index,
// the field or the argument; a set maps its elements to TRUE. So no entry can erase another, the order of model values
// does not matter, and replacing an element is one subtraction and one addition. A state is hashed as a tuple.

/** The second word of the last hash: a second result without an allocation. */
let second = 0;

/** Returns the second word of the hash that `hashValue` or `hashEntry` has just returned the first word of. */
export const secondWord = (): number => second;

/** A bijection of 64 bits: four Feistel rounds. Sums need the difference of two outputs to be uniform, so each round
 *  multiplies data by data. Four rounds with constant multipliers, as in MurmurHash3, repeat differences at least 18
 *  times too often even with words of 16 bits. */
function mix(left: number, right: number): number {
  const a = (left + round(right, 0x85ebca6b | 0)) | 0;
  const b = (right + round(a, 0xc2b2ae35 | 0)) | 0;
  const first = (a + round(b, 0x27d4eb2f)) | 0;
  second = (b + round(first, 0x165667b1)) | 0;
  return first;
}

function round(word: number, key: number): number {
  const product = Math.imul(word ^ key, (word << 16) | (word >>> 16));
  return product ^ (product >>> 16);
}

/** Returns the term that an entry adds to the hash of its container, given the hashes of its key and its element. It
 *  is a bijection of each. The key passes through a linear map L for which L + 1 and L - 1 are invertible too, so
 *  that a key and an element with terms in common do not cancel. */
export function hashEntry(keyFirst: number, keySecond: number, first: number, last: number): number {
  return mix((first + keySecond) | 0, (last + keyFirst + keySecond) | 0);
}

const seeds = {
  number: [0x3ade68b1, 0x1f83d9ab],
  string: [0x1b873593, 0x5be0cd19],
  bigint: [0x38495ab5, 0x428a2f98],
  model: [0x52dce729, 0x71374491],
  set: [0x7ed55d16, 0x3956c25b],
  function: [0x4cf5ad43, 0x59f111f1],
} as const;

/** The hash of a function, sequence or record without the terms of its entries. */
export const functionSeed = seeds.function;
/** The same for a set. */
export const setSeed = seeds.set;

/** Returns the first word of the hash, which serves hash tables; computed once for composite values. */
export function hashValue(value: Value): number {
  switch (typeof value) {
    case "boolean":
      second = value ? 0x3c6ef372 : 0x510e527f;
      return value ? 0x6c078965 : 0x2545f491;
    case "number":
      return hashNumber(value);
    case "string":
      return hashText(seeds.string, value);
    case "bigint":
      return hashText(seeds.bigint, spendOnInteger(value).toString());
    default:
      if (!(value instanceof Hashed)) {
        const whole = listed(value);
        return whole === value ? hashComposite(value) : hashValue(whole);
      }
      // A first word that happens to be 0 is computed each time.
      if (Hashed.first(value) === 0) Hashed.store(value, hashComposite(value), second);
      second = Hashed.second(value);
      return Hashed.first(value);
  }
}

/** The hash of a composite value if it is computed already, as for the parts of a state that was found; else 0. */
export const knownHash = (value: Value): number => (value instanceof Hashed ? Hashed.first(value) : 0);

/** Writes the fingerprint of a state, 64 bits, to `into[at]` and `into[at + 1]`. */
export function fingerprint(values: readonly Value[], into: Int32Array | Uint32Array, at: number): void {
  into[at] = hashTuple(values);
  into[at + 1] = second;
}

/** Computes the fingerprints of a series of states, and hashes only the variables that differ from the last state. */
export class StateHasher {
  readonly #values: Value[] = [];
  /** The two words of each variable's term. */
  #terms = new Int32Array(0);

  fingerprint(values: readonly Value[], into: Int32Array): void {
    const last = this.#values;
    if (last.length > values.length || this.#terms.length < 2 * values.length) {
      last.length = 0;
      this.#terms = new Int32Array(2 * values.length);
    }
    const terms = this.#terms;
    let a: number = seeds.function[0];
    let b: number = seeds.function[1];
    for (let i = 0; i < values.length; i++) {
      const value = values[i];
      if (i === last.length || value !== last[i]) {
        terms[2 * i] = hashEntry(hashNumber(i + 1), second, hashValue(value), second);
        terms[2 * i + 1] = second;
        last[i] = value;
      }
      a = (a + terms[2 * i]) | 0;
      b = (b + terms[2 * i + 1]) | 0;
    }
    into[0] = a;
    into[1] = b;
  }
}

/** Gives `made` the hash of the function `from` with `after` in the place of `before`, under `key`. */
export function hashReplaced(made: Value, from: Value, key: Value, before: Value, after: Value): void {
  const keyFirst = hashValue(key);
  const keySecond = second;
  let a = hashValue(from);
  let b = second;
  a = (a - hashEntry(keyFirst, keySecond, hashValue(before), second)) | 0;
  b = (b - second) | 0;
  a = (a + hashEntry(keyFirst, keySecond, hashValue(after), second)) | 0;
  if (made instanceof Hashed) Hashed.store(made, a, (b + second) | 0);
}

/** Both words of the hashes of 0, 1, 2 and so on: most integers and indexes are small. */
const smallCount = 256;
const smallNumbers = new Int32Array(2 * smallCount);
for (let n = 0; n < smallCount; n++) {
  smallNumbers[2 * n] = hashAnyNumber(n);
  smallNumbers[2 * n + 1] = second;
}

function hashNumber(value: number): number {
  const index = value & (smallCount - 1);
  if (index !== value) return hashAnyNumber(value);
  second = smallNumbers[2 * index + 1];
  return smallNumbers[2 * index];
}

function hashAnyNumber(value: number): number {
  const low = value | 0;
  const high = low === value ? 0 : (value - low) / 0x100000000;
  return mix((seeds.number[0] + high) | 0, (seeds.number[1] + low) | 0);
}

/** Absorbs four UTF-16 code units at a time. */
function hashText(seed: readonly [number, number], text: string): number {
  const { length } = text;
  spendOnText(length);
  let first = seed[0] ^ Math.imul(length, 0x9e3779b1);
  second = seed[1] ^ Math.imul(length, 0x2c1b3c6d);
  for (let i = 0; i < length; i += 4) {
    const left = text.charCodeAt(i) | (i + 1 < length ? text.charCodeAt(i + 1) << 16 : 0);
    const right = (i + 2 < length ? text.charCodeAt(i + 2) : 0) | (i + 3 < length ? text.charCodeAt(i + 3) << 16 : 0);
    first = mix(first ^ left, second ^ right);
  }
  return first;
}

function hashComposite(value: Exclude<Value, boolean | number | bigint | string>): number {
  switch (value.kind) {
    case "model":
      return hashText(seeds.model, value.name);
    case "set":
      return hashSet(value.elements);
    case "tuple":
      spend(value.elements.length * ticks.element);
      return hashTuple(value.elements);
    case "record":
      return hashRecord(value.fields, value.values);
    case "function":
      return hashFunction(value.keys, value.values);
  }
}

function hashSet(elements: readonly Value[]): number {
  spend(elements.length * ticks.element);
  const trueFirst = hashValue(true);
  const trueSecond = second;
  let a: number = seeds.set[0];
  let b: number = seeds.set[1];
  for (let i = 0; i < elements.length; i++) {
    a = (a + hashEntry(hashValue(elements[i]), second, trueFirst, trueSecond)) | 0;
    b = (b + second) | 0;
  }
  second = b;
  return a;
}

function hashTuple(elements: readonly Value[]): number {
  let a: number = seeds.function[0];
  let b: number = seeds.function[1];
  for (let i = 0; i < elements.length; i++) {
    a = (a + hashEntry(hashNumber(i + 1), second, hashValue(elements[i]), second)) | 0;
    b = (b + second) | 0;
  }
  second = b;
  return a;
}

/** Records of one shape share their list of fields, so its text is hashed once. */
const fieldHashes = new WeakMap<readonly string[], readonly number[]>();

function hashRecord(fields: readonly string[], values: readonly Value[]): number {
  spend(2 * fields.length * ticks.element); // with the fields: counted work does not depend on earlier runs
  let keys = fieldHashes.get(fields);
  if (keys === undefined) {
    keys = hashesOf(fields);
    fieldHashes.set(fields, keys);
  }
  let a: number = seeds.function[0];
  let b: number = seeds.function[1];
  for (let i = 0; i < values.length; i++) {
    a = (a + hashEntry(keys[2 * i], keys[2 * i + 1], hashValue(values[i]), second)) | 0;
    b = (b + second) | 0;
  }
  second = b;
  return a;
}

function hashesOf(fields: readonly string[]): readonly number[] {
  const words: number[] = [];
  for (const field of fields) words.push(hashText(seeds.string, field), second);
  return words;
}

function hashFunction(keys: readonly Value[], values: readonly Value[]): number {
  spend(2 * keys.length * ticks.element);
  let a: number = seeds.function[0];
  let b: number = seeds.function[1];
  for (let i = 0; i < keys.length; i++) {
    a = (a + hashEntry(hashValue(keys[i]), second, hashValue(values[i]), second)) | 0;
    b = (b + second) | 0;
  }
  second = b;
  return a;
}
