// The fingerprints of successors; `../feature-hash.ts` defines them, and computes the same in JavaScript.
import { features, keyBytes, keys } from "./circuit.ts";
import { Region } from "./region.ts";

/** The hashes of the predecessor, one for each permutation. */
const hashes = new Region();

/** Makes the state without features the predecessor. */
export function resetPredecessor(): void {
  memory.copy(hashes.zeros(keyBytes), keys, keyBytes);
}

/** Flips the features between two addresses, except those that the circuit does not know. */
export function flipInPredecessor(from: usize, to: usize): void {
  const stride = keyBytes;
  const count = features;
  for (let k: usize = 0; k < stride; k += 16) {
    let pair = v128.load(hashes.start + k);
    const column = keys + stride + k;
    for (let at = from; at < to; at += 2) {
      const feature: u32 = load<u16>(at);
      if (feature < count) pair = v128.xor(pair, v128.load(column + feature * stride));
    }
    v128.store(hashes.start + k, pair);
  }
}

/** Returns the fingerprint of the state that differs from the predecessor in the features between two addresses. */
export function fingerprintOf(from: usize, to: usize): u64 {
  const stride = keyBytes;
  let least = i32x4.splat(-1);
  let greatest = i32x4.splat(0);
  for (let k: usize = 0; k < stride; k += 16) {
    let pair = v128.load(hashes.start + k);
    const column = keys + stride + k;
    for (let at = from; at < to; at += 2) pair = v128.xor(pair, v128.load(column + usize(load<u16>(at)) * stride));
    least = i32x4.min_u(least, pair);
    greatest = i32x4.max_u(greatest, pair);
  }
  const low = i64x2.extract_lane(i32x4.min_u(least, i64x2.shuffle(least, least, 1, 0)), 0);
  const high = i64x2.extract_lane(i32x4.max_u(greatest, i64x2.shuffle(greatest, greatest, 1, 0)), 0);
  return mix(low + mix(low ^ high));
}

function mix(value: u64): u64 {
  const a = (value ^ (value >> 32)) * ((u64(0xbf58476d) << 32) | 0x1ce4e5b9);
  const b = (a ^ (a >> 29)) * ((u64(0x94d049bb) << 32) | 0x133111eb);
  return b ^ (b >> 32);
}
