/**
 * Returns the CRC-32 of the text in UTF-8, in hexadecimal without leading zeros, as the PlusCal translator writes it.
 */
export function checksumOf(text: string): string {
  let sum = -1;
  for (const byte of new TextEncoder().encode(text)) sum = (sum >>> 8) ^ table[(sum ^ byte) & 255];
  return ((sum ^ -1) >>> 0).toString(16);
}

/** The standard CRC-32 polynomial, with its bits reversed. */
const polynomial = 0xedb88320;

/** The remainder of each byte. */
const table: readonly number[] = Array.from({ length: 256 }, (_, byte) => {
  let sum = byte;
  for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? polynomial : 0);
  return sum;
});
