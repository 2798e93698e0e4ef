/** Returns the index of the lowest bit that is set in a word. */
export const lowestBit = (word: number): number => 31 - Math.clz32(word & -word);

/** Returns the number of bits that are set in a word. */
export function popCount(word: number): number {
  const pairs = word - ((word >>> 1) & 0x55555555);
  const nibbles = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
