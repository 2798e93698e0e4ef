// A key that was drawn from the domain of a bag remembers its index in that domain; see NOTE(families).
import type { Formula } from "./formula.ts";
import type { Single } from "./lifted.ts";

/** The position of a key. `domain` is a text that identifies one domain in the query. */
export interface KeyIndex {
  readonly domain: string;
  readonly index: Formula;
}

// a side table, so that a changed copy of a key, as EXCEPT makes it, does not inherit the index
const indices = new WeakMap<Single, KeyIndex>();

/** Returns a copy of the key that has this index. A scalar is compared by its term, and needs none. */
export function withKeyIndex(key: Single, position: KeyIndex): Single {
  if (key.kind !== "function" && key.kind !== "set") return key;
  const copy = { ...key };
  indices.set(copy, position);
  return copy;
}

/** Returns the index of a key; undefined unless the key was drawn from this domain. */
export function keyIndexIn(domain: string, key: Single): Formula | undefined {
  const position = indices.get(key);
  return position?.domain === domain ? position.index : undefined;
}

/** Returns the formula that two keys of one domain are equal; undefined for any other values. */
export function sameKeyIndex(a: Single, b: Single): Formula | undefined {
  const position = indices.get(a);
  const other = position && keyIndexIn(position.domain, b);
  if (position === undefined || other === undefined) return undefined;
  return position.index === other ? "true" : `(= ${position.index} ${other})`;
}
