// The limits of `sizes.ts`, for the values that are read from text. Converting and printing an integer take more than
// linear time, so its numeral is measured first.
import { isTooLarge, mostBits, mostCharacters } from "./sizes.ts";

/** Descriptions of values beyond the limits, for messages. */
export const largeInteger = `an integer of more than ${mostBits} bits`;
export const longString = `a string of more than ${mostCharacters} characters`;

const bitsPerDigit: Readonly<Record<string, number>> = { "": Math.log2(10), "0b": 1, "0o": 3, "0x": 4 };

/** Returns the value of a numeral; null if it has more than `mostBits` bits. Precondition: `BigInt` accepts it. */
export function integerWithinLimit(numeral: string): bigint | null {
  const [start = "", radix = ""] = /^[+-]?(0[box])?0*/.exec(numeral) ?? [];
  if ((numeral.length - start.length - 1) * bitsPerDigit[radix] >= mostBits) return null;
  const value = BigInt(numeral);
  return isTooLarge(value) ? null : value;
}

export const isTooLong = (text: string): boolean => text.length > mostCharacters;
