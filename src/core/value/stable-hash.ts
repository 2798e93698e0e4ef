import { spend, ticks } from "../../runtime/index.ts";
import { Hashed } from "./nodes.ts";
import { listed } from "./unlisted.ts";
import type { Value } from "./value.ts";

// A hash that must never change: `talus.json` and the random values of a seed depend on it. It has 32 bits, and its steps
// are not bijections, so it is too weak for fingerprints; those use `hash.ts`.

const seeds = {
  string: 0x1b873593,
  bigint: 0x38495ab5,
  model: 0x52dce729,
  set: 0x7ed55d16,
  tuple: 0x165667b1,
  record: 0x4cf5ad43,
  function: 0x27d4eb2f,
} as const;

/** This hash is cached in the slot that a value has for its hashes under symmetry, after this id, which none of those has. */
const cacheId = -1;

function mix(hash: number, next: number): number {
  const h = Math.imul(hash ^ next, 0x85ebca6b);
  return Math.imul(h ^ (h >>> 15), 0x2c1b3c6d) ^ (h >>> 13);
}

/** Returns the hash; computed once for composite values. */
export function stableHash(value: Value): number {
  switch (typeof value) {
    case "boolean":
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
        return whole === value ? hashComposite(value) : stableHash(whole);
      }
      let known = Hashed.permuted(value);
      if (known === null || known[0] !== cacheId) {
        known = [cacheId, hashComposite(value) || 1];
        Hashed.storePermuted(value, known);
      }
      return known[1];
    }
  }
}

function hashNumber(value: number): number {
  const low = mix(0x3ade68b1, value | 0);
  return (value | 0) === value ? low : mix(low, Math.floor(value / 0x100000000) | 0);
}

function hashText(seed: number, text: string): number {
  let hash = seed ^ text.length;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return mix(seed, hash);
}

function hashComposite(value: Exclude<Value, boolean | number | bigint | string>): number {
  const seed = seeds[value.kind];
  switch (value.kind) {
    case "model":
      return hashText(seed, value.name);
    case "set":
    case "tuple":
      return hashList(seed, value.elements);
    case "record":
    case "function":
      return hashList(hashList(seed, value.kind === "record" ? value.fields : value.keys), value.values);
  }
}

function hashList(seed: number, list: readonly Value[]): number {
  spend(list.length * ticks.element);
  return list.reduce<number>((hash, value) => mix(hash, stableHash(value)), mix(seed, list.length));
}
