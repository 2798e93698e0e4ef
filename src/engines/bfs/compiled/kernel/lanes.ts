// Moves states into the registers of their features. Neighbours in the queue differ in few features, so no state is
// transposed: a difference inverts its register from that lane on, and the following lanes inherit it.
import { endOfState, lanes, registerBytes } from "../format.ts";
import { features, registers } from "./circuit.ts";

/** For each lane from 0 to `lanes`, the mask of that lane and all later ones. */
const suffixes = memory.data((lanes + 1) * registerBytes, registerBytes);
for (let first = 0; first < lanes; first++)
  for (let lane = first; lane < lanes; lane++) invertBit(suffixes + first * registerBytes, lane);

/** The lanes whose states have a feature that the circuit does not know. */
export const unknownLanes = memory.data(registerBytes, registerBytes);
/** For each such feature, whether the last state has it; and how many it has. */
const hasUnknown = memory.data(endOfState);
let unknownCount: i32 = 0;

function invertBit(mask: usize, lane: u32): void {
  store<u8>(mask + (lane >> 3), load<u8>(mask + (lane >> 3)) ^ (1 << u8(lane & 7)));
}

/** Writes the mask of the first `count` lanes. */
export function writePrefix(mask: usize, count: u32): void {
  for (let k = 0; k < registerBytes; k += 16)
    v128.store(mask + k, v128.not(v128.load(suffixes + count * registerBytes + k)));
}

/** Prepares for the first states of a batch. */
export function clearLanes(): void {
  memory.fill(registers + registerBytes, 0, features * registerBytes);
  if (unknownCount > 0) memory.fill(hasUnknown, 0, endOfState);
  unknownCount = 0;
}

/** Loads the next `count` states of a batch from this address, and returns the address after them. */
export function loadLanes(states: usize, count: u32): usize {
  const known = features;
  const first = registers + registerBytes;
  for (let feature: u32 = 0; feature < known; feature++) spreadLastLane(first + feature * registerBytes);
  memory.fill(unknownLanes, 0, registerBytes);
  let at = states;
  for (let lane: u32 = 0; lane < count; lane++, at += 2) {
    const suffix = suffixes + lane * registerBytes;
    for (let feature: u32 = load<u16>(at); feature !== endOfState; feature = load<u16>(at)) {
      if (feature < known) invert(first + feature * registerBytes, suffix);
      else flipUnknown(feature);
      at += 2;
    }
    if (unknownCount > 0) invertBit(unknownLanes, lane);
  }
  return at;
}

function spreadLastLane(register: usize): void {
  const bits = i32x4.splat(load<i32>(register, registerBytes - 4) >> 31);
  v128.store(register, bits);
  v128.store(register, bits, 16);
  v128.store(register, bits, 32);
  v128.store(register, bits, 48);
}

function invert(register: usize, mask: usize): void {
  v128.store(register, v128.xor(v128.load(register), v128.load(mask)));
  v128.store(register, v128.xor(v128.load(register, 16), v128.load(mask, 16)), 16);
  v128.store(register, v128.xor(v128.load(register, 32), v128.load(mask, 32)), 32);
  v128.store(register, v128.xor(v128.load(register, 48), v128.load(mask, 48)), 48);
}

function flipUnknown(feature: u32): void {
  const has = load<u8>(hasUnknown + feature) ^ 1;
  store<u8>(hasUnknown + feature, has);
  unknownCount += has === 1 ? 1 : -1;
}
