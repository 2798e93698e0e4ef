/** Combines two hashes; the order matters. The constants are odd multipliers and an offset that only scramble the bits.
 *  The result has 30 bits, so that V8 stores it without boxing. */
export function mix(a: number, b: number): number {
  const hash = Math.imul((Math.imul(a, 0x9e3779b1) + 0x7f4a7c15) ^ b, 0x85ebca6b);
  return (Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d) ^ (hash >>> 13)) >> 2;
}
