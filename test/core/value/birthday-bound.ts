// Counts the collisions of truncated hashes, and compares them with the birthday bound.
import { isLong } from "../../long-checks.ts";

/** A family has `count` hashes. */
export const bits = isLong ? 22 : 14;
export const count = 2 ** bits;

export type Hash = readonly [first: number, second: number];

/** Returns the number of pairs whose keys agree in the top `width` bits. */
function collisions(sorted: BigUint64Array, width: number): number {
  const halves = new Uint32Array(sorted.buffer); // little-endian: the low half of each key, then its high half
  const topBits = (half: number, kept: number): number => (kept <= 0 ? 0 : halves[half] >>> Math.max(0, 32 - kept));
  let pairs = 0;
  let equalBefore = 0; // the number of preceding keys with the same prefix
  for (let low = 2; low < halves.length; low += 2) {
    const high = low + 1;
    const equalsPrevious =
      topBits(high, width) === topBits(high - 2, width) && topBits(low, width - 32) === topBits(low - 2, width - 32);
    equalBefore = equalsPrevious ? equalBefore + 1 : 0;
    pairs += equalBefore;
  }
  return pairs;
}

/** The orders of bits whose prefixes are compared. */
const orders: Readonly<Record<string, (hash: Hash) => Hash>> = {
  "first word": (hash) => hash,
  "second word": ([a, b]) => [b, a],
  "low halves": ([a, b]) => [(a << 16) | (b & 0xffff), (a >>> 16) | (b & ~0xffff)],
};

/** About 1,024 and 64 collisions are expected at the first two widths, and none at the last. */
const prefixWidths = [2 * bits - 11, 2 * bits - 7, 32, 48, 64];

/** Returns the prefixes that collide more or less often than random bits, by six standard deviations. */
export function anomalies(hashAt: (i: number) => Hash): readonly string[] {
  const hashes = new Int32Array(2 * count);
  for (let i = 0; i < count; i++) hashes.set(hashAt(i), 2 * i);
  return Object.entries(orders).flatMap(([name, reorder]) => {
    const keys = new Int32Array(2 * count);
    for (let i = 0; i < keys.length; i += 2) [keys[i + 1], keys[i]] = reorder([hashes[i], hashes[i + 1]]);
    const sorted = new BigUint64Array(keys.buffer).sort();
    return prefixWidths.flatMap((width) => {
      const found = collisions(sorted, width);
      const expected = (count * (count - 1)) / 2 / 2 ** width;
      const slack = width === 64 ? 0 : 2; // for widths at which less than one collision is expected
      const isNormal = Math.abs(found - expected) <= 6 * Math.sqrt(expected) + slack;
      return isNormal ? [] : [`${name}, ${width} bits: ${found} collisions, expected ${expected}`];
    });
  });
}
