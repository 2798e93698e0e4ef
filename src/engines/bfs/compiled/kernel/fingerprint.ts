// The fingerprints of successors; `../feature-hash.ts` defines them, and computes the same in JavaScript. While the
// predecessor has a feature, its keys are negated in the circuit, so that a flip always adds them.
import { endOfState } from "../format.ts";
import { features, keyBytes, keys } from "./circuit.ts";
import { Region } from "./region.ts";

/** The hashes of the predecessor, one for each permutation. */
const hashes = new Region();
/** For each feature, whether the predecessor has it. */
const isSet = memory.data(endOfState);

/** Makes the state without features the predecessor. */
export function resetPredecessor(): void {
  hashes.zeros(keyBytes);
  for (let feature: u32 = 0; feature < features; feature++) if (load<bool>(isSet + feature)) flip(feature);
  memory.copy(hashes.start, keys, keyBytes);
}

/** Flips the features between two addresses, except those that the circuit does not know. */
export function flipInPredecessor(from: usize, to: usize): void {
  const count = features;
  for (let at = from; at < to; at += 2) {
    const feature: u32 = load<u16>(at);
    if (feature < count) flip(feature);
  }
}

function flip(feature: u32): void {
  const stride = keyBytes;
  const own = keys + (feature + 1) * stride;
  const start = hashes.start;
  store<u8>(isSet + feature, load<u8>(isSet + feature) ^ 1);
  for (let k: usize = 0; k < stride; k += 16) {
    const key = v128.load(own + k);
    v128.store(start + k, i32x4.add(v128.load(start + k), key));
    v128.store(own + k, i32x4.neg(key));
  }
}

/** Returns the fingerprint of the state that differs from the predecessor in the features between two addresses. */
export function fingerprintOf(from: usize, to: usize): u64 {
  const stride = keyBytes;
  let lows = i64x2.splat(0);
  let highs = i64x2.splat(0);
  for (let k: usize = 0; k < stride; k += 16) {
    let pair = v128.load(hashes.start + k);
    const column = keys + stride + k;
    for (let at = from; at < to; at += 2) pair = i32x4.add(pair, v128.load(column + usize(load<u16>(at)) * stride));
    pair = mix(pair);
    lows = i64x2.add(lows, v128.and(pair, i64x2.splat(0xffffffff)));
    highs = i64x2.add(highs, i64x2.shr_u(pair, 32));
  }
  const low: u64 = i64x2.extract_lane(lows, 0) + i64x2.extract_lane(lows, 1);
  const high: u64 = i64x2.extract_lane(highs, 0) + i64x2.extract_lane(highs, 1);
  return low + (high << 32) + 59 * (high >> 32); // modulo the prime 2^64 - 59
}

/** `mix` of `core/value/hash.ts`, for two hashes. */
function mix(pair: v128): v128 {
  const a = i32x4.add(pair, i64x2.shr_u(round(pair, 0x85ebca6b), 32));
  const b = i32x4.add(a, i64x2.shl(round(a, 0xc2b2ae35), 32));
  const c = i32x4.add(b, i64x2.shr_u(round(b, 0x27d4eb2f), 32));
  return i32x4.add(c, i64x2.shl(round(c, 0x165667b1), 32));
}

function round(words: v128, key: u32): v128 {
  const rotated = i16x8.shuffle(words, words, 1, 0, 3, 2, 5, 4, 7, 6);
  const product = i32x4.mul(v128.xor(words, i32x4.splat(key)), rotated);
  return v128.xor(product, i32x4.shr_u(product, 16));
}
