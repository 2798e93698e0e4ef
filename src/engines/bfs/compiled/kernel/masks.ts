// Sets of lanes, and their computation from operands.
import { registerBytes } from "../format.ts";
import { registers } from "./circuit.ts";

/** The lanes that hold a state, and those that a program has trapped or excluded. */
export const liveLanes = memory.data(registerBytes, registerBytes);
export const trappedLanes = memory.data(registerBytes, registerBytes);
export const excludedLanes = memory.data(registerBytes, registerBytes);

/** Returns the address of an operand's register. */
export function registerOf(operand: u32): usize {
  return registers + (operand & ~1);
}

/** Returns all ones for a negated operand, and zeros otherwise. */
export function signOf(operand: u32): v128 {
  return i32x4.splat(-i32(operand & 1));
}

/** Writes the lanes of `among` in which the operand is true, and returns whether there are any. */
export function lanesWhere(mask: usize, operand: u32, among: usize): bool {
  return lanesUnlike(mask, operand, noLanes, among);
}

/** Writes the lanes of `among` in which the operand differs from the register `other`; returns whether there are any. */
export function lanesUnlike(mask: usize, operand: u32, other: usize, among: usize): bool {
  const register = registerOf(operand);
  const sign = signOf(operand);
  const a = v128.and(v128.xor(v128.xor(v128.load(register), sign), v128.load(other)), v128.load(among));
  const b = v128.and(v128.xor(v128.xor(v128.load(register, 16), sign), v128.load(other, 16)), v128.load(among, 16));
  const c = v128.and(v128.xor(v128.xor(v128.load(register, 32), sign), v128.load(other, 32)), v128.load(among, 32));
  const d = v128.and(v128.xor(v128.xor(v128.load(register, 48), sign), v128.load(other, 48)), v128.load(among, 48));
  if (!v128.any_true(v128.or(v128.or(a, b), v128.or(c, d)))) return false;
  v128.store(mask, a);
  v128.store(mask, b, 16);
  v128.store(mask, c, 32);
  v128.store(mask, d, 48);
  return true;
}

const noLanes = memory.data(registerBytes, registerBytes);

export function addLanes(to: usize, mask: usize): void {
  for (let k = 0; k < registerBytes; k += 16) v128.store(to + k, v128.or(v128.load(to + k), v128.load(mask + k)));
}

export function hasLane(mask: usize, lane: u32): bool {
  return ((load<u8>(mask + (lane >> 3)) >> u8(lane & 7)) & 1) !== 0;
}

export function countLanes(mask: usize): u32 {
  let count: u64 = 0;
  for (let k = 0; k < registerBytes; k += 8) count += popcnt(load<u64>(mask + k));
  return u32(count);
}

/** The lanes that `listLanes` has listed last, in 16 bits each. */
const listed = memory.data(16 * registerBytes, 2);

/** Lists the lanes of a mask for `listedLane`, and returns their number. */
export function listLanes(mask: usize): u32 {
  let count: u32 = 0;
  for (let k = 0; k < registerBytes; k += 8)
    for (let bits = load<u64>(mask + k); bits !== 0; bits &= bits - 1)
      store<u16>(listed + 2 * count++, 8 * k + u32(ctz(bits)));
  return count;
}

export function listedLane(index: u32): u32 {
  return load<u16>(listed + 2 * index);
}
