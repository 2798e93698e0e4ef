import { spend, ticks } from "../../runtime/index.ts";
import { Hashed } from "./nodes.ts";
import { listed } from "./unlisted.ts";
import type { Value } from "./value.ts";

// The hash of Talus 0.2.0, which must never change: checkpoints of format 1, `talus.json` and the random values of a
// seed depend on it. It has 64 bits, computed as two 32-bit halves called lanes. Each function returns the first lane
// and leaves the second in `secondLane`. The lanes are independent and their steps are not bijections, so values that
// differ before a common tail of L elements collide with a probability of about L^2 / 2^64. New code uses `hash.ts`.

const seeds = {
  string: 0x1b873593,
  bigint: 0x38495ab5,
  model: 0x52dce729,
  set: 0x7ed55d16,
  tuple: 0x165667b1,
  record: 0x4cf5ad43,
  function: 0x27d4eb2f,
} as const;

/**
 * This hash is cached in the slot that a value has for its hashes under symmetry, as [id, first lane, second lane]. No
 * symmetric hash has this id.
 */
const cacheId = -1;

/** The second result of the last hash function that was called, kept here to avoid allocating a pair. */
let secondLane = 0;

/** Mixes the number `next` into a hash of the first lane. */
export function mixFirstLane(hash: number, next: number): number {
  const h = Math.imul(hash ^ next, 0x85ebca6b);
  return Math.imul(h ^ (h >>> 15), 0x2c1b3c6d) ^ (h >>> 13);
}

/** Mixes the number `next` into a hash of the second lane. */
export function mixSecondLane(hash: number, next: number): number {
  const h = Math.imul((hash + next) | 0, 0xc2b2ae35 | 0);
  return (Math.imul(h ^ (h >>> 14), 0x297a2d39) + (h >>> 11)) | 0;
}

/** Returns the second lane of the value that `legacyHash` was last called with. */
export const legacySecondLane = (): number => secondLane;

/** Writes the fingerprint of a state, as in a checkpoint of format 1. */
export function legacyFingerprint(values: readonly Value[], into: Int32Array): void {
  const first = fold(values.length, 0x71374491, values);
  into[0] = first;
  into[1] = first === 0 && secondLane === 0 ? 1 : secondLane;
}

/** Returns the first lane; computed once for composite values. */
export function legacyHash(value: Value): number {
  switch (typeof value) {
    case "boolean":
      secondLane = value ? 0x3c6ef372 : 0x510e527f;
      return value ? 0x6c078965 : 0x2545f491;
    case "number":
      return hashNumber(value);
    case "string":
      return hashText(seeds.string, value);
    case "bigint":
      return hashText(seeds.bigint, value.toString());
    default: {
      if (!(value instanceof Hashed)) {
        const whole = listed(value); // enumerates a lazy set
        return whole === value ? hashComposite(value) : legacyHash(whole);
      }
      let known = Hashed.permuted(value);
      if (known === null || known[0] !== cacheId) {
        known = [cacheId, hashComposite(value) || 1, secondLane];
        Hashed.storePermuted(value, known);
      }
      secondLane = known[2];
      return known[1];
    }
  }
}

function hashNumber(value: number): number {
  const low = value | 0;
  secondLane = mixSecondLane(0x1f83d9ab, low);
  const first = mixFirstLane(0x3ade68b1, low);
  if (low === value) return first;
  const high = Math.floor(value / 0x100000000) | 0;
  secondLane = mixSecondLane(secondLane, high);
  return mixFirstLane(first, high);
}

function hashText(seed: number, text: string): number {
  let a = seed ^ text.length;
  let b = seed + text.length;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    a = Math.imul(a ^ code, 0x01000193);
    b = (Math.imul(b, 0x5bd1e995) + code) | 0;
  }
  secondLane = mixSecondLane(seed, b);
  return mixFirstLane(seed, a);
}

function hashComposite(value: Exclude<Value, boolean | number | bigint | string>): number {
  const seed = seeds[value.kind];
  switch (value.kind) {
    case "model":
      return hashText(seed, value.name);
    case "set":
    case "tuple":
      return hashList(seed, seed, value.elements);
    case "record":
    case "function": {
      const first = hashList(seed, seed, value.kind === "record" ? value.fields : value.keys);
      return hashList(first, secondLane, value.values);
    }
  }
}

function hashList(seedFirst: number, seedSecond: number, list: readonly Value[]): number {
  spend(list.length * ticks.element);
  return fold(mixFirstLane(seedFirst, list.length), mixSecondLane(seedSecond, list.length), list);
}

function fold(startFirst: number, startSecond: number, list: readonly Value[]): number {
  let a = startFirst;
  let b = startSecond;
  for (let i = 0; i < list.length; i++) {
    a = mixFirstLane(a, legacyHash(list[i]));
    b = mixSecondLane(b, secondLane);
  }
  secondLane = b;
  return a;
}
