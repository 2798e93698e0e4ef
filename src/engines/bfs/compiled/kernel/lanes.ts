// Moves states into the registers of their features. Neighbours in the queue differ in few features, so no state is
// transposed: a difference inverts its register from that lane on, and the following lanes inherit it.
import { endOfState, lanes, registerBytes } from "../format.ts";
import { features, registers } from "./circuit.ts";

/** For each lane from 0 to `lanes`, the mask of that lane and all later ones. */
const suffixes = memory.data((lanes + 1) * registerBytes, registerBytes);
for (let first = 0; first < lanes; first++)
  for (let lane = first; lane < lanes; lane++) invertBit(suffixes + first * registerBytes, lane);

/** The features whose lanes may differ from each other: as a list, and with a byte for each feature. */
const uneven = memory.data(2 * endOfState, 2);
const isUneven = memory.data(endOfState);
let unevenCount: u32 = 0;

export function hasBit(mask: usize, lane: u32): bool {
  return ((load<u8>(mask + (lane >> 3)) >> u8(lane & 7)) & 1) !== 0;
}

export function invertBit(mask: usize, lane: u32): void {
  store<u8>(mask + (lane >> 3), load<u8>(mask + (lane >> 3)) ^ (1 << u8(lane & 7)));
}

/** Writes the mask of the first `count` lanes. */
export function writePrefix(mask: usize, count: u32): void {
  for (let k = 0; k < registerBytes; k += 16)
    v128.store(mask + k, v128.not(v128.load(suffixes + count * registerBytes + k)));
}

/** Makes every feature false in all lanes. */
export function clearFeatures(): void {
  memory.fill(registers + registerBytes, 0, features * registerBytes);
}

/** Inverts a feature in one lane. */
export function flipIn(feature: u32, lane: u32): void {
  invertBit(unevenRegister(feature), lane);
}

/** Inverts a feature in a lane and all later ones. */
export function flipFrom(feature: u32, lane: u32): void {
  const register = unevenRegister(feature);
  const suffix = suffixes + lane * registerBytes;
  v128.store(register, v128.xor(v128.load(register), v128.load(suffix)));
  v128.store(register, v128.xor(v128.load(register, 16), v128.load(suffix, 16)), 16);
  v128.store(register, v128.xor(v128.load(register, 32), v128.load(suffix, 32)), 32);
  v128.store(register, v128.xor(v128.load(register, 48), v128.load(suffix, 48)), 48);
}

/** Puts one state into all lanes. `row` has a byte for each feature, 0 or 1. Precondition: it differs from the state
 *  of the last call only in features that were flipped since. */
export function broadcast(row: usize): void {
  for (let i: u32 = 0; i < unevenCount; i++) {
    const feature: u32 = load<u16>(uneven + 2 * i);
    const register = registers + (feature + 1) * registerBytes;
    const bits = i32x4.splat(-i32(load<u8>(row + feature)));
    for (let k = 0; k < registerBytes; k += 16) v128.store(register + k, bits);
    store<u8>(isUneven + feature, 0);
  }
  unevenCount = 0;
}

function unevenRegister(feature: u32): usize {
  if (load<u8>(isUneven + feature) === 0) {
    store<u8>(isUneven + feature, 1);
    store<u16>(uneven + 2 * unevenCount++, feature);
  }
  return registers + (feature + 1) * registerBytes;
}
