import { spend, ticks } from "../../runtime/index.ts";

/** Bits of an integer and characters of a string, beyond which a value is too large: where one is doubled in each step,
 *  it would soon fill the memory. */
export const mostBits = 2 ** 20;
export const mostCharacters = 2 ** 20;

const mostBitsAsBigInt = BigInt(mostBits);

/** Counts the work of building or reading so many characters. A short string is part of a step's flat cost. */
export function spendOnText(length: number): void {
  if (length > 64) spend((length >> 3) * ticks.textWord);
}

/** The same for an operand or a result of arithmetic; returns it. */
export function spendOnInteger(n: bigint): bigint {
  if (BigInt.asIntN(256, n) !== n) spend(n.toString(16).length * ticks.digit);
  return n;
}

/** Does `n` have more than `mostBits` bits? It shifts, since Firefox cannot allocate 2 ^ `mostBits` to compare with. */
export const isTooLarge = (n: bigint): boolean => (n < 0n ? -n : n) >> mostBitsAsBigInt !== 0n;

/** Has `base ^ exponent` more than `mostBits` bits, for natural exponents? It may have one more than is found here.
 *  Cost: the length of the base. */
export function isPowerTooLarge(base: bigint, exponent: bigint): boolean {
  const magnitude = base < 0n ? -base : base;
  return magnitude > 1n && exponent * BigInt(magnitude.toString(2).length - 1) > BigInt(mostBits);
}

/** The number of integers in low..high; rounded only if that number exceeds 2^53 - 1. */
export function intervalSize(low: number | bigint, high: number | bigint): number {
  const width = typeof low === "number" && typeof high === "number" ? high - low : Number(BigInt(high) - BigInt(low));
  return Math.max(0, Math.min(width + 1, Number.MAX_VALUE));
}
